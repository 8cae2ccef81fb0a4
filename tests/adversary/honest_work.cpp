#include "tests/adversary/honest_work.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "ledger/assets/operated.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/funds.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/attest_records.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

using google::protobuf::Message;

// A later move is tried only after the earlier ones have failed.
const std::map<std::string_view, std::vector<std::string>> kMovesOfActions{
    {"answer_order", {"ORDER 1 accept", "ORDER 1 reject"}},
    {"sign_contract", {"CONTRACT 1 sign"}},
    {"hold", {"HOLD 1 place"}},
    {"deliver", {"DELIVERY 1 start"}},
    {"resume", {"DELIVERY 1 start"}},
    {"finish", {"DELIVERY 1 complete"}},
    {"deliver_again", {"DELIVERY 1 complete"}},
    {"end", {"CONTRACT 1 terminate"}},
    {"start_metering", {"USAGE 1 count"}},
    {"final_count", {"USAGE 1 count"}},
    {"confirm_count", {"USAGE 1 count"}},
    {"accept", {"ACCEPTANCE 1 accept"}},
    {"send_invoice", {"SETTLE 1"}},
    {"settle", {"SETTLE 1"}},
    {"settle_instead", {"SETTLE 1"}},
    {"report", {"SETTLE 1"}},
    {"reply_dispute", {"DISPUTE 1 reply"}},
    {"rule_dispute", {"DISPUTE 1 rule"}},
    {"rule_instead", {"DISPUTE 1 rule"}},
    {"confirm_account", {"PAYOUT 2 confirm"}},
    {"pay", {"PAYOUT 1 paid"}},
    {"take_over", {"PAYOUT 3 take_over"}},
    {"repay_debt", {"PAYOUT 3 repay"}},
    {"pay_residual", {"PAYOUT 3 residual"}},
    {"cut_cycle", {"CLEARING 1 cut"}},
    {"pay_clearing", {"CLEARING 1 paid"}},
    {"receive_clearing", {"CLEARING 1 received"}},
    {"renew_offer", {"LISTING 3 offer", "LISTING 3 withdraw"}},
    {"replace_offer", {"LISTING 3 withdraw"}},
    {"resume_listing", {"LISTING 1 resume", "LISTING 1 delist"}},
    {"lower_price", {"LISTING 1 price", "LISTING 1 delist"}},
    {"renew_agreement", {"AGREEMENT 2 register"}},
    {"close_period", {"PERIOD_CLOSE 1"}},
    {"revoke_mandate", {"DELEGATE 1 revoke"}},
    {"accept_application", {"CERTIFY 2 accept"}},
    {"examine", {"CERTIFY 2 notice", "CERTIFY 1 refuse"}},
    {"issue", {"CERTIFY 2 issue"}},
    {"answer_request", {"CERTIFY 2 answer"}},
    {"decide_objection", {"OBJECTION 1 resolve"}},
    {"decide_instead", {"OBJECTION 1 resolve"}},
    {"reply_objection", {"OBJECTION 1 reply"}},
    {"renew_title", {"ASSET_UPDATE 1 renew"}},
    {"review_pledge", {"PLEDGE 1 release"}},
    {"enforce_pledge", {"PLEDGE 1 enforce"}},
    {"release_pledge", {"PLEDGE 1 release"}},
    {"attest_basis", {"ATTEST 1 basis"}},
    {"attest_deidentification", {"ATTEST 1 deidentification"}},
    {"attest_risk", {"ATTEST 1 risk"}},
    {"attest_export", {"ATTEST 1 export"}},
    {"erase_after_licence", {"ATTEST 1 erasure"}},
    {"erase_after_recall", {"ATTEST 1 erasure"}},
    {"erase_after_withdrawal", {"ATTEST 1 erasure"}},
    {"erase_after_share", {"ATTEST 1 erasure"}},
    {"assess_risk", {"ATTEST 1 yearly_risk"}},
    {"add_resource", {"OPERATION 1 add"}},
    {"set_price_cap", {"OPERATION 1 price_cap"}},
    {"adjust_price_caps", {"OPERATION 1 price_cap"}},
    {"report_operation", {"ATTEST 1 year_report"}},
    {"review_entry", {"SHARE 1 publish", "SHARE 1 return"}},
    {"revise_entry", {"SHARE 1 change"}},
    {"answer_share", {"SHARE 1 grant", "SHARE 1 refuse"}},
    {"complete_share", {"SHARE 1 complete"}},
    {"provide_share", {"SHARE 1 provided"}},
    {"correct_share", {"SHARE 1 corrected"}},
    {"report_use", {"ATTEST 1 use"}},
    {"sign_draft", {"APPROVAL 1 decline"}},
    {"review_policy", {"POLICY 1 cancel"}},
    {"agree", {"GOVERN 1 vote", "GOVERN 2 vote"}},
    {"enact", {"GOVERN 1 enact", "GOVERN 2 enact"}},
};

// Their records differ only in the milestone, and a hold in its amount.
const std::set<std::string_view> kUniformSteps{"hold",   "deliver",       "resume",
                                               "finish", "deliver_again", "accept"};

struct Account {
  std::string owner, exchange, currency;
};

// Of a key that ends in <owner>@<exchange>/<currency>.
std::optional<Account> account_in(const SubjectKey& key) {
  const std::size_t at = key.find('@'), first = key.rfind('/', at) + 1, last = key.rfind('/');
  if (at == std::string::npos) return std::nullopt;
  return Account{key.substr(first, at - first), key.substr(at + 1, last - at - 1), key.substr(last + 1)};
}

void cover_order(proto::LicenceTerms& licence, World& world, const SubjectKey& key) {
  const auto order = world.chain.read<proto::OrderState>(key).value();
  licence.clear_territory();
  if (!order.purpose().empty()) licence.set_purposes(0, order.purpose());
}

// The first part of the key after its kind. Empty if that is not an id.
std::string id_in(const SubjectKey& key) {
  const std::string rest = key.substr(key.find('/') + 1);
  const auto id = crypto::from_hex(rest.substr(0, rest.find('/')));
  return id ? std::string(crypto::as_text(*id)) : std::string();
}

std::string id_of(const std::string& text) { return std::string(parse_object_name(text).value().id.text()); }

std::string target_of(World& world, const PendingTask& pending) {
  if (pending.task.action.starts_with("attest_")) return id_of(pending.task.scope.at("subject"));
  if (pending.task.action == "set_price_cap")
    return world.chain.read<proto::OperatedState>(pending.key)->operation_id();
  if (pending.task.action == "renew_agreement")
    return world.chain.read<proto::AgreementState>(pending.key)->product();
  return id_in(pending.key);
}

// From what the task reports, as its form would.
proto::AttestationScope scope_of(const PendingTask& pending) {
  proto::AttestationScope scope;
  const Task& task = pending.task;
  for (const auto& [name, value] : task.scope) {
    if (name == "subject") scope.set_subject(id_of(value));
    if (name == "version") scope.set_version(static_cast<std::uint32_t>(std::stoul(value)));
    if (name == "client") scope.set_client(value);
    if (name == "recipient") scope.set_recipient(value);
    if (name != "occasion" || value.empty()) continue;
    if (value.starts_with("ro-")) {
      scope.set_reg_order(id_of(value));
    } else if (value.starts_with("as-")) {
      scope.set_asset(id_of(value));
    } else {
      scope.set_year(static_cast<std::uint32_t>(std::stoul(value)));
    }
  }
  if (task.action == "assess_risk") {
    scope.set_organisation(task.actors.front());
  } else if (scope.subject().empty()) {
    const SubjectKind kind = kind_of(pending.key);
    *(kind == SubjectKind::kShare       ? scope.mutable_share()
      : kind == SubjectKind::kGrant     ? scope.mutable_grant()
      : kind == SubjectKind::kOperation ? scope.mutable_operation_id()
                                        : scope.mutable_licence()) = id_in(pending.key);
  }
  return scope;
}

// A move draws its milestone and account at random. False if it has drawn another milestone.
bool aim(Message& body, World& world, const PendingTask& pending) {
  const auto& fields = *body.GetReflection();
  const auto account = account_in(pending.key);
  for (int at = 0; at < body.GetDescriptor()->field_count(); ++at) {
    const auto* field = body.GetDescriptor()->field(at);
    const std::string& name = field->name();
    if (name == "milestone" && kUniformSteps.contains(pending.task.action))
      fields.SetUInt32(&body, field, pending.task.milestone);
    if (pending.task.action == "hold" && name == "amount_minor")
      fields.SetInt64(&body, field,
                      world.chain.read<proto::ContractState>(pending.key)
                          ->milestones(static_cast<int>(pending.task.milestone) - 1)
                          .amount_minor());
    if (name == "milestone" && fields.GetUInt32(body, field) != pending.task.milestone) return false;
    if (account && (name == "payee" || name == "oid")) fields.SetString(&body, field, account->owner);
    if (account && name == "exchange") fields.SetString(&body, field, account->exchange);
    if (name == "currency" && (account || pending.key.starts_with("position/")))
      fields.SetString(&body, field, pending.key.substr(pending.key.rfind('/') + 1));
    if (name == "final") fields.SetBool(&body, field, pending.task.action != "start_metering");
    if (name == "refused") fields.SetBool(&body, field, false);
    if (name == "beside_because" && world.draw.one_in(2))
      fields.SetString(&body, field, "collected independently");
    if (name == "currency" && pending.key.starts_with("operat"))
      fields.SetString(
          &body, field,
          world.chain.read<proto::OperationState>(operation_key(short_id(target_of(world, pending))))
              ->currency());
    if (name == "scope") fields.MutableMessage(&body, field)->CopyFrom(scope_of(pending));
    if (name == "product" && pending.task.action == "set_price_cap")
      fields.SetString(&body, field, id_in(pending.key));
    if (pending.task.action == "close_period" && (name == "from_s" || name == "to_s"))
      fields.SetInt64(&body, field,
                      parse_time(pending.task.scope.at(name == "to_s" ? "to" : "from")).value());
    if (name == "licence")
      cover_order(dynamic_cast<proto::LicenceTerms&>(*fields.MutableMessage(&body, field)), world,
                  pending.key);
    if (account && name == "guarantee_fund") fields.SetBool(&body, field, false);
    if (account && name == "account")
      fields.MutableMessage(&body, field)->CopyFrom(data_digest(account->owner, true));
    if (account && name == "amount_minor")
      fields.SetInt64(
          &body, field,
          std::min(world.chain.read<proto::AccountState>(pending.key)->balance_minor(), kAmountMax));
    if (field->containing_oneof() != nullptr && field->message_type() != nullptr &&
        fields.HasField(body, field) && !aim(*fields.MutableMessage(&body, field), world, pending))
      return false;
  }
  return true;
}

const Move& move_named(const std::string& name) { return *std::ranges::find(all_moves(), name, &Move::name); }

// The actor transfers money to the exchange, and the bank credits it.
Error deposit_for(World& world, const PendingTask& pending) {
  const auto account = account_in(pending.key);
  const auto contract = world.chain.read<proto::ContractState>(account ? "contract/" : pending.key);
  proto::FundsIn body;
  body.set_oid(pending.task.actors.front());
  body.set_exchange(account ? account->exchange : contract->exchange());
  body.set_currency(account ? account->currency : contract->currency());
  body.set_amount_minor(std::min(
      account ? world.chain.read<proto::AccountState>(pending.key)->balance_minor() : contract->total_minor(),
      kAmountMax));
  *body.mutable_bank_reference() = data_digest(std::to_string(world.serial()));
  body.set_value_date_s(static_cast<std::int64_t>(world.chain.time_ms() / 1000));
  Focus unused;
  const auto credit = [&](const char* bank) {
    return world.submit({spec("", kFundsIn, body), {world.chain.oid(bank)}}, unused);
  };
  Error first = credit("bank");
  if (first.code == Code::E_OK) return first;
  const Error second = credit("bank-2");
  return second.code == Code::E_BANK ? first : second;
}

// An operation takes only certified data of its department.
void register_resource(World& world, const PendingTask& pending) {
  auto attempt = attempt_at(world, "ASSET_REGISTER 1", pending, pending.task.actors.front());
  Focus unused;
  if (attempt) (void)world.submit(*attempt, unused);
}

void accredit_assessor(World& world) {
  Focus unused;
  (void)world.submit(
      {spec("", kRecordAttest, credential_body(world.chain.oid("broker"))), {world.chain.oid("regulator")}},
      unused);
}

void add_pending(std::vector<PendingTask>& pending, const SubjectKey& key, const SubjectTasks& found) {
  for (const auto* tasks : {&found.tasks, &found.reminders}) {
    for (const Task& task : *tasks) pending.push_back({key, task});
  }
  for (const Duty& duty : found.duties) {
    if (duty.done_s != 0) continue;
    pending.push_back({key,
                       {.action = duty.action,
                        .actors = {duty.owed_by},
                        .permitted = duty.permitted,
                        .scope = {{"occasion", duty.occasion}}}});
  }
}

}  // namespace

std::string PendingTask::name() const {
  return fmt::format("{} {} {} {} {}", task.action, key, task.milestone, fmt::join(task.actors, ","),
                     fmt::join(task.scope | std::views::values, ","));
}

std::vector<PendingTask> pending_tasks(World& world, std::string_view prefix) {
  const Ledger& ledger = world.chain.ledger();
  std::vector<SubjectKey> keys = world.inventory().subjects();
  std::erase_if(
      keys, [&](const SubjectKey& key) { return !key.starts_with(prefix) || !ledger.subject(key).value(); });
  std::vector<PendingTask> pending;
  for (const SubjectKey& key : keys) {
    // These kinds have tasks that name only the candidate.
    const SubjectKind kind = kind_of(key);
    std::vector<const char*> candidates{"regulator"};
    if (kind == SubjectKind::kAsset || kind == SubjectKind::kProduct) candidates = {"registrar"};
    if (kind == SubjectKind::kAgreement) candidates = {"provider", "vendor-b", "merchant", "buyer"};
    for (const char* name : candidates)
      add_pending(pending, key,
                  find_tasks(ledger.genesis(), ledger.reader(), world.chain.time_ms(), {&key, 1},
                             world.chain.oid(name))
                      .value()
                      .front());
  }
  return pending;
}

std::optional<Attempt> attempt_at(World& world, const std::string& move, const PendingTask& pending,
                                  const std::string& actor) {
  Turn turn{world, target_of(world, pending)};
  move_named(move).prepare(turn);
  RecordSpec& record = turn.attempt.record;
  const std::unique_ptr<Message> body(google::protobuf::MessageFactory::generated_factory()
                                          ->GetPrototype(record_operations().at(move).type->body())
                                          ->New());
  body->ParseFromString(std::string(crypto::as_text(record.body)));
  // The former coalition's proposals get votes too.
  if (move.starts_with("GOVERN")) turn.attempt.honest = true;
  if (!turn.attempt.honest || !aim(*body, world, pending)) return std::nullopt;
  record.body = serialise_canonical(*body);
  // These moves ask all the holders, or an assessor.
  const std::string type = move.substr(0, move.find(' '));
  const bool has_own_signers = pending.key.starts_with("order/") || type == "LISTING" ||
                               type == "AGREEMENT" || type == "ASSET_UPDATE" || move == "OPERATION 1 add" ||
                               move == "ATTEST 1 basis" || move == "ATTEST 1 deidentification";
  if (!has_own_signers) turn.attempt.signers = {actor};
  return turn.attempt;
}

Refusals work_on(World& world, const PendingTask& pending) {
  const auto moves = kMovesOfActions.find(pending.task.action);
  if (moves == kMovesOfActions.end()) return {{Code::E_TYPE, "no move"}};
  if (pending.task.action == "attest_deidentification") accredit_assessor(world);
  Refusals refusals;
  constexpr std::size_t kTries = 200;
  const std::uint64_t before_ms = world.chain.time_ms();
  for (std::size_t count = 0; count < kTries && world.chain.time_ms() == before_ms; ++count) {
    auto attempt = attempt_at(world, moves->second[count * moves->second.size() / kTries], pending,
                              world.draw.of(pending.task.actors));
    if (!attempt) continue;
    Focus unused;
    const Error outcome = world.submit(*attempt, unused);
    const Code code = outcome.code;
    if (code == Code::E_OK) return {};
    const bool needs_money = code == Code::E_FUNDS || pending.task.action == "repay_debt";
    if (!refusals.emplace(code, outcome.detail.text()).second || !needs_money) continue;
    if (const Error deposit = deposit_for(world, pending); deposit.code != Code::E_OK)
      refusals.emplace(deposit.code, "deposit: " + deposit.detail.text());
  }
  if (pending.task.action == "add_resource") register_resource(world, pending);
  return refusals.empty() ? Refusals{{Code::E_STATE, "no attempt"}} : refusals;
}

}  // namespace circula::ledger::testing
