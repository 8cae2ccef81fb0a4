#include "ledger/audit/audit_sharing.h"

#include <fmt/core.h>

#include "crypto/hash.h"
#include "ledger/attestations/attestation.pb.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/sharing/share.pb.h"

namespace circula::ledger {
namespace {

class SharingAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    each_effect(entry, {"attestation/"}, [&](const SubjectKey&, const Effect& effect) {
      const auto state = read_effect<proto::AttestationState>(effect);
      if (state.scope().activity() == proto::ACTIVITY_DEPARTMENT)
        credential_ends_[state.scope().organisation()] = state.revoked_at_s() == 0 ? state.to_s() : 0;
    });
    each_effect(entry, {"catalogue/", "share/"}, [&](const SubjectKey& key, const Effect& effect) {
      std::string fault = key.starts_with("share/")
                              ? follow_request(key, effect, seconds_of(entry))
                              : follow_entry(key, read_effect<proto::CatalogueState>(effect));
      if (changes_subject(entry, "account/") || changes_subject(entry, "income/"))
        fault = fmt::format("the record that changed {} also moved money", key);
      if (!fault.empty()) findings.add("I33", entry.height, std::move(fault), entry.index);
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(credential_ends_, entries_, requests_); }
  [[nodiscard]] std::string memory_name() const override { return "sharing"; }

 private:
  struct Listed {
    Digest published{}, pending{};
    std::string shared_by;  // empty unless the entry can be requested

    void remember(AuditMemory& memory) { memory(published, pending, shared_by); }
  };
  struct Request {
    std::string catalogue, receiver;
    proto::ShareTerms requested;
    std::string granted = {};  // the encoded terms

    void remember(AuditMemory& memory) { memory(catalogue, receiver, requested, granted); }
  };

  // This and the next function return the fault, or an empty text.
  std::string follow_entry(const SubjectKey& key, const proto::CatalogueState& state) {
    const bool is_published = state.status() == proto::CATALOGUE_STATUS_PUBLISHED;
    const auto attribute = is_published ? state.content().attribute() : proto::SHARING_ATTRIBUTE_UNSPECIFIED;
    const std::string& reviewer = state.review().reviewed_by();
    Listed now;
    if (is_published) now.published = crypto::sha256(state.content().SerializeAsString());
    if (reviewer.empty()) now.pending = crypto::sha256(state.proposed().SerializeAsString());
    if (attribute == proto::SHARING_ATTRIBUTE_UNCONDITIONAL ||
        attribute == proto::SHARING_ATTRIBUTE_CONDITIONAL)
      now.shared_by = state.provider();
    const Listed before = std::exchange(entries_[id_in_key(key)], now);
    if (attribute == proto::SHARING_ATTRIBUTE_UNSPECIFIED || now.published == before.published) return {};
    if (now.published == before.pending && !reviewer.empty() && reviewer != state.provider()) return {};
    return fmt::format("{} was published without a review of its content", key);
  }

  std::string follow_request(const SubjectKey& key, const Effect& effect, std::int64_t time_s) {
    const auto state = read_effect<proto::ShareState>(effect);
    if (effect.seq == 0 && !state.has_terms())
      requests_[key] = {state.catalogue(), state.receiver(), state.requested()};
    if (state.status() == proto::SHARE_STATUS_ENDED) {
      requests_.erase(key);
      return {};
    }
    if (!state.has_terms()) return {};
    const auto found = requests_.find(key);
    if (found == requests_.end() || !covers(found->second, state))
      return fmt::format("{} was granted without a request that covers its terms", key);
    const std::string terms = state.terms().SerializeAsString();
    if (std::exchange(found->second.granted, terms) == terms) return {};
    if (entries_[id_in_field(state.catalogue())].shared_by != state.provider())
      return fmt::format("{} was granted without a published entry that can be shared", key);
    if (std::min(credential_ends_[state.provider()], credential_ends_[state.receiver()]) <= time_s)
      return fmt::format("{} was granted although one side has no department credential", key);
    return {};
  }

  static bool covers(const Request& request, const proto::ShareState& state) {
    const proto::ShareTerms &asked = request.requested, &given = state.terms();
    const bool keeps_longer =
        asked.retention_days() != 0 &&
        (given.retention_days() == 0 || given.retention_days() > asked.retention_days());
    return request.catalogue == state.catalogue() && request.receiver == state.receiver() &&
           std::ranges::includes(asked.purposes(), given.purposes()) &&
           std::ranges::includes(asked.modes(), given.modes()) && given.to_s() <= asked.to_s() &&
           !keeps_longer;
  }

  std::map<std::string, std::int64_t> credential_ends_;  // by department; 0: revoked
  std::map<std::string, Listed> entries_;                // by id
  std::map<SubjectKey, Request> requests_;               // until they are ended
};

}  // namespace

std::unique_ptr<AuditRule> make_sharing_rule() { return std::make_unique<SharingAudit>(); }

}  // namespace circula::ledger
