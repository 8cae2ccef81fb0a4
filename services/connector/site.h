// What all parts of a running connector share.
#pragma once

#include <chrono>

#include "client/drafts/contract_batch.h"
#include "client/nodes/names.h"
#include "crypto/try.h"
#include "services/connector/config.h"
#include "services/connector/named_keys.h"
#include "services/connector/problems.h"
#include "services/connector/stock.h"
#include "services/connector/store.h"
#include "services/connector/subscription.h"

namespace circula::cli::connector {

// With one node's timeout, this keeps the time to notice a freeze below 10 seconds.
inline constexpr std::chrono::seconds kPollInterval{3};
inline constexpr std::chrono::seconds kDecisionTimeout{3};
inline constexpr std::chrono::seconds kWorkTimeout{20};

struct Site {
  const Config config;
  const Home home;
  const crypto::Digest chain_id;
  const NodeClient nodes;  // the model for each Uplink
  Store store{config.store};
  NamedKeys named_keys{config.store};
  folders::FolderStores folders{config.store, config.bucket};
  Subscriptions subscriptions = {};
  Problems problems = {};
  DamagedDeals damaged_deals = {};  // constant once the service runs
  MissingStock missing = {};

  [[nodiscard]] const std::string& oid() const { return home.settings.oid; }
  [[nodiscard]] bool serves(const std::string& provider) const {
    return provider == oid() || (config.hosting.is_enabled && folders.has(provider));
  }
};

// One thread's connection to the nodes.
struct Uplink {
  Uplink(const Site& site, std::chrono::seconds timeout)
      : client(site.nodes.for_service(timeout)), names(client, site.home) {}
  Uplink(const Uplink&) = delete;
  Uplink& operator=(const Uplink&) = delete;

  // Starts a round of work, at a node that is up to date.
  [[nodiscard]] Result<ledger::Seconds> now_s() {
    CIRCULA_TRY(client.choose_current_node());
    return billing_time(names);
  }

  // Signs with the system key alone, whatever other keys the home has.
  [[nodiscard]] Result<void> submit(RecordInput record, std::span<ContractStep> steps,
                                    DraftingOptions options = {}) {
    record.author_usages = {"system"};
    return submit_steps(names, record, steps, {}, std::move(options));
  }

  NodeClient client;
  Names names;
};

}  // namespace circula::cli::connector
