#include "node/api/access.h"

#include <algorithm>
#include <utility>

#include "crypto/encoding.h"
#include "ledger/assets/operated.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/clearing/clearing.pb.h"
#include "ledger/controls/mandate.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/format/membership.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/payout_recovery.pb.h"
#include "ledger/money/settlement_banks.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/state/registry.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/api/agent_access.h"
#include "node/api/fields.h"
#include "node/api/terms_access.h"

namespace circula::node::api {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using ledger::Audience;
using ledger::SubjectKey;
using ledger::SubjectKind;

std::string part(std::string_view key, std::size_t number) {
  for (; number > 0; --number) key.remove_prefix(std::min(key.find('/') + 1, key.size()));
  return std::string(key.substr(0, key.find('/')));
}

void add_named(const Message& message, Oids& found) {
  each_string(message, [&found](const FieldDescriptor& field, const std::string& value) {
    if (is_organisation(field, value)) found.insert(value);
  });
}

void add_income_of(const ledger::proto::IndexedEntry& entry, Oids& found) {
  for (const ledger::proto::IndexedEffect& effect : entry.effects()) {
    if (ledger::find_kind(effect.subject()) == SubjectKind::kIncome) found.insert(part(effect.subject(), 1));
  }
}

// The parties to a transfer sign its request, and the registrar signs the answer, but each of them needs both records.
// A request that merely ended with the record, and the first holders of a right, give no access.
void add_title_parties(const ledger::proto::IndexedEntry& entry, Oids& found) {
  for (const ledger::proto::IndexedEffect& indexed : entry.effects()) {
    const auto kind = ledger::find_kind(indexed.subject());
    if (kind != SubjectKind::kRight && kind != SubjectKind::kTitleRequest) continue;
    const auto effect = ledger::decode_effect(crypto::as_bytes(indexed.effect()));
    if (!effect || (kind == SubjectKind::kRight && effect->seq == 0)) continue;
    ledger::proto::TitleRequestState request;
    if (kind == SubjectKind::kTitleRequest && (!request.ParseFromString(effect->fields) ||
                                               request.status() == ledger::proto::TITLE_REQUEST_STATUS_ENDED))
      continue;
    if (const auto fields = effect_message(effect->type, effect->fields)) add_named(*fields, found);
  }
}

// Everybody who was given income by the entry that made the subject: a distribution is open to every payee
// of the same event.
void add_payees(const Backend& backend, const SubjectKey& key, Oids& found) {
  if (const auto entry = backend.index().first_entry(key); entry && *entry)
    add_income_of((*entry)->second, found);
}

// Whoever may answer an order is not named in it before it has done so: those who hold right O.
void add_sellers(const Backend& backend, const SubjectKey& key, Oids& found) {
  const auto order = read<ledger::proto::OrderState>(backend, key);
  if (!order || order->status() != ledger::proto::ORDER_STATUS_OPEN) return;
  const SubjectKey table = ledger::right_key(ledger::ShortId::from(crypto::as_bytes(order->product())), 'O');
  const auto holders = read<ledger::proto::RightState>(backend, table);
  if (!holders) return;
  for (const ledger::proto::Holder& holder : holders->holders()) found.insert(holder.oid());
}

// The sides of a contract and the exchange on which it was made. The arbitrator that it names is no party
// before there is a dispute.
void add_sides(const Backend& backend, const std::string& contract, Oids& found) {
  const auto state = read<ledger::proto::ContractState>(backend, "contract/" + contract);
  if (!state) return;
  for (const std::string* oid : {&state->seller(), &state->buyer(), &state->exchange()}) {
    if (!oid->empty()) found.insert(*oid);
  }
}

// Empty if the venue had no bank at that time.
std::string appointed_bank(const Backend& backend, const ledger::Venue& venue, std::int64_t time_s) {
  const auto newest = read<ledger::proto::BankState>(backend, ledger::bank_key(venue));
  if (!newest) return {};
  const auto appointed = read<ledger::proto::BankAppointments>(backend, ledger::config_key("banks"))
                             .value_or(ledger::proto::BankAppointments());
  return ledger::bank_at(appointed, venue, newest->bank(), time_s);
}

// The same, or the newest bank if that one has exited.
std::string bank_of(const Backend& backend, const ledger::Venue& venue, std::int64_t time_s) {
  const std::string bank = appointed_bank(backend, venue, time_s);
  const auto organisation = read<ledger::proto::OrgState>(backend, ledger::org_key(bank));
  const bool has_left = organisation && organisation->status() == ledger::proto::ORG_STATUS_EXITED;
  return has_left ? appointed_bank(backend, venue, INT64_MAX) : bank;
}

// An exchange and the bank that keeps its customers' money: both see every move of it.
void add_venue(const Backend& backend, const ledger::Venue& venue, std::int64_t time_s, Oids& found) {
  found.insert(venue.exchange);
  if (std::string bank = bank_of(backend, venue, time_s); !bank.empty()) found.insert(std::move(bank));
}

void add_payout_parties(const Backend& backend, const SubjectKey& key, Oids& found) {
  const auto payout = read<ledger::proto::PayoutState>(backend, ledger::payout_key(part(key, 1)));
  if (!payout) return;
  found.insert(payout->payee());
  if (std::string bank = bank_of_payout(backend, key, *payout); !bank.empty()) found.insert(std::move(bank));
  add_venue(backend, {payout->exchange(), payout->currency()}, payout->ordered_at_s(), found);
}

std::int64_t ledger_time_s(const Backend& backend) {
  return static_cast<std::int64_t>(backend.status().ledger_time_ms / 1000);
}

// .../<oid>@<exchange>/<currency>, where the owner is this part: the key tells, whether or not there is such
// an account.
void add_account_parties(const Backend& backend, const SubjectKey& key, std::size_t owner_at, Oids& found) {
  const std::string owner = part(key, owner_at);
  const std::size_t at = owner.find('@');
  if (at == std::string::npos) return;
  found.insert(owner.substr(0, at));
  add_venue(backend, {owner.substr(at + 1), part(key, owner_at + 1)}, ledger_time_s(backend), found);
}

void add_deposit_parties(const Backend& backend, const SubjectKey& key, Oids& found) {
  const auto deposit = read<ledger::proto::DepositState>(backend, key);
  if (deposit) add_venue(backend, {deposit->exchange(), deposit->currency()}, ledger_time_s(backend), found);
}

void add_dispute_parties(const Backend& backend, const SubjectKey& key, Oids& found) {
  if (const auto dispute = read<ledger::proto::DisputeState>(backend, key))
    found.insert({dispute->seller(), dispute->buyer(), dispute->exchange()});
}

// A dispute opens its contract, with the subjects that belong to it, to the contract's forum.
bool is_forum_for(const Backend& backend, const std::string& oid, const SubjectKey& key) {
  const Audience audience = ledger::row_of(ledger::kind_of(key)).audience;
  if (audience == Audience::kDisputeParties) {
    const auto dispute = read<ledger::proto::DisputeState>(backend, key);
    return dispute && dispute->forum() == oid;
  }
  if (audience != Audience::kSides) return false;
  const auto contract = read<ledger::proto::ContractState>(backend, ledger::contract_key(part(key, 1)));
  return contract && contract->forum() == oid &&
         read<ledger::proto::DisputedState>(backend, ledger::disputed_key(part(key, 1)));
}

void add_clearing_parties(const Backend& backend, const SubjectKey& key, Oids& found) {
  const std::int64_t now_s = ledger_time_s(backend);
  if (ledger::kind_of(key) == SubjectKind::kPosition)
    return add_venue(backend, {part(key, 1), part(key, 2)}, now_s, found);
  const auto cycle = read<ledger::proto::CycleState>(backend, key);
  if (!cycle) return;
  for (const std::string& exchange : organisations_named(*cycle))
    add_venue(backend, {exchange, cycle->currency()}, now_s, found);
}

void add_pledge_parties(const Backend& backend, const SubjectKey& key, Oids& found) {
  const auto pledge = read<ledger::proto::PledgeState>(backend, key);
  if (!pledge) return;
  const auto successors = read<ledger::proto::Successors>(backend, ledger::config_key("successors"))
                              .value_or(ledger::proto::Successors());
  found.insert({pledge->holder(), pledge->lender(),
                ledger::successor_of(successors, pledge->registrar(), ledger::proto::ORG_KIND_REGISTRAR)});
}

void add_named_in(const Backend& backend, const SubjectKey& key, Oids& found) {
  const auto subject = backend.subject(key);
  if (!subject || !*subject) return;
  const auto fields = subject_message(key, (*subject)->fields);
  if (fields) add_named(*fields, found);
}

// Those named in the terms of any version of an agreement: they reckon with its counters.
void add_agreement_parties(const Backend& backend, const std::string& agreement, Oids& found) {
  constexpr std::size_t kVersionsMax = 1000;  // far more than an agreement is ever revised
  for (const char* kind : {"agreement/", "terms/"}) {
    const auto versions = backend.index().subjects(kind + agreement + "/", {}, kVersionsMax);
    if (!versions) return;
    for (const SubjectKey& version : *versions) add_named_in(backend, version, found);
  }
}

// The organisations in the key can also prove that the filing is absent. A lawful basis passes with its title.
void add_filing_parties(const Backend& backend, const SubjectKey& key, Oids& found) {
  for (const std::size_t number : {1U, 3U, 4U}) {
    if (std::string oid = part(key, number); ledger::check_oid(oid)) found.insert(std::move(oid));
  }
  if (part(key, 2) != "basis") return;
  for (const char right : {'H', 'U', 'O'})
    add_named_in(backend, ledger::right_key(part(key, 1), right), found);
}

// The revenue event that paid a bill; empty for an unpaid bill and for other subjects.
SubjectKey event_of_bill(const Backend& backend, const SubjectKey& key) {
  if (ledger::kind_of(key) != SubjectKind::kBill) return {};
  const auto contract = read<ledger::proto::ContractState>(backend, ledger::contract_key(part(key, 1)));
  const auto n = crypto::u64_from_decimal(part(key, 2));
  if (!contract || !n || *n == 0 || std::cmp_greater(*n, contract->milestones_size())) return {};
  const std::string& event = contract->milestones(static_cast<int>(*n) - 1).event();
  return event.empty() ? SubjectKey() : ledger::event_key(ledger::short_id(event));
}

// The department and the operator can also prove that a year has no income or report.
void add_operation_parties(const Backend& backend, const SubjectKey& key, Oids& found) {
  const auto operation = read<ledger::proto::OperationState>(backend, ledger::operation_key(part(key, 1)));
  if (operation) found.insert({operation->department(), operation->operator_()});
}

bool runs_node(const ledger::proto::Configuration& configuration, const std::string& oid) {
  return std::any_of(configuration.members().begin(), configuration.members().end(),
                     [&](const ledger::proto::Member& member) { return member.oid() == oid; });
}

}  // namespace

std::optional<ledger::proto::KeyState> active_key(const Backend& backend, const crypto::PublicKey& key) {
  auto state = read<ledger::proto::KeyState>(backend, ledger::key_key(key));
  if (!state || !is_key_valid(*state, ledger_time_s(backend))) return std::nullopt;
  return state;
}

std::string bank_of_payout(const Backend& backend, const SubjectKey& key,
                           const ledger::proto::PayoutState& payout) {
  if (const auto assigned =
          read<ledger::proto::PayoutBankState>(backend, ledger::payout_bank_key(part(key, 1))))
    return assigned->bank();
  const auto voters = read<ledger::proto::Configuration>(backend, ledger::config_key("voters"));
  const bool awaits_handover = payout.status() == ledger::proto::PAYOUT_STATUS_ORDERED && voters &&
                               has_feature(ledger::rules_of(*voters), ledger::Feature::kPayoutHandover);
  const ledger::Venue venue{payout.exchange(), payout.currency()};
  return awaits_handover ? appointed_bank(backend, venue, payout.ordered_at_s())
                         : bank_of(backend, venue, payout.ordered_at_s());
}

std::string organisation_of(const Backend& backend, const crypto::PublicKey& key) {
  const auto state = read<ledger::proto::KeyState>(backend, ledger::key_key(key));
  return state ? state->oid() : std::string();
}

Visibility visibility_of(SubjectKind kind) {
  const Audience audience = ledger::row_of(kind).audience;
  if (audience == Audience::kEverybody) return Visibility::public_;
  return ledger::is_for_parties(audience) ? Visibility::party : Visibility::regulator;
}

Oids parties_of_record(const Backend& backend, const ledger::proto::Record& record,
                       const ledger::proto::IndexedEntry& entry) {
  Oids found;
  const auto add_key = [&](const std::string& key) {
    std::string oid = organisation_of(backend, crypto::PublicKey::from(crypto::as_bytes(key)));
    if (!oid.empty()) found.insert(std::move(oid));
  };
  add_key(record.author());
  for (const std::string& signer : record.signers()) add_key(signer);
  if (!record.on_behalf().empty()) found.insert(record.on_behalf());
  add_income_of(entry, found);
  add_title_parties(entry, found);
  // An exchange and its bank reconcile their account by the value dates and references in its records.
  for (const ledger::proto::IndexedEffect& effect : entry.effects()) {
    if (effect.subject().starts_with("account/bank/"))
      add_account_parties(backend, effect.subject(), 2, found);
  }
  return found;
}

Oids parties_of_subject(const Backend& backend, const SubjectKey& key) {
  Oids found;
  const ledger::SubjectKindRow& row = ledger::row_of(ledger::kind_of(key));
  if (row.kind == SubjectKind::kFiling) add_filing_parties(backend, key, found);
  if (row.kind == SubjectKind::kOperationYear ||
      (row.kind == SubjectKind::kFiling && part(key, 2) == "year_report"))
    add_operation_parties(backend, key, found);
  if (row.kind == SubjectKind::kOperationYear) return found;  // the cap's regulator is not a party
  switch (row.audience) {
    case Audience::kOwner:
      found.insert(part(key, 1 + row.forms.find('o')));
      break;
    case Audience::kSides:
      add_sides(backend, part(key, 1), found);
      break;
    case Audience::kAgreementParties:
      add_agreement_parties(backend, part(key, 1), found);
      break;
    case Audience::kOrderParties:
      add_sellers(backend, key, found);
      add_named_in(backend, key, found);
      break;
    case Audience::kEventParties:
      add_payees(backend, key, found);
      add_named_in(backend, key, found);
      break;
    case Audience::kAccountParties:
      add_account_parties(backend, key, 1 + row.forms.find('x'), found);
      break;
    case Audience::kClearingParties:
      add_clearing_parties(backend, key, found);
      break;
    case Audience::kDepositParties:
      add_deposit_parties(backend, key, found);
      break;
    case Audience::kDisputeParties:
      add_dispute_parties(backend, key, found);
      break;
    case Audience::kPledgeParties:
      add_pledge_parties(backend, key, found);
      break;
    case Audience::kPayoutParties:
      add_payout_parties(backend, key, found);
      break;
    case Audience::kEverybody:
    case Audience::kAuthorities:  // who is named in one that they read is a party to its record
    case Audience::kNamed:
      add_named_in(backend, key, found);
  }
  return found;
}

bool is_for_parties_only(const Backend& backend, const SubjectKey& key) {
  if (ledger::kind_of(key) == SubjectKind::kEvent) return terms_disclosed_by(backend, key).empty();
  return ledger::kind_of(key) == SubjectKind::kContract &&
         !read<ledger::proto::AgentState>(backend, ledger::agent_key(part(key, 1))) &&
         !read<ledger::proto::DisputedState>(backend, ledger::disputed_key(part(key, 1)));
}

Oids organisations_named(const Message& message) {
  Oids found;
  add_named(message, found);
  return found;
}

Caller Caller::of(const Backend& backend, const std::optional<crypto::PublicKey>& key) {
  Caller caller(backend);
  if (!key) return caller;
  auto state = active_key(backend, *key);
  if (!state) return caller;
  auto organisation = read<ledger::proto::OrgState>(backend, ledger::org_key(state->oid()));
  if (!organisation) return caller;
  caller.oid_ = state->oid();
  caller.key_state_ = std::move(*state);
  caller.organisation_ = std::move(*organisation);
  const auto is = [&caller](ledger::proto::OrgKind kind) {
    return ledger::has_kind(caller.organisation_, kind);
  };
  // A suspended organisation reads what is its own.
  if (caller.organisation_.status() != ledger::proto::ORG_STATUS_ACTIVE) return caller;
  const ledger::proto::OrgProfile& profile = caller.organisation_.profile();
  const bool whole_country = profile.region().empty() && profile.industry().empty();
  caller.is_regulator_ = is(ledger::proto::ORG_KIND_REGULATOR);
  caller.reads_everything_ = (caller.is_regulator_ && whole_country) || is(ledger::proto::ORG_KIND_AUDITOR);
  caller.is_exchange_ = is(ledger::proto::ORG_KIND_EXCHANGE);
  caller.is_registrar_ = is(ledger::proto::ORG_KIND_REGISTRAR);
  const auto configuration = read<ledger::proto::Configuration>(backend, ledger::config_key("voters"))
                                 .value_or(ledger::proto::Configuration());
  caller.codes_ = ledger::CodeBook(ledger::rules_of(configuration),
                                   read<ledger::proto::AddedCodes>(backend, ledger::config_key("codes"))
                                       .value_or(ledger::proto::AddedCodes()));
  caller.successors_ = read<ledger::proto::Successors>(backend, ledger::config_key("successors"))
                           .value_or(ledger::proto::Successors());
  caller.runs_node_ = node::api::runs_node(configuration, caller.oid_);
  return caller;
}

bool Caller::may_read(const Oids& parties) const {
  if (reads_everything_) return true;
  if (oid_.empty()) return false;
  if (parties.contains(oid_)) return true;
  if (!is_exchange_ && !is_regulator_) return false;
  return std::any_of(parties.begin(), parties.end(), [this, &parties](const std::string& party) {
    const auto organisation = read<ledger::proto::OrgState>(*backend_, ledger::org_key(party));
    if (!organisation) return false;
    const ledger::proto::OrgProfile& profile = organisation->profile();
    // Where a bank or a tax authority sits says nothing of the deals of those whom it serves.
    const bool serves_others =
        parties.size() > 1 && (ledger::has_kind(*organisation, ledger::proto::ORG_KIND_BANK) ||
                               ledger::has_kind(*organisation, ledger::proto::ORG_KIND_TAX_AUTHORITY));
    // A member of the caller's, or an exchange whose members and deals it has taken over.
    const auto is_now_the_callers = [this](const std::string& exchange) {
      return ledger::successor_of(successors_, exchange, ledger::proto::ORG_KIND_EXCHANGE) == oid_;
    };
    const bool collects_tax = serves_others && !ledger::has_kind(*organisation, ledger::proto::ORG_KIND_BANK);
    const bool is_callers_member = !collects_tax && is_now_the_callers(organisation->admitted_by());
    return (is_exchange_ && (is_callers_member || is_now_the_callers(party))) ||
           (is_regulator_ && !serves_others && supervises(profile.region(), profile.industry()));
  });
}

bool Caller::supervises(std::string_view region, std::string_view industry) const {
  return reads_everything_ || (is_regulator_ && ledger::supervises(codes_, organisation_, region, industry));
}

bool Caller::has_titles_of(const std::string& registrar) const {
  return registrar.empty() ||
         ledger::successor_of(successors_, registrar, ledger::proto::ORG_KIND_REGISTRAR) == oid_;
}

bool Caller::may_read_private(const SubjectKey& key) const {
  constexpr std::size_t kVerdictsMax = 10'000;
  if (const auto known = verdicts_.find(key); known != verdicts_.end()) return known->second;
  const bool is_reader = is_reader_of(key);
  if (verdicts_.size() == kVerdictsMax) verdicts_.clear();
  return verdicts_[key] = is_reader;
}

bool Caller::is_reader_of(const SubjectKey& key) const {
  if (ledger::kind_of(key) == SubjectKind::kTerms) return is_reader_of_terms(*backend_, *this, key);
  if (const SubjectKey event = event_of_bill(*backend_, key); !event.empty() && may_read_private(event))
    return true;
  return (may_read(parties_of_subject(*backend_, key)) || agents_in_deal(*backend_, key).contains(oid_) ||
          is_forum_for(*backend_, oid_, key)) &&
         std::ranges::all_of(terms_disclosed_by(*backend_, key),
                             [this](const SubjectKey& terms) { return may_read_private(terms); });
}

bool Caller::may_read_subject(const SubjectKey& key) const {
  // A registrar's successor must answer its requests.
  if (!oid_.empty() && ledger::kind_of(key) == SubjectKind::kTitleRequest) {
    const auto request = read<ledger::proto::TitleRequestState>(*backend_, key);
    if (request && !request->registrar().empty() && has_titles_of(request->registrar())) return true;
  }
  switch (visibility_of(ledger::kind_of(key))) {
    case Visibility::public_:
      return true;
    case Visibility::party:
      return reads_everything_ || (!oid_.empty() && may_read_private(key));
    case Visibility::regulator:
    case Visibility::operator_:
      return reads_everything_ || runs_node_;
  }
  return false;
}

ledger::Error Caller::not_party() {
  return ledger::error(ledger::Code::E_NOT_PARTY,
                       "there is no such object, or your organisation is not a party to it");
}

}  // namespace circula::node::api
