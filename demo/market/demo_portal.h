// The portal of the demo's first exchange. It serves the site, and its mail never leaves the machine.
#pragma once

#include <boost/json/fwd.hpp>
#include <memory>

#include "cli/consortium/cluster.h"
#include "cli/shell/process.h"
#include "demo/generator/generator_ledger_year.h"
#include "demo/market/demo_mailbox.h"
#include "node/http/http_client.h"

namespace circula::cli {

inline constexpr const char* kDemoPortalOperator = "exchange-a";

// Lists the portal in the nodes' settings. REQUIRES: the nodes have not started yet.
[[nodiscard]] ledger::Result<void> list_demo_portal(const Cluster& cluster);
[[nodiscard]] std::string demo_portal_origin(const Cluster& cluster);
// For a portal or a connector. The error quotes its log.
[[nodiscard]] ledger::Result<void> await_ready(const ProcessName& process, const std::string& origin,
                                               const std::string& log);

// Stops the portal when it is destroyed.
class DemoPortal {
 public:
  // Returns once the portal is ready.
  [[nodiscard]] static ledger::Result<std::unique_ptr<DemoPortal>> start(const Cluster& cluster,
                                                                         Language language,
                                                                         const std::string& hosting);
  DemoPortal(const ProcessName& process, node::HttpClient client, std::unique_ptr<DemoMailbox> mailbox)
      : process_(process), client_(std::move(client)), mailbox_(std::move(mailbox)) {}
  DemoPortal(const DemoPortal&) = delete;
  DemoPortal& operator=(const DemoPortal&) = delete;
  ~DemoPortal();

  [[nodiscard]] DemoMailbox& mailbox() { return *mailbox_; }

  [[nodiscard]] ledger::Result<std::string> token_of(const crypto::SigningKey& key) const;
  // These send a token of the key, if there is one, and return the body of a successful response.
  [[nodiscard]] ledger::Result<std::string> post(const std::string& target, const boost::json::object& body);
  [[nodiscard]] ledger::Result<std::string> get(const crypto::SigningKey& key, const std::string& target);
  [[nodiscard]] ledger::Result<std::string> post(const crypto::SigningKey& key, const std::string& target,
                                                 const boost::json::object& body);
  [[nodiscard]] ledger::Result<std::string> upload(const crypto::SigningKey& key,
                                                   const GeneratedDocument& document);

 private:
  [[nodiscard]] ledger::Result<std::string> ask(const crypto::SigningKey* key, std::string_view method,
                                                const std::string& target, std::string_view content_type,
                                                std::string_view body, node::HttpHeaders headers = {});

  ProcessName process_;
  node::HttpClient client_;
  std::unique_ptr<DemoMailbox> mailbox_;
};

}  // namespace circula::cli
