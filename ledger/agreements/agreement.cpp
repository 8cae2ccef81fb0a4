#include "ledger/agreements/agreement.h"

#include <algorithm>
#include <limits>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/asked_royalties.h"
#include "ledger/agreements/guarantors.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/later_holders.h"
#include "ledger/agreements/pins.h"
#include "ledger/agreements/shared_counters.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/frozen_consent.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/successors.h"
#include "ledger/members/suspension.h"
#include "ledger/money/account.h"
#include "ledger/values/calendar.h"
#include "ledger/values/currency.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectVersionOpened = 2601;
constexpr std::uint16_t kEffectVersionRegistered = 2602;
constexpr std::uint16_t kEffectEnded = 2603;
constexpr std::uint16_t kEffectVersionOver = 2604;
constexpr std::uint16_t kEffectTermsWithheld = 2605;
constexpr std::uint16_t kEffectGuaranteePeriodSet = 2606;
constexpr std::uint16_t kDueVersionOver = 2601;
// Four times the nodes of a cascade, for products that only other cascades reach.
constexpr std::size_t kProductsBelowMax = 256;
constexpr std::int64_t kAnnouncedDaysMax = 400;
// Beyond kAgreementVersionsMax, which a former holder may have used up.
constexpr int kImposedVersionsMax = 16;

// What a registration is about, once its references are found.
struct Candidate {
  ShortId id{};
  proto::AgreementState state;  // before it
  RevenueAgreement terms;
  std::set<std::string> signers;    // organisations whose signature it needs, beside the holders'
  std::set<std::string> creditors;  // signers with an unpaid claim or a running guarantee
};

// The additional fields of record version 2.
struct RegisterOptions {
  bool confidential = false;
  proto::GuaranteePeriod guarantee_period = proto::GUARANTEE_PERIOD_UNSPECIFIED;
};

Result<proto::AgreementState> previous_state(Execution& execution, const proto::AgreementRegister& body) {
  if (body.agreement().empty()) return proto::AgreementState();
  return execution.find_object<proto::AgreementState>(body.agreement(), "register.agreement");
}

// An agreement keeps its currency, also when that has left the list.
Result<void> check_currency_of(const CodeBook& codes, const Candidate& candidate,
                               const std::string& currency) {
  if (candidate.state.versions().empty()) return codes.check_current_currency(currency, "register.currency");
  if (candidate.state.currency() == currency) return {};
  return error(Code::E_CURRENCY,
               UserMessage("the currency must remain {}, as in the agreement's earlier versions",
                           candidate.state.currency()),
               "register.currency");
}

Error in_body(const Error& found, const proto::AgreementTerms& terms) {
  const bool outside = found.field == "version" || found.field == "product";
  if (outside) return error(found.code, found.detail, "register." + found.field);
  if (found.field.starts_with("effective"))
    return error(found.code, found.detail, "register." + found.field + "_s");
  return error(found.code, found.detail, "register.terms." + record_path(terms, found.field));
}

// Exchanges sign for their fee, unless they have left or been replaced: nobody could change the agreement then.
std::set<std::string> fee_exchanges(Execution& execution, const RevenueAgreement& terms) {
  std::set<std::string> exchanges;
  for (const std::string& oid : fee_payees_of(terms)) {
    const auto organisation = execution.read<proto::OrgState>(org_key(oid));
    if (organisation && has_kind(*organisation, proto::ORG_KIND_EXCHANGE) &&
        organisation->status() != proto::ORG_STATUS_EXITED &&
        (!execution.rules().has(Feature::kReplacedExchanges) || exchange_in_charge(execution, oid) == oid))
      exchanges.insert(oid);
  }
  return exchanges;
}

// Who loses something by the next version signs it: creditors whom posted money has not repaid (reports,
// which a creditor does not sign, let nobody drop its claim), exchanges that take a fee, and who is
// guaranteed an income, since a period is closed by the last version in it. What has ended when the next
// version begins is lost by agreement, and who has left has lost its claims. One whose claim is kept signs as
// a party of the next version anyway.
void add_creditors(Execution& execution, const RevenueAgreement& previous, Candidate& candidate) {
  if (!previous.effective_to_s || *previous.effective_to_s > candidate.terms.effective_from_s) {
    for (const Guarantee& guarantee : previous.guarantees) candidate.creditors.insert(guarantee.party);
    candidate.signers.merge(fee_exchanges(execution, previous));
  }
  const LedgerBook posted(execution, IncomeOrigin::kPosted);
  for (const Claim& claim : claims_of(previous)) {
    const auto creditor = execution.read<proto::OrgState>(org_key(claim.creditor));
    if (creditor && creditor->status() == proto::ORG_STATUS_EXITED) continue;
    if (posted.counter({candidate.terms.id, claim.id, {}}) < claim.total_minor)
      candidate.creditors.insert(claim.creditor);
  }
  candidate.signers.insert(candidate.creditors.begin(), candidate.creditors.end());
}

// The candidate as the engine would see it, judged by itself and against the version before it.
Result<Candidate> read_candidate(Execution& execution, const proto::AgreementRegister& body) {
  auto state = previous_state(execution, body);
  if (!state) return state.error();
  Candidate candidate;
  candidate.id = body.agreement().empty() ? execution.new_id() : short_id(body.agreement());
  candidate.state = std::move(*state);

  auto terms = read_terms(body.terms());
  if (!terms) return in_body(terms.error(), body.terms());
  candidate.terms = std::move(*terms);
  RevenueAgreement& next = candidate.terms;
  next.id = agreement_name(candidate.id);
  next.version = body.version();
  next.product = product_name(short_id(body.product()));
  next.effective_from_s = body.effective_from_s() == 0 ? execution.time_s() : body.effective_from_s();
  if (body.effective_to_s() != 0) next.effective_to_s = body.effective_to_s();
  if (next.effective_from_s < execution.time_s()) {
    return error(Code::E_RETROACTIVE,
                 UserMessage("the time must not be before the current ledger time, {}",
                             format_time(execution.time_s())),
                 "register.effective_from_s");
  }
  // Nothing begins before it, so a slip of the pen, or a former holder, could stop the next versions for
  // ever.
  if (next.effective_from_s > execution.time_s() + kAnnouncedDaysMax * kSecondsPerDay)
    return error(Code::E_EFFECTIVE, "the version must take effect within 400 days",
                 "register.effective_from_s");
  if (next.effective_to_s && *next.effective_to_s > kTimeMax)
    return error(Code::E_EFFECTIVE, "the end must not be after the year 9999", "register.effective_to_s");

  const LedgerAgreements agreements(execution);
  const RevenueAgreement* previous = agreements.version(next.id, candidate.state.versions_size());
  const auto governing = agreements.governing(next.product);
  const std::string governing_name = governing ? agreement_name(*governing) : std::string();
  if (auto good = check_succession(next, previous, governing_name); !good)
    return in_body(good.error(), body.terms());
  if (auto good = check_size(next); !good) return in_body(good.error(), body.terms());
  if (auto good = check_terms(next); !good) return in_body(good.error(), body.terms());
  const bool is_imposed = is_imposed_by_regulator(execution, short_id(body.product()));
  if (candidate.state.versions_size() >= kAgreementVersionsMax + (is_imposed ? kImposedVersionsMax : 0))
    return error(Code::E_LIMIT, "the agreement has reached the limit of 256 versions", "register.version");
  if (auto good = check_currency_of(execution.codes(), candidate, body.currency()); !good)
    return good.error();

  candidate.signers = parties_of(next);
  if (previous == nullptr) return candidate;
  add_creditors(execution, *previous, candidate);
  CIRCULA_TRY(auto affected, payees_of_shared_counters(execution, next, candidate.state.versions_over()));
  candidate.signers.merge(affected);
  bind_shared_counters(execution, *previous, next);
  if (!is_imposed) return candidate;
  candidate.signers = parties_of(next);  // the regulators of frozen creditors still sign
  for (const std::string& creditor : candidate.creditors) {
    if (!is_signed_by_regulator_of(execution, creditor)) candidate.signers.insert(creditor);
  }
  return candidate;
}

// A claim that is new counts from nothing, so under a new name: what an earlier version counts under that one
// would repay it in part, also later, before the claim begins or by a contract that pins the version.
Result<void> check_new_claims(Execution& execution, const Candidate& candidate) {
  const LedgerAgreements agreements(execution);
  const std::string& id = candidate.terms.id;
  const int versions = candidate.state.versions_size();
  const std::vector<Claim> before =
      versions == 0 ? std::vector<Claim>() : claims_of(must(agreements.version(id, versions)));
  std::set<std::string> names;
  for (const Claim& claim : claims_of(candidate.terms)) {
    const bool goes_on = std::ranges::any_of(
        before, [&](const Claim& one) { return one.id == claim.id && one.creditor == claim.creditor; });
    if (!goes_on) names.insert(claim.id);
  }
  for (int version = 1; version <= versions && !names.empty(); ++version) {
    for (const std::string& counter : counters_of(must(agreements.version(id, version)))) {
      if (names.contains(counter))
        return error(Code::E_DUP_ID,
                     UserMessage("counter \"{}\" has a different purpose in version {}; use a new id",
                                 counter, version),
                     "register.terms");
    }
  }
  return {};
}

// Everybody named is an organisation that has not left; exchanges that take a fee will have to sign.
Result<void> check_payees(Execution& execution, Candidate& candidate) {
  for (const std::string& oid : payees_of(candidate.terms)) {
    const auto organisation = execution.read<proto::OrgState>(org_key(oid));
    if (!organisation)
      return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), "register.terms");
    if (organisation->status() == proto::ORG_STATUS_EXITED)
      return error(Code::E_STATE, UserMessage("{} is no longer a member", oid), "register.terms");
  }
  candidate.signers.merge(fee_exchanges(execution, candidate.terms));
  return {};
}

// Both sides of a guarantee that is posted have accounts where it is.
Result<void> check_guarantees(Execution& execution, const RevenueAgreement& terms,
                              const std::string& currency) {
  const std::string field = "register.terms.guaranteed_at";
  if (terms.guaranteed_at.empty()) return {};
  if (terms.guarantees.empty())
    return error(Code::E_REF, "guaranteed_at requires at least one guarantee", field);
  if (auto bank = settlement_bank(execution, terms.guaranteed_at, currency, field); !bank)
    return bank.error();
  if (const std::string now = exchange_in_charge(execution, terms.guaranteed_at); now != terms.guaranteed_at)
    return error(Code::E_STATE,
                 UserMessage("exchange {} has left; use its successor, {}", terms.guaranteed_at, now), field);
  for (const Guarantee& guarantee : terms.guarantees) {
    for (const std::string* oid : {&guarantee.party, &guarantee.guarantor}) {
      CIRCULA_TRY(require_trading_account(execution, *oid, {terms.guaranteed_at, currency}, field));
    }
    // A claim would divert the money that a suspension keeps at the exchange.
    if (execution.rules().has(Feature::kLocalSuspensions)) {
      CIRCULA_TRY(check_active_at(execution, guarantee.guarantor, terms.guaranteed_at, field));
    }
  }
  return {};
}

// The default policy for important data: beside the cdo, who has signed already.
Result<void> require_officers(Execution& execution, const std::set<std::string>& oids, std::uint32_t grade,
                              std::string_view field) {
  if (grade < kGradeImportant) return {};
  for (const std::string& oid : oids) {
    if (auto signed_by = execution.require(oid, kOfficer, field); !signed_by) return signed_by;
  }
  return {};
}

// Products below, by either list of every version on the way: a cascade takes the one list at its top and the
// other below, so what is a circle by both together may be one for some sale.
Result<void> check_circle(const RevenueAgreement& agreement, const AgreementLookup& lookup,
                          std::int64_t time_s, std::set<std::string>& names) {
  std::set<std::string> seen;
  std::vector<const RevenueAgreement*> open = {&agreement};
  while (!open.empty()) {
    const RevenueAgreement& next = *open.back();
    open.pop_back();
    for (const std::string& product : royalty_products_of(next)) {
      if (product == agreement.product)
        return error(Code::E_CYCLE, UserMessage("the royalties of {} would form a cycle", next.product),
                     "register.terms");
      if (!seen.insert(product).second) continue;
      if (seen.size() > kProductsBelowMax)
        return error(Code::E_LIMIT, "the royalties reach more than 256 upstream products", "register.terms");
      if (const auto governing = lookup.governing(product)) names.insert(agreement_name(*governing));
      if (const RevenueAgreement* below = lookup.in_force(product, time_s)) open.push_back(below);
    }
  }
  return {};
}

// One moment: circles, then the cascade of a sale and that of a royalty. The agreements that may have a part.
Result<std::set<std::string>> check_moment(const Candidate& candidate, const std::string& currency,
                                           const AgreementLookup& lookup, std::int64_t time_s,
                                           bool must_resolve) {
  std::set<std::string> names = {candidate.terms.id};
  if (auto good = check_circle(candidate.terms, lookup, time_s, names); !good) return good.error();
  const RevenueAgreement as_royalty = with_list(candidate.terms, true);
  for (const RevenueAgreement* top :
       std::initializer_list<const RevenueAgreement*>{&candidate.terms, &as_royalty}) {
    const auto cascade = check_cascade(*top, currency, lookup, time_s);
    if (!cascade) return error(cascade.error().code, cascade.error().detail, "register.terms");
    if (!must_resolve) continue;
    if (auto good = require_resolved(*cascade, "register.terms"); !good) return good.error();
  }
  return names;
}

// The cascade at the beginning of the version, and at each later moment at which something below changes.
// Only the first needs an agreement everywhere: one that ends later may be followed by another version.
Result<void> check_cascades(Execution& execution, const Candidate& candidate, const std::string& currency) {
  const LedgerAgreements agreements(execution);
  const std::int64_t end_s =
      candidate.terms.effective_to_s.value_or(std::numeric_limits<std::int64_t>::max());
  std::int64_t time_s = candidate.terms.effective_from_s;
  for (int moments = 0; time_s < end_s; ++moments) {
    if (moments >= kCascadeMomentsMax) {
      return error(Code::E_LIMIT, "the upstream agreements have more than 64 scheduled versions",
                   "register.terms");
    }
    const auto names = check_moment(candidate, currency, agreements, time_s, moments == 0);
    if (!names) return names.error();
    time_s = next_change(*names, agreements, time_s);
  }
  return {};
}

// Organisations that a version binds cannot leave until it is over.
using Bound = std::map<std::string, int>;

// REQUIRES: the agreement has this version.
RevenueAgreement terms_of_version(Execution& execution, const ShortId& agreement, int version) {
  const LedgerAgreements agreements(execution);
  return must(agreements.version(agreement_name(agreement), version));
}

// Due work: the first version that was not over is.
void free_parties(Execution& execution, const SubjectKey& key) {
  auto state = execution.read<proto::AgreementState>(key);
  if (!state) return;
  const auto id = must(crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1)));
  state->set_versions_over(state->versions_over() + 1);
  proto::AgreementVersionOver effect;
  effect.set_version(state->versions_over());
  execution.change(key, kEffectVersionOver, effect, *state);
  Bound bound;
  release_version_parties(execution, id, state->versions_over(), bound);
  adjust_open_items(execution, bound);
}

// A version is over at its end, or when the next one begins.
DueTimes next_over(const proto::AgreementState& state) {
  const int at = static_cast<int>(state.versions_over());
  if (at == state.versions_size()) return {};
  std::int64_t over_s = state.versions(at).to_s();
  if (at + 1 < state.versions_size()) {
    const std::int64_t next_s = state.versions(at + 1).from_s();
    over_s = over_s == 0 ? next_s : std::min(over_s, next_s);
  }
  return over_s == 0 ? DueTimes() : DueTimes{ledger_ms(over_s)};
}

// Due work lies ahead of the block that it comes from: what is over by now is counted in the same entry.
void close_versions(Execution& execution, const ShortId& id, proto::AgreementState& state, Bound& bound) {
  for (DueTimes next = next_over(state); !next.empty() && *next.begin() <= execution.time_ms();
       next = next_over(state)) {
    state.set_versions_over(state.versions_over() + 1);
    release_version_parties(execution, id, state.versions_over(), bound);
  }
}

void write_version(Execution& execution, const proto::AgreementRegister& body, const RegisterOptions& options,
                   Candidate candidate) {
  const SubjectKey key = agreement_key(candidate.id);
  if (candidate.state.versions().empty()) {
    candidate.state.set_product(body.product());
    candidate.state.set_currency(body.currency());
    take_unique(execution, governing_key(short_id(body.product())), key);
  }
  proto::VersionPeriod& period = *candidate.state.add_versions();
  period.set_from_s(candidate.terms.effective_from_s);
  period.set_to_s(body.effective_to_s());

  Bound bound;
  for (const std::string& oid : parties_of(candidate.terms)) ++bound[oid];
  close_versions(execution, candidate.id, candidate.state, bound);

  proto::AgreementVersionOpened opened;
  opened.set_version(body.version());
  opened.set_product(body.product());
  opened.set_currency(body.currency());
  *opened.mutable_period() = period;
  execution.change(key, kEffectVersionOpened, opened, candidate.state);

  proto::AgreementVersionRegistered registered;
  *registered.mutable_terms() = body.terms();
  for (const std::string& oid : candidate.signers) registered.add_signed_by(oid);
  proto::AgreementVersionState version;
  *version.mutable_terms() = body.terms();
  const SubjectKey public_key = agreement_key(candidate.id, body.version());
  const SubjectKey terms = options.confidential ? terms_key(candidate.id, body.version()) : public_key;
  execution.change(terms, kEffectVersionRegistered, registered, version);
  if (options.confidential)
    execution.change(public_key, kEffectTermsWithheld, proto::AgreementTermsWithheld(),
                     proto::AgreementVersionState());
  if (options.guarantee_period != proto::GUARANTEE_PERIOD_UNSPECIFIED) {
    proto::GuaranteePeriodState stated;
    stated.set_period(options.guarantee_period);
    execution.change(guarantee_period_key(terms), kEffectGuaranteePeriodSet, stated, stated);
  }
  adjust_open_items(execution, bound);
}

Result<void> check_may_end(Execution& execution, const ShortId& agreement, const std::string& field) {
  if (open_contracts(execution, agreement) > 0)
    return error(Code::E_IN_USE, "open contracts still use this agreement", field);
  if (live_listings(execution, agreement) > 0)
    return error(Code::E_IN_USE, "live listings still use this agreement", field);
  return {};
}

// Who listed the product, or one above it, has checked the cascade: while that listing lives, no version ends
// it or leads it elsewhere.
Result<void> check_use(Execution& execution, const Candidate& candidate) {
  if (candidate.terms.effective_to_s)
    return check_may_end(execution, candidate.id, "register.effective_to_s");
  const int versions = candidate.state.versions_size();
  if (versions == 0 || live_listings(execution, candidate.id) == 0) return {};
  const RevenueAgreement newest = terms_of_version(execution, candidate.id, versions);
  // By each list: income of a sale and income that is a royalty go their own ways.
  const auto leads_as_before = [&](bool royalty) {
    return royalty_products_of(with_list(newest, royalty)) ==
           royalty_products_of(with_list(candidate.terms, royalty));
  };
  if (leads_as_before(false) && leads_as_before(true)) return {};
  // The listing may belong to a stranger that pays a token royalty.
  if (is_imposed_by_regulator(execution, short_id(candidate.state.product()))) return {};
  return error(Code::E_IN_USE,
               "the products that receive royalties cannot change while live listings use this agreement",
               "register.terms");
}

Result<void> register_version(Execution& execution, const proto::AgreementRegister& body,
                              const RegisterOptions& options = {}) {
  const auto product = find_certified(execution, body.product(), "register.product");
  if (!product) return product.error();
  auto candidate = read_candidate(execution, body);
  if (!candidate) return candidate.error();
  if (auto good = check_payees(execution, *candidate); !good) return good;
  if (auto good = check_guarantees(execution, candidate->terms, body.currency()); !good) return good;
  if (auto signed_by = require_each(execution, candidate->signers, kCdo, "register.terms", Code::E_COSIGN);
      !signed_by)
    return signed_by;
  CIRCULA_TRY(require_guarantors(execution, candidate->terms));
  const std::uint32_t grade = product->grade();
  if (auto good = require_officers(execution, candidate->signers, grade, "register.terms"); !good)
    return good;
  if (auto held = require_operators(execution, body.product(), grade, kCdo, "register.product"); !held)
    return held;
  CIRCULA_TRY(require_later_holders(execution, *product, "register.product"));
  for (const std::string& creditor : candidate->creditors) {
    CIRCULA_TRY(require_creditors_regulators(execution, creditor, "register.terms"));
  }
  if (auto good =
          check_asked_royalties(execution, short_id(body.product()), candidate->terms, "register.terms");
      !good)
    return good;
  if (auto good = check_new_claims(execution, *candidate); !good) return good;
  if (auto good = check_use(execution, *candidate); !good) return good;
  if (auto good = check_cascades(execution, *candidate, body.currency()); !good) return good;
  write_version(execution, body, options, std::move(*candidate));
  return {};
}

// When the version ends: later than it begins, and earlier than it would have.
Result<std::int64_t> end_of(Execution& execution, const proto::AgreementEnd& body,
                            const proto::VersionPeriod& period) {
  const std::int64_t to_s = body.effective_to_s() == 0 ? execution.time_s() : body.effective_to_s();
  if (to_s < execution.time_s())
    return error(Code::E_RETROACTIVE,
                 UserMessage("the time must not be before the current ledger time, {}",
                             format_time(execution.time_s())),
                 "end.effective_to_s");
  if (to_s <= period.from_s() || to_s > (period.to_s() == 0 ? kTimeMax : period.to_s()))
    return error(Code::E_EFFECTIVE, "the end must be within the period of the latest version",
                 "end.effective_to_s");
  return to_s;
}

Result<void> end(Execution& execution, const proto::AgreementEnd& body) {
  auto state = execution.find_object<proto::AgreementState>(body.agreement(), "end.agreement");
  if (!state) return state.error();
  const ShortId id = short_id(body.agreement());
  const int newest = state->versions_size();
  const RevenueAgreement terms = terms_of_version(execution, id, newest);
  std::set<std::string> signers = parties_of(terms);
  signers.merge(fee_exchanges(execution, terms));
  if (auto signed_by = require_each(execution, signers, kCdo, "end.agreement", Code::E_COSIGN); !signed_by)
    return signed_by;
  const auto product = find_registered(execution, state->product(), "end.agreement");
  if (!product) return product.error();
  if (auto good = require_officers(execution, signers, product->grade(), "end.agreement"); !good) return good;
  CIRCULA_TRY(require_later_holders(execution, *product, "end.agreement"));
  for (const Guarantee& guarantee : terms.guarantees) {
    CIRCULA_TRY(require_creditors_regulators(execution, guarantee.party, "end.agreement"));
  }
  proto::VersionPeriod& period = *state->mutable_versions(newest - 1);
  if (period.to_s() != 0 && period.to_s() <= execution.time_s())
    return error(Code::E_STATE, "the agreement has already ended", "end.agreement");
  if (auto good = check_may_end(execution, id, "end.agreement"); !good) return good;
  const auto to_s = end_of(execution, body, period);
  if (!to_s) return to_s.error();
  if (newest > 1) execution.bind({agreement_key(id), std::to_string(newest)});
  period.set_to_s(*to_s);
  Bound bound;
  close_versions(execution, id, *state, bound);
  proto::AgreementEnded effect;
  effect.set_version(static_cast<std::uint32_t>(newest));
  effect.set_effective_to_s(period.to_s());
  execution.change(agreement_key(id), kEffectEnded, effect, *state);
  adjust_open_items(execution, bound);
  return {};
}

Result<void> apply_agreement(Execution& execution, const proto::Agreement& body) {
  switch (body.op_case()) {
    case proto::Agreement::kRegister:
      return register_version(execution, body.register_());
    case proto::Agreement::kEnd:
      return end(execution, body.end());
    case proto::Agreement::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

Result<void> check_guarantee_period(const proto::AgreementRegisterV2& body) {
  const std::string field = "register.guarantee_period";
  const bool has_period = body.guarantee_period() != proto::GUARANTEE_PERIOD_UNSPECIFIED;
  if (has_period && body.terms().guarantees().empty())
    return error(Code::E_REF, "guarantee_period requires at least one guarantee", field);
  if (!has_period && !body.terms().guarantees().empty())
    return error(Code::E_FORMAT, "guarantees require a guarantee_period: month, quarter or year", field);
  return {};
}

Result<void> apply_agreement_v2(Execution& execution, const proto::AgreementV2& record) {
  if (!record.has_register_()) return error(Code::E_FORMAT, "the record specifies no operation", "op");
  const proto::AgreementRegisterV2& body = record.register_();
  CIRCULA_TRY(check_guarantee_period(body));
  proto::AgreementRegister common;
  common.set_agreement(body.agreement());
  common.set_version(body.version());
  common.set_product(body.product());
  common.set_currency(body.currency());
  common.set_effective_from_s(body.effective_from_s());
  common.set_effective_to_s(body.effective_to_s());
  *common.mutable_terms() = body.terms();
  return register_version(execution, common, {body.confidential(), body.guarantee_period()});
}

// The sum of a new version's guarantees for one period.
SubjectStake guarantee_stake(Execution& execution, const SubjectKey& key) {
  const auto version = execution.must_read<proto::AgreementVersionState>(key);
  if (version.terms().guarantees().empty()) return {};
  SubjectStake item{
      .currency = execution.must_read<proto::AgreementState>(agreement_key(first_id_in(key))).currency()};
  for (const proto::Guarantee& guarantee : version.terms().guarantees())
    item.amount_minor += guarantee.amount_minor();
  return item;
}

constexpr RecordType kAgreementRecords[] = {
    record_type<proto::Agreement, apply_agreement>(26, 1, "AGREEMENT").with(kByAmount)};
constexpr EffectType kAgreementEffects[] = {
    effect_type<proto::AgreementVersionOpened>(kEffectVersionOpened, "version opened"),
    effect_type<proto::AgreementVersionRegistered>(kEffectVersionRegistered, "version registered"),
    effect_type<proto::AgreementEnded>(kEffectEnded, "ended"),
    effect_type<proto::AgreementVersionOver>(kEffectVersionOver, "version over"),
};
constexpr SubjectFields kAgreementSubjects[] = {
    subject_fields<proto::AgreementState>(SubjectKind::kAgreement, "agreement/", nothing_at_stake, 1),
    subject_fields<proto::AgreementVersionState>(SubjectKind::kAgreement, "agreement/", guarantee_stake, 2),
};
constexpr DueTime kVersionOver[] = {due_time<proto::AgreementState, next_over>()};
constexpr DueRule kAgreementDueRules[] = {{kDueVersionOver, "version over", free_parties, kVersionOver}};

constexpr RecordType kAgreementV2Records[] = {
    record_type<proto::AgreementV2, apply_agreement_v2>(26, 2, "AGREEMENT")};
constexpr EffectType kAgreementV2Effects[] = {
    effect_type<proto::AgreementTermsWithheld>(kEffectTermsWithheld, "confidential terms registered"),
    effect_type<proto::GuaranteePeriodState>(kEffectGuaranteePeriodSet, "guarantee period set"),
};
constexpr SubjectFields kAgreementV2Subjects[] = {
    subject_fields<proto::GuaranteePeriodState>(SubjectKind::kAgreement, "agreement/", nothing_at_stake, 3),
    subject_fields<proto::AgreementVersionState>(SubjectKind::kTerms, "terms/", guarantee_stake, 2),
    subject_fields<proto::GuaranteePeriodState>(SubjectKind::kTerms, "terms/", nothing_at_stake, 3),
};
constexpr Action kDraftedDisposals[] = {Action::kDispose};
constexpr Guard kAgreementV2Guards[] = {{kDraftedDisposals, outdated_draft_guard}};

}  // namespace

const Family kAgreementFamily = {"agreement", kAgreementRecords, kAgreementEffects, kAgreementSubjects,
                                 kAgreementDueRules};
const Family kAgreementV2Family = {
    "agreement v2", kAgreementV2Records, kAgreementV2Effects, kAgreementV2Subjects, {}, kAgreementV2Guards};

}  // namespace circula::ledger
