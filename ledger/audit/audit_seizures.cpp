#include "ledger/audit/audit_seizures.h"

#include <fmt/core.h>

#include "ledger/assets/reg_order.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_stored_subject.h"
#include "ledger/audit/guarantee_facts.h"
#include "ledger/duties/recall.h"
#include "ledger/duties/recall.pb.h"
#include "ledger/members/identity.h"
#include "ledger/money/account.pb.h"

namespace circula::ledger {
namespace {

// The change in each owner's property, by right or venue.
using SeizedProperty = std::map<std::pair<std::string, std::string>, std::int64_t>;

// Reads freezes and keys from the ledger, because they can predate this rule in a resumed audit.
class SeizureAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    if (std::exchange(height_, entry.height) != entry.height) block_start_ = entry.index;
    const auto report = [&](std::string text) {
      findings.add("I30", entry.height, std::move(text), entry.index);
    };
    each_effect(entry, {"seizure/", "right/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.type == kEffectRightSeized && !changes_subject(entry, "seizure/"))
        report(fmt::format("{} was seized without a recorded seizure", key));
      if (!key.starts_with("seizure/")) return;
      const auto seizure = read_effect<proto::SeizureState>(effect);
      const proto::RegSeize& seize = seizure.seize();
      const std::string place = frozen_place(entry, seizure);
      const std::int64_t amount = seize.amount_minor() + seize.ppm();
      if (effect.type != kEffectSeized) {
        if (!moved(entry).empty())
          report(fmt::format("{} does not match the shares or money that moved", key));
      } else if (!had_notice(entry, effect, seizure)) {
        report(fmt::format("{} was carried out before the end of its notice period", key));
      } else if (place.empty()) {
        report(fmt::format("{} has no standing freeze that its regulator could lift", key));
      } else if (moved(entry) !=
                 SeizedProperty{{{place, seize.from()}, -amount}, {{place, seize.to()}, amount}}) {
        report(fmt::format("{} does not match the shares or money that moved", key));
      }
      if (effect.seq != 0) return;  // the announcement had the signatures
      if (seize.to() == seizure.regulator() ||
          (signed_usages(entry, seizure.regulator()) & kExecutive) != kExecutive ||
          (signed_usages(entry, seize.to()) & kExecutive) == 0)
        report(fmt::format("{} lacks a signature of the regulator's officer, its CDO or a separate custodian",
                           key));
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory&) override {}
  [[nodiscard]] std::string memory_name() const override { return "seizures"; }

 private:
  [[nodiscard]] bool had_notice(const AuditedEntry& entry, const Effect& effect,
                                const proto::SeizureState& seizure) const {
    if (effect.seq != 0) return seizure.notice_ends_s() <= seconds_of(entry);
    if (!entry.state->rules.has(Feature::kSeizureNotice)) return true;
    // A block executes by the parameters that it finds, which the state no longer has if the block changed them.
    const auto stored = entry.state->subject(config_key("parameters"));
    return StoredSubject<proto::Parameters>(entry, config_key("parameters")).fields.notice_working_days() ==
               0 ||
           (stored && *stored && (*stored)->newest_entry >= block_start_);
  }

  static bool was_superior(const AuditedEntry& entry, const std::string& oid, const std::string& issuer) {
    const StoredSubject<proto::OrgState> upper(entry, org_key(oid)), lower(entry, org_key(issuer));
    const StoredSubject<proto::AddedCodes> added(entry, config_key("codes"));
    if (upper.changed_later || lower.changed_later || added.changed_later) return true;
    const CodeBook codes(entry.state->rules.number(), added.fields);
    const auto contains = [&](const proto::OrgState& regulator, const proto::OrgProfile& place) {
      return regulator.status() != proto::ORG_STATUS_EXITED &&
             supervises(codes, regulator, place.region(), place.industry());
    };
    return contains(upper.fields, {}) || (contains(upper.fields, lower.fields.profile()) &&
                                          !contains(lower.fields, upper.fields.profile()));
  }

  // The right or venue from which the seizure may take. Empty if there is none.
  static std::string frozen_place(const AuditedEntry& entry, const proto::SeizureState& seizure) {
    const proto::RegSeize& seize = seizure.seize();
    const StoredSubject<proto::RegOrderState> order(entry, reg_order_key(id_in_field(seize.reg_order())));
    if (order.fields.lifted_at_s() != 0 && !order.changed_later) return {};
    if (order.fields.regulator() != seizure.regulator() &&
        !was_superior(entry, seizure.regulator(), order.fields.regulator()))
      return {};
    const proto::RegFreeze& freeze = order.fields.freeze();
    if (freeze.has_subject() && seize.right() != proto::RIGHT_KIND_UNSPECIFIED)
      return right_key(id_in_field(freeze.subject()), right_letter(seize.right()));
    const proto::FrozenAccountRef& account = freeze.account();
    const bool is_frozen = freeze.organisation() == seize.from() ||
                           (account.oid() == seize.from() && account.exchange() == seize.exchange() &&
                            account.currency() == seize.currency());
    return is_frozen ? seize.exchange() + "/" + seize.currency() : std::string();
  }

  static SeizedProperty moved(const AuditedEntry& entry) {
    SeizedProperty changes;
    each_effect(entry, {"right/"}, [&](const SubjectKey& key, const Effect& effect) {
      const auto move = read_effect<proto::RightSeized>(effect);
      changes[{key, move.from()}] -= move.ppm();
      for (const proto::Holder& holder : move.to()) changes[{key, holder.oid()}] += holder.ppm();
    });
    each_effect(entry, {"account/"}, [&](const SubjectKey& key, const Effect& effect) {
      const AuditedAccount account(key);
      const bool is_seizable = account.kind == "avail" || account.kind == "susp";
      const auto posted = read_effect<proto::Posted>(effect);
      for (const proto::PostingLine& line : posted.lines())
        changes[{is_seizable ? account.venue : key, account.oid}] += line.amount_minor();
    });
    return changes;
  }

  std::uint64_t height_ = 0, block_start_ = 0;
};

}  // namespace

std::unique_ptr<AuditRule> make_seizures_rule() { return std::make_unique<SeizureAudit>(); }

}  // namespace circula::ledger
