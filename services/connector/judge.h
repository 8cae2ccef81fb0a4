// Turns a node's entitlements into decisions. The node's word suffices to refuse, but never to admit: the parties,
// the title, the licence's end and each milestone's delivery must also be proven.
//
// Thread rule: one thread for each judge.
#pragma once

#include <memory>

#include "client/nodes/responses.h"
#include "ledger/entitlements.h"
#include "services/connector/site.h"

namespace circula::cli::connector {

// A key that asks for access under a deal.
struct Claimant {
  std::string subject;
  crypto::PublicKey key{};
  friend auto operator<=>(const Claimant&, const Claimant&) = default;
};

struct OfferedFile {
  std::uint32_t milestone = 0;
  std::optional<Publication> publication;  // none if the store lacks what was delivered
  bool is_withdrawn = false;               // which is then the reason
};

struct OfferedFolder {
  folders::FolderStore* store = nullptr;
  folders::FolderPtr folder;
  Readable readable;

  [[nodiscard]] bool serves(std::uint32_t n) const { return readable.contains(n) && folder->keeps(n); }
};

struct Decision {
  std::uint64_t asked_ms = 0;             // by the monotonic clock
  ledger::Seconds time_s = 0;             // the node's
  bool is_scripted = false;               // then `time_s` is the only clock
  std::shared_ptr<const Deal> deal;       // null unless the key is proven to be its recipient's
  std::shared_ptr<const Deal> renewal;    // the later contract that extends it, if that is proven
  std::vector<std::string> subscription;  // the ids of all its contracts, by the node's word
  Result<void> key;                       // whether the key can act for the recipient now
  bool is_system_key = true;              // which can revoke only its own tokens
  std::string title;
  Result<ledger::Permission> files, api;
  std::vector<OfferedFile> offered;
  std::optional<OfferedFolder> folder;

  [[nodiscard]] ledger::Seconds now_s() const;
};
using DecisionPtr = std::shared_ptr<const Decision>;

struct Question {
  Claimant claimant;
  DecisionPtr previous;  // its proofs are reused; may be null
};

class Judge {
 public:
  explicit Judge(Site& site) : site_(site), uplink_(site, kDecisionTimeout) {}

  // One decision for each of at most kEntitlementQuestionsMax questions. After `prove_until_ms`, a changed deal keeps
  // its previous proof, so that proofs cannot delay other refusals.
  [[nodiscard]] Result<std::vector<DecisionPtr>> decide(std::span<const Question> questions,
                                                        std::uint64_t prove_until_ms);

 private:
  [[nodiscard]] Result<void> identify(const Question& question, api::Entitlement entitlement,
                                      api::EntitlementsKeysItem key, bool may_prove, Decision& decision);
  void prove_renewal(const Question& question, api::Entitlement entitlement, bool may_prove,
                     Decision& decision);
  [[nodiscard]] Result<void> offer_files(api::Entitlement entitlement, Decision& decision);
  [[nodiscard]] Result<Readable> readable_under(const Deal& deal, const folders::Folder& folder,
                                                std::span<const std::uint32_t> milestones,
                                                ledger::Seconds updates_end_s);
  [[nodiscard]] Result<void> offer_folder(api::Entitlement entitlement, Decision& decision);
  [[nodiscard]] Result<const Publications*> published_for(const std::string& id);

  Site& site_;
  Uplink uplink_;
  std::map<std::string, Publications> published_;  // during one call of decide()
};

}  // namespace circula::cli::connector
