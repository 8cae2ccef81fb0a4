#include "ledger/trade/licence.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/protection.h"
#include "ledger/market/listing.h"
#include "ledger/values/calendar.h"
#include "ledger/values/classification_code.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectLicenceGranted = 1201;
constexpr std::uint16_t kEffectLicenceChanged = 1202;
constexpr int kTerritoriesMax = 40;  // all provinces

// Strictly ascending, none unspecified.
template <class Values>
bool is_ascending(const Values& values) {
  return std::ranges::adjacent_find(values, std::greater_equal<>()) == values.end();
}

Result<void> check_kinds(const google::protobuf::RepeatedField<int>& values, const std::string& field) {
  if (!values.empty() && values.Get(0) != 0 && is_ascending(values)) return {};
  return error(Code::E_FORMAT, "list at least one value, in ascending order and without duplicates", field);
}

Result<void> check_places(std::uint32_t rules, const proto::LicenceTerms& terms, const std::string& field) {
  if (terms.purposes().empty() || !is_ascending(terms.purposes()))
    return error(Code::E_FORMAT, "list at least one purpose, in ascending order and without duplicates",
                 field + ".purposes");
  if (terms.purposes_size() > kPurposesMax || terms.territory_size() > kTerritoriesMax)
    return error(Code::E_LIMIT, "at most 16 purposes and 40 regions are allowed", field);
  for (const std::string& purpose : terms.purposes()) {
    if (auto good = check_purpose(purpose, field + ".purposes"); !good) return good;
  }
  if (!is_ascending(terms.territory()))
    return error(Code::E_FORMAT, "regions must be in ascending order, without duplicates",
                 field + ".territory");
  for (const std::string& region : terms.territory()) {
    if (region.empty())
      return error(Code::E_FORMAT,
                   "a region code must not be empty; omit the territory to cover the whole country",
                   field + ".territory");
    if (auto good = check_region(rules, region, field + ".territory"); !good) return good;
  }
  return {};
}

void change(Execution& execution, const ShortId& licence, proto::LicenceState state,
            proto::LicenceStatus status) {
  state.set_status(status);
  proto::LicenceChanged effect;
  effect.set_status(status);
  execution.change(licence_key(licence), kEffectLicenceChanged, effect, state);
}

Error inactive(const proto::LicenceState& state, const std::string& field) {
  if (state.status() == proto::LICENCE_STATUS_TERMINATED)
    return error(Code::E_LICENCE_INACTIVE, "the licence was terminated", field);
  return error(Code::E_LICENCE_INACTIVE,
               UserMessage("the licence is not in force; its term is {} to {} (exclusive)",
                           format_time(state.terms().from_s()), format_time(state.terms().to_s())),
               field);
}

proto::LicenceState licence_of(Execution& execution, const ShortId& licence) {
  return execution.must_read<proto::LicenceState>(licence_key(licence));
}

// Due work.
void end_licence(Execution& execution, const SubjectKey& key) {
  auto state = execution.read<proto::LicenceState>(key);
  if (!state || state->status() == proto::LICENCE_STATUS_TERMINATED) return;
  state->set_status(proto::LICENCE_STATUS_ENDED);
  proto::LicenceChanged effect;
  effect.set_status(state->status());
  execution.change(key, kEffectLicenceChanged, effect, *state);
}

DueTimes end(const proto::LicenceState& state) {
  if (state.status() != proto::LICENCE_STATUS_CONDITIONAL && state.status() != proto::LICENCE_STATUS_ACTIVE)
    return {};
  return {ledger_ms(state.terms().to_s())};
}

SubjectStake licence_stake(Execution& execution, const SubjectKey& key) {
  return {execution.must_read<proto::LicenceState>(key).product()};
}

constexpr EffectType kLicenceEffects[] = {
    effect_type<proto::LicenceGranted>(kEffectLicenceGranted, "licence granted"),
    effect_type<proto::LicenceChanged>(kEffectLicenceChanged, "licence changed"),
};
constexpr SubjectFields kLicenceSubjects[] = {
    subject_fields<proto::LicenceState>(SubjectKind::kLicence, "licence/", licence_stake),
};
constexpr DueTime kLicenceEnd[] = {due_time<proto::LicenceState, end, &proto::LicenceState::licensee>()};
constexpr DueRule kLicenceDueRules[] = {{kDueLicenceEnds, "licence ends", end_licence, kLicenceEnd}};

}  // namespace

const Family kLicenceFamily = {"licence", {}, kLicenceEffects, kLicenceSubjects, kLicenceDueRules};

bool has_act(const proto::LicenceTerms& terms, proto::LicenceAct act) {
  return std::ranges::find(terms.acts(), static_cast<int>(act)) != terms.acts().end();
}

Result<void> check_licence_form(Execution& execution, const proto::LicenceTerms& terms,
                                const std::string& field) {
  if (auto good = check_kinds(terms.acts(), field + ".acts"); !good) return good;
  if (auto good = check_kinds(terms.modes(), field + ".modes"); !good) return good;
  if (auto good = check_places(execution.rules().number(), terms, field); !good) return good;
  if (terms.exclusivity() == proto::EXCLUSIVITY_UNSPECIFIED)
    return error(Code::E_FORMAT, "specify whether the licence is exclusive", field + ".exclusivity");
  if (terms.from_s() < 0 || terms.to_s() > kTimeMax || terms.to_s() <= terms.from_s() ||
      terms.to_s() <= execution.time_s())
    return error(Code::E_TERMS, "the licence must end after it starts, and in the future", field + ".to_s");
  return {};
}

Result<void> check_licence_terms(Execution& execution, const proto::LicenceTerms& terms,
                                 const std::string& field) {
  if (auto good = check_licence_form(execution, terms, field); !good) return good;
  if (terms.exclusivity() != proto::EXCLUSIVITY_NONE)
    return error(Code::E_EXCLUSIVE,
                 "a contract cannot grant an exclusive licence; use `circula submit licence grant`, which "
                 "requires rules 2",
                 field + ".exclusivity");
  if (has_act(terms, proto::LICENCE_ACT_SUBLICENSE) || terms.onward_depth() != 0)
    return error(
        Code::E_NO_SUBLICENCE,
        "a contract cannot allow sublicensing; use `circula submit licence grant`, which requires rules 2",
        field + ".onward_depth");
  return {};
}

Result<void> check_covers(const CodeBook& codes, const proto::LicenceTerms& terms, const std::string& purpose,
                          const std::string& territory, const std::string& field) {
  if (!purpose.empty() && std::ranges::find(terms.purposes(), purpose) == terms.purposes().end())
    return error(Code::E_PURPOSE,
                 UserMessage("the licence must include the purchase order's purpose, \"{}\"", purpose),
                 field + ".purposes");
  const bool within =
      terms.territory().empty() || std::ranges::any_of(terms.territory(), [&](const std::string& region) {
        return !territory.empty() && codes.region_lies_within(territory, region);
      });
  if (within) return {};
  return error(Code::E_SCOPE_EXCEEDS,
               UserMessage("the licence must cover the purchase order's territory, \"{}\"", territory),
               field + ".territory");
}

void grant_licence(Execution& execution, const ShortId& licence, const proto::LicenceState& granted) {
  proto::LicenceGranted effect;
  *effect.mutable_licence() = granted;
  execution.change(licence_key(licence), kEffectLicenceGranted, effect, granted);
}

Result<void> check_not_over(Execution& execution, const ShortId& licence, const std::string& field) {
  const proto::LicenceState state = licence_of(execution, licence);
  const bool over =
      state.status() == proto::LICENCE_STATUS_TERMINATED || execution.time_s() >= state.terms().to_s();
  return over ? inactive(state, field) : Result<void>();
}

Result<void> check_delivery(Execution& execution, const ShortId& licence, proto::DeliveryMode mode,
                            const std::string& field) {
  if (auto good = check_not_over(execution, licence, field); !good) return good;
  CIRCULA_TRY(permit_on_contract(execution, Action::kDeliver, licence, field));
  const proto::LicenceState state = licence_of(execution, licence);
  if (execution.time_s() < state.terms().from_s()) return inactive(state, field);
  const auto& modes = state.terms().modes();
  if (std::ranges::find(modes, static_cast<int>(mode)) != modes.end()) return {};
  return error(Code::E_SCOPE_EXCEEDS, "the licence does not allow this delivery mode", field);
}

Result<void> permit_on_contract(Execution& execution, Action action, const ShortId& contract,
                                const std::string& field) {
  // Earlier rules have no guards, and their read sets must not gain the licence.
  if (!execution.rules().has(Feature::kFreezes)) return {};
  const proto::LicenceState state = licence_of(execution, contract);
  return execution.permit(
      action, Target::at_version(short_id(state.product()), state.product_version()).under(contract), field);
}

Result<void> permit_licensed_sale(Execution& execution, const proto::LicenceState& licence,
                                  const std::string& field) {
  const auto& purposes = licence.terms().purposes();
  return execution.permit(
      Action::kProvide,
      Target::at_version(short_id(licence.product()), licence.product_version())
          .provided(licence.licensor(), licence.licensee(), {purposes.begin(), purposes.end()}),
      field);
}

void activate_licence(Execution& execution, const ShortId& licence) {
  const proto::LicenceState state = licence_of(execution, licence);
  if (state.status() != proto::LICENCE_STATUS_CONDITIONAL) return;
  change(execution, licence, state, proto::LICENCE_STATUS_ACTIVE);
  if (execution.rules().has(Feature::kDuties) &&
      !protection_of(execution, short_id(state.product()), state.product_version()).assets().empty())
    begin_custody(execution, licence, state.licensee());
}

void terminate_licence(Execution& execution, const ShortId& licence) {
  const proto::LicenceState state = licence_of(execution, licence);
  if (state.status() != proto::LICENCE_STATUS_CONDITIONAL && state.status() != proto::LICENCE_STATUS_ACTIVE)
    return;
  change(execution, licence, state, proto::LICENCE_STATUS_TERMINATED);
  if (state.status() == proto::LICENCE_STATUS_ACTIVE && state.terms().retention_days() != 0)
    end_custody(execution, licence, state.licensee());
}

}  // namespace circula::ledger
