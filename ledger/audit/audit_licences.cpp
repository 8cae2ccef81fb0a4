#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "ledger/audit/audit_grants.h"
#include "ledger/decisions/matter.h"
#include "ledger/state/code_book.h"
#include "ledger/trade/contract.pb.h"

namespace circula::ledger {
namespace {

// What a licence is compared by with others to the same title.
struct LicenceBeside {
  std::string title;
  std::string licensee;
  const proto::LicenceTerms& terms;
};

bool for_one_alone(const proto::LicenceTerms& terms) { return terms.exclusivity() > proto::EXCLUSIVITY_NONE; }

// 0 is no bound.
bool goes_beyond(std::uint64_t bound, std::uint64_t above) {
  return above != 0 && (bound == 0 || bound > above);
}

// I21: a licence that is passed on lies within the one above it, and ends with it. I23: of two licences to one title for
// the same acts, place and time none is for one licensee alone, unless both have the same licensee or one was passed on
// from the other. The licence of a contract is compared with those that it finds.
class Licences final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    if (entry.height != height_) codes_ = next_codes_;  // a block executes by those that it finds
    height_ = entry.height;
    std::vector<std::pair<std::string, std::string>> ended;  // title and licence
    each_effect(
        entry, {"config/codes", "grant/", "licence/"}, [&](const SubjectKey& key, const Effect& effect) {
          if (effect.type == kEffectCodes) next_codes_ = read_effect<proto::AddedCodes>(effect);
          if (effect.type == effect_number::kLicenceGranted) {
            const proto::LicenceState sold = read_effect<proto::LicenceGranted>(effect).licence();
            look_beside(entry, key, {id_in_field(sold.product()), sold.licensee(), sold.terms()}, {},
                        findings);
          }
          if (effect.type != effect_number::kGrant) return;
          const auto grant = read_effect<proto::GrantState>(effect);
          grant.ended_at_s() == 0 ? look_at(entry, key, grant, findings)
                                  : (void)ended.emplace_back(id_in_field(grant.subject()), id_in_key(key));
          running_.follow(key, grant, seconds_of(entry));
        });
    for (const auto& [title, above] : ended) {
      for (const auto& [id, grant] : running_.of(title)) {
        if (id_in_field(grant.grant()) == above && grant.terms().to_s() > seconds_of(entry))
          findings.add("I21", entry.height,
                       fmt::format("grant/{} remains in force after its parent licence ended", id),
                       entry.index);
      }
    }
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(height_, codes_, next_codes_, running_); }

 private:
  void look_at(const AuditedEntry& entry, const SubjectKey& key, const proto::GrantState& grant,
               AuditFindings& findings) {
    const std::string title = id_in_field(grant.subject());
    const RunningGrants::OfTitle& all = running_.of(title);
    std::set<std::string> above, lenders;
    for (std::string next = id_in_field(grant.grant()); !next.empty() && above.insert(next).second;) {
      const auto found = all.find(next);
      if (found != all.end()) lenders.insert(found->second.licensee());
      next = found == all.end() ? "" : id_in_field(found->second.grant());
    }
    if (!grant.grant().empty()) {
      const auto outer = all.find(id_in_field(grant.grant()));
      if (outer == all.end() || outer->second.terms().to_s() <= seconds_of(entry)) {
        findings.add("I21", entry.height,
                     fmt::format("{} is a sublicence of a licence that is not in force", key), entry.index);
      } else if (const std::string part = part_beyond(grant, outer->second); !part.empty()) {
        findings.add("I21", entry.height, fmt::format("{} exceeds its parent licence in its {}", key, part),
                     entry.index);
      }
    }
    look_beside(entry, key, {title, grant.licensee(), grant.terms()}, lenders, findings);
  }

  // The first term that is wider than that of the licence above; empty: none.
  [[nodiscard]] std::string part_beyond(const proto::GrantState& grant,
                                        const proto::GrantState& above) const {
    const proto::LicenceTerms& inner = grant.terms();
    const proto::LicenceTerms& outer = above.terms();
    if (!std::ranges::includes(outer.acts(), inner.acts())) return "acts";
    if (!std::ranges::includes(outer.purposes(), inner.purposes())) return "purposes";
    if (!std::ranges::includes(outer.modes(), inner.modes())) return "modes";
    if (!lies_within(inner, outer)) return "territory";
    if (inner.from_s() < outer.from_s() || inner.to_s() > outer.to_s()) return "time";
    if (goes_beyond(inner.uses_max(), outer.uses_max())) return "uses";
    if (goes_beyond(inner.retention_days(), outer.retention_days())) return "retention";
    if (inner.exclusivity() > outer.exclusivity()) return "exclusivity";
    if (inner.onward_depth() >= outer.onward_depth()) return "depth";
    return grant.royalty_ppm() < above.royalty_ppm() ? "royalty" : "";
  }

  void look_beside(const AuditedEntry& entry, const SubjectKey& key, const LicenceBeside& one,
                   const std::set<std::string>& lenders, AuditFindings& findings) {
    for (const auto& [id, other] : running_.of(one.title)) {
      const proto::LicenceTerms& terms = other.terms();
      if (other.licensee() == one.licensee || lenders.contains(other.licensee()) ||
          terms.to_s() <= seconds_of(entry) || !(for_one_alone(one.terms) || for_one_alone(terms)))
        continue;
      const auto& acts = terms.acts();
      const bool same_act =
          std::ranges::find_first_of(acts, one.terms.acts()) != acts.end() && share_region(one.terms, terms);
      if (!same_act ||
          std::max(one.terms.from_s(), terms.from_s()) >= std::min(one.terms.to_s(), terms.to_s()))
        continue;
      findings.add(
          "I23", entry.height,
          fmt::format("{} overlaps grant/{} in acts, territory and time, and one of them is exclusive", key,
                      id),
          entry.index);
    }
  }

  // Without regions a licence is for the whole country.
  [[nodiscard]] bool lies_within(const proto::LicenceTerms& inner, const proto::LicenceTerms& outer) const {
    if (outer.territory().empty()) return true;
    return !inner.territory().empty() &&
           std::ranges::all_of(inner.territory(),
                               [&](const std::string& region) { return lies_in_one(region, outer); });
  }
  [[nodiscard]] bool share_region(const proto::LicenceTerms& one, const proto::LicenceTerms& other) const {
    if (one.territory().empty() || other.territory().empty()) return true;
    const auto reaches = [this](const proto::LicenceTerms& from, const proto::LicenceTerms& into) {
      return std::ranges::any_of(from.territory(),
                                 [&](const std::string& region) { return lies_in_one(region, into); });
    };
    return reaches(one, other) || reaches(other, one);
  }
  [[nodiscard]] bool lies_in_one(const std::string& region, const proto::LicenceTerms& terms) const {
    const CodeBook codes(2, codes_);
    return std::ranges::any_of(
        terms.territory(), [&](const std::string& scope) { return codes.region_lies_within(region, scope); });
  }

  std::uint64_t height_ = 0;
  proto::AddedCodes codes_, next_codes_;
  RunningGrants running_;
};

}  // namespace

std::unique_ptr<AuditRule> make_licences_rule() { return std::make_unique<Licences>(); }

}  // namespace circula::ledger
