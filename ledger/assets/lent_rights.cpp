#include "ledger/assets/lent_rights.h"

#include <algorithm>
#include <map>
#include <optional>

#include "crypto/hash.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/members/chain_family.h"

namespace circula::ledger {
namespace {

// They keep the title's row within its 16 KiB.
constexpr int kLentMax = 48;
constexpr int kBarredMax = 64;
constexpr int kLentReserved = 8;  // of both limits, for licences from the holders
constexpr std::size_t kTracedVersionsMax = 256;

bool is_barred(const proto::TitleState& title, const std::string& licensee) {
  return std::ranges::find(title.barred(), licensee) != title.barred().end();
}

bool has_run_out(const Execution& execution, const proto::LentRight& lent) {
  return lent.to_s() <= execution.time_s();
}

bool can_lift_bar(const Execution& execution, const proto::LentRight& lent) {
  return lent.derives() && lent.below().empty() && lent.from_s() <= execution.time_s();
}

// Moves the licensee's products to another of its licences, if one can replace a licence with this parent.
bool pass_on_use(const Execution& execution, proto::TitleState& title, const std::string& licensee,
                 const std::string& parent, bool can_start_later = false) {
  for (proto::LentRight& lent : *title.mutable_lent()) {
    if (!lent.derives() || lent.licensee() != licensee || has_run_out(execution, lent)) continue;
    const bool is_from_third_party = !lent.below().empty() && lent.below() != parent;
    const bool is_early = !can_start_later && execution.time_s() < lent.from_s();
    if ((is_from_third_party || is_early) && execution.rules().has(Feature::kLastingBars)) continue;
    lent.set_used(true);
    return true;
  }
  return false;
}

// Whether the products of a revoked sublicence also rest on one of the `earlier` licences. Otherwise a maker could bar a
// product that it has sold, by obtaining a further sublicence and having it revoked.
bool has_earlier_basis(const Execution& execution,
                       const google::protobuf::RepeatedPtrField<proto::LentRight>& earlier,
                       const proto::LentRight& revoked) {
  if (revoked.below().empty() || !execution.rules().has(Feature::kLastingBars)) return false;
  return std::ranges::any_of(earlier, [&](const proto::LentRight& lent) {
    return lent.used() && lent.licensee() == revoked.licensee() && lent.from_s() <= execution.time_s() &&
           !has_run_out(execution, lent);
  });
}

void set_barred(proto::TitleState& title, const std::string& licensee, bool barred) {
  auto& all = *title.mutable_barred();
  const auto found = std::ranges::find(all, licensee);
  if (barred && found == all.end()) *all.Add() = licensee;
  if (!barred && found != all.end()) all.erase(found);
}

// The licence that takes over the used sublicences of an expired one.
std::string renewal_or_parent(const Execution& execution, const proto::TitleState& title,
                              const proto::LentRight& expired) {
  const auto renewal = std::ranges::find_if(title.lent(), [&](const proto::LentRight& lent) {
    return lent.derives() && lent.licensee() == expired.licensee() && lent.below() == expired.below() &&
           !has_run_out(execution, lent);
  });
  return renewal == title.lent().end() ? expired.below() : renewal->grant();
}

// Keeps an expired sublicence on which products depend, below its nearest current ancestor, so that revoking the
// ancestor still bars them. It keeps its place, before the `later` newest licences.
void retain_sublicence(const Execution& execution, proto::TitleState& title, proto::LentRight lent, int later,
                       const std::map<std::string, std::string>& parents_of_expired) {
  while (parents_of_expired.contains(lent.below())) lent.set_below(parents_of_expired.at(lent.below()));
  const auto is_duplicate = [&](const proto::LentRight& other) {
    return has_run_out(execution, other) && other.licensee() == lent.licensee() &&
           other.below() == lent.below();
  };
  if (lent.below().empty() || std::ranges::any_of(title.lent(), is_duplicate)) return;
  *title.add_lent() = std::move(lent);
  const auto end = title.mutable_lent()->end();
  std::rotate(end - 1 - later, end - 1, end);
}

// Licences start and expire without an effect, so each reader of `used` and `barred` first applies the elapsed time.
void advance_licences(const Execution& execution, proto::TitleState& title) {
  const bool lasting = execution.rules().has(Feature::kLastingBars);
  std::vector<std::pair<proto::LentRight, int>> expired;  // each with the number of later current licences
  std::map<std::string, std::string> parents_of_expired;
  auto& all = *title.mutable_lent();
  for (int at = all.size() - 1; at >= 0; --at) {
    proto::LentRight& lent = all[at];
    if (lasting && can_lift_bar(execution, lent) && is_barred(title, lent.licensee())) {
      set_barred(title, lent.licensee(), false);
      lent.set_used(true);
    }
    if (!has_run_out(execution, lent)) continue;
    parents_of_expired[lent.grant()] = renewal_or_parent(execution, title, lent);
    if (lasting && lent.used()) expired.emplace(expired.begin(), lent, all.size() - 1 - at);
    all.DeleteSubrange(at, 1);
  }
  for (const auto& [lent, later] : expired) {
    if (!pass_on_use(execution, title, lent.licensee(), lent.below(), /*can_start_later=*/true))
      retain_sublicence(execution, title, lent, later, parents_of_expired);
  }
}

// Whether a majority of the product's right O could make it again, at no higher royalty.
bool operators_can_derive(Execution& execution, const ShortId& product, const proto::LicensedInput& licensed,
                          const proto::TitleState& input, const proto::RightState& use) {
  const proto::RightState operators = right_table(execution, product, proto::RIGHT_KIND_OPERATION);
  std::uint64_t ppm = 0;
  for (const proto::Holder& holder : operators.holders()) {
    const auto covers_product = [&](const proto::LentRight& lent) {
      return lent.licensee() == holder.oid() && can_lift_bar(execution, lent) &&
             lent.royalty_ppm() <= licensed.royalty_ppm();
    };
    if (held_ppm(use, holder.oid()) > 0 || std::ranges::any_of(input.lent(), covers_product))
      ppm += holder.ppm();
  }
  return ppm >= kHolderQuorumPpm;
}

// Whether the maker used the input under licence in a version that `sold` is or derives from. True if there are too many
// versions to trace, so that a large lineage cannot hide a bar.
bool depends_on_licence(Execution& execution, const Target& sold, const std::string& maker,
                        const std::string& input) {
  const auto head = execution.read<proto::ProductState>(product_key(sold.id));
  if (!head || (sold.version == 0 && head->versions() > kTracedVersionsMax)) return true;
  std::vector<std::pair<ShortId, std::uint32_t>> versions;
  if (sold.version != 0) versions.emplace_back(sold.id, sold.version);
  for (std::uint32_t version = 1; sold.version == 0 && version <= head->versions(); ++version)
    versions.emplace_back(sold.id, version);
  for (std::size_t at = 0; at < versions.size(); ++at) {
    if (versions.size() > kTracedVersionsMax) return true;
    const auto [id, version] = versions[at];
    const auto made = execution.must_read<proto::ProductVersionState>(product_key(id, version));
    for (const proto::ProductInput& named : made.description().inputs()) {
      if (named.subject() == input && named.basis() == proto::INPUT_BASIS_LICENCE &&
          must(read_registered(execution, id)).applicant() == maker)
        return true;
      const std::pair next(short_id(named.subject()), named.version());
      if (named.version() != 0 && std::ranges::count(versions, next) == 0) versions.push_back(next);
    }
  }
  return false;
}

// The buyer's products already publish this fact, so the key reveals no purchase.
SubjectKey purchase_use_mark(const ShortId& input, const std::string& buyer) {
  return unique_key("derived", crypto::sha256(std::string(input.text()) + buyer));
}

}  // namespace

Result<void> lend(const Execution& execution, proto::TitleState& title, const proto::LentRight& lent,
                  const std::string& field) {
  advance_licences(execution, title);
  auto& all = *title.mutable_lent();
  const bool was_barred = lent.derives() && is_barred(title, lent.licensee());
  if (was_barred && !lent.below().empty() && execution.rules().has(Feature::kLastingBars))
    return error(
        Code::E_LICENCE_INACTIVE,
        UserMessage("a licence of {} was revoked, so only the title's holders can license it to derive again",
                    lent.licensee()),
        field);
  const bool lifts_bar =
      was_barred && (can_lift_bar(execution, lent) || !execution.rules().has(Feature::kLastingBars));
  if (lifts_bar) set_barred(title, lent.licensee(), false);
  const bool is_limited = !lent.below().empty() && execution.rules().has(Feature::kReservedLicences);
  const int taken = all.size() + (is_limited ? kLentReserved : 0);
  // Each may have to be barred one day.
  if (taken >= kLentMax || taken + title.barred_size() >= kBarredMax)
    return error(
        Code::E_LIMIT,
        UserMessage("no more licences can be granted under this title (current licences: {})", all.size()),
        field);
  *all.Add() = lent;
  // What it has made stands by this one from now on.
  if (lifts_bar) all[all.size() - 1].set_used(true);
  return {};
}

bool is_licence_used(Execution& execution, const Registered& subject, const std::string& grant) {
  proto::TitleState title = title_of(execution, subject);
  advance_licences(execution, title);
  return std::ranges::any_of(title.lent(), [&](const proto::LentRight& lent) {
    return lent.used() && (lent.grant() == grant || (lent.below() == grant && has_run_out(execution, lent)));
  });
}

std::vector<std::string> take_back(const Execution& execution, proto::TitleState& title,
                                   const std::string& grant) {
  advance_licences(execution, title);
  // A current sublicence follows its parent in the list. An expired one can precede a renewal that replaced its parent.
  std::set<std::string> ended{grant};
  for (const proto::LentRight& lent : title.lent()) {
    if (ended.contains(lent.below()) && !has_run_out(execution, lent)) ended.insert(lent.grant());
  }
  std::set<std::pair<std::string, std::string>> used;  // licensee and parent
  google::protobuf::RepeatedPtrField<proto::LentRight> kept;
  for (const proto::LentRight& lent : title.lent()) {
    if (!ended.contains(lent.grant()) && !ended.contains(lent.below())) {
      *kept.Add() = lent;
      continue;
    }
    if (lent.used() && !has_earlier_basis(execution, kept, lent)) used.emplace(lent.licensee(), lent.below());
  }
  title.mutable_lent()->Swap(&kept);
  for (const auto& [licensee, parent] : used) {
    if (!pass_on_use(execution, title, licensee, parent)) set_barred(title, licensee, true);
  }
  return {ended.begin(), ended.end()};
}

Result<proto::LicensedInput> licensed_input(Execution& execution, const Registered& input,
                                            const std::string& maker, const std::string& field) {
  if (!input.is_in_force(execution.time_s()))
    return error(Code::E_INPUT_BASIS,
                 UserMessage("{} has no certificate in force", title_in_error(execution, input)),
                 field + ".subject");
  const proto::TitleState title = title_of(execution, input);
  std::optional<std::uint32_t> royalty_ppm;
  for (const proto::LentRight& lent : title.lent()) {
    const bool runs = lent.from_s() <= execution.time_s() && execution.time_s() < lent.to_s();
    if (!runs || !lent.derives() || lent.licensee() != maker) continue;
    royalty_ppm = std::min(royalty_ppm.value_or(lent.royalty_ppm()), lent.royalty_ppm());
  }
  if (!royalty_ppm)
    return error(Code::E_INPUT_BASIS, UserMessage("{} has no licence to derive from the input", maker),
                 field + ".basis");
  proto::LicensedInput licensed;
  licensed.set_input(std::string(input.id().text()));
  licensed.set_royalty_ppm(*royalty_ppm);
  return licensed;
}

Result<proto::LicensedInput> use_purchased_input(Execution& execution, const Registered& input,
                                                 const std::string& maker, const std::string& field) {
  proto::TitleState title = title_of(execution, input);
  advance_licences(execution, title);
  if (is_barred(title, maker))
    return error(
        Code::E_LICENCE_INACTIVE,
        UserMessage("a licence of {} was revoked, so only the title's holders can license it to derive again",
                    maker),
        field);
  const SubjectKey mark = purchase_use_mark(input.id(), maker);
  if (!execution.exists(mark)) take_unique(execution, mark, input.key());
  proto::LicensedInput licensed;
  licensed.set_input(std::string(input.id().text()));
  return licensed;
}

void bar_buyer(Execution& execution, const ShortId& product, const std::string& buyer) {
  if (!execution.exists(purchase_use_mark(product, buyer))) return;
  proto::TitleState title = title_of(execution, must(read_registered(execution, product)));
  advance_licences(execution, title);
  if (is_barred(title, buyer) || title.lent_size() + title.barred_size() >= kBarredMax) return;
  if (!pass_on_use(execution, title, buyer, {}, /*can_start_later=*/false)) set_barred(title, buyer, true);
  write_title(execution, product, kEffectTitleLent, title);
}

void note_use(Execution& execution, const std::vector<proto::LicensedInput>& inputs,
              const std::string& maker) {
  for (const proto::LicensedInput& licensed : inputs) {
    const auto input = must(read_registered(execution, short_id(licensed.input())));
    proto::TitleState title = title_of(execution, input);
    bool is_new = false;
    for (proto::LentRight& lent : *title.mutable_lent()) {
      if (lent.used() || !lent.derives() || lent.licensee() != maker) continue;
      lent.set_used(true);
      is_new = true;
    }
    if (is_new) write_title(execution, input.id(), kEffectTitleLent, title);
  }
}

Result<void> note_licensed(proto::TitleState& title, const std::vector<proto::LicensedInput>& inputs,
                           const std::string& field) {
  for (const proto::LicensedInput& input : inputs) {
    auto& all = *title.mutable_licensed();
    const auto found = std::ranges::find(all, input.input(), &proto::LicensedInput::input);
    // An agreement is for all versions: it pays what any of them owes.
    if (found != all.end()) {
      found->set_royalty_ppm(std::max(found->royalty_ppm(), input.royalty_ppm()));
    } else if (all.size() < kLicensedMax) {
      *all.Add() = input;
    } else {
      return error(Code::E_LIMIT, "a product can have at most 64 licensed inputs", field);
    }
  }
  return {};
}

Result<void> check_licences_stand(Execution& execution, const Registered& product, const Target& sold,
                                  const std::set<std::string>& below, BarsOnInputs& known,
                                  const std::string& field) {
  if (!execution.rules().has(Feature::kStandaloneLicences) || product.product() == nullptr) return {};
  const proto::TitleState title = title_of(execution, product);
  for (const proto::LicensedInput& licensed : title.licensed()) {
    if (!below.contains(licensed.input())) continue;  // of another version
    BarOnInput& bar = known[{licensed.input(), product.applicant()}];
    if (bar == BarOnInput::kNone) continue;
    const auto input = read_registered(execution, short_id(licensed.input()));
    if (!input) continue;
    proto::TitleState lender = title_of(execution, *input);
    advance_licences(execution, lender);
    if (!is_barred(lender, product.applicant())) {
      bar = BarOnInput::kNone;
      continue;
    }
    const proto::RightState use = right_table(execution, input->id(), proto::RIGHT_KIND_USE);
    if (held_ppm(use, product.applicant()) > 0) continue;
    if (execution.rules().has(Feature::kLastingBars)) {
      if (operators_can_derive(execution, product.id(), licensed, lender, use)) continue;
      if (bar == BarOnInput::kUnknown &&
          !depends_on_licence(execution, sold, product.applicant(), licensed.input()))
        bar = BarOnInput::kOnUnsoldVersions;
      if (bar == BarOnInput::kOnUnsoldVersions) continue;
    }
    return error(Code::E_LICENCE_INACTIVE,
                 UserMessage("the licence for {}, an input of {}, was revoked",
                             title_in_error(execution, *input), title_in_error(execution, product)),
                 field);
  }
  return {};
}

}  // namespace circula::ledger
