#include "tests/adversary/honest_work.h"

#include <fmt/format.h>

#include <algorithm>

#include "ledger/market/order.pb.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/funds.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

using google::protobuf::Message;

const std::map<std::string_view, std::string> kMovesOfActions{
    {"answer_order", "ORDER 1 accept"},
    {"sign_contract", "CONTRACT 1 sign"},
    {"hold", "HOLD 1 place"},
    {"deliver", "DELIVERY 1 start"},
    {"resume", "DELIVERY 1 start"},
    {"finish", "DELIVERY 1 complete"},
    {"deliver_again", "DELIVERY 1 complete"},
    {"end", "CONTRACT 1 terminate"},
    {"start_metering", "USAGE 1 count"},
    {"final_count", "USAGE 1 count"},
    {"confirm_count", "USAGE 1 count"},
    {"accept", "ACCEPTANCE 1 accept"},
    {"send_invoice", "SETTLE 1"},
    {"settle", "SETTLE 1"},
    {"settle_instead", "SETTLE 1"},
    {"report", "SETTLE 1"},
    {"reply_dispute", "DISPUTE 1 reply"},
    {"rule_dispute", "DISPUTE 1 rule"},
    {"rule_instead", "DISPUTE 1 rule"},
    {"confirm_account", "PAYOUT 2 confirm"},
    {"pay", "PAYOUT 1 paid"},
    {"take_over", "PAYOUT 3 take_over"},
    {"repay_debt", "PAYOUT 3 repay"},
    {"pay_residual", "PAYOUT 3 residual"},
    {"cut_cycle", "CLEARING 1 cut"},
    {"pay_clearing", "CLEARING 1 paid"},
    {"receive_clearing", "CLEARING 1 received"},
};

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

// A move draws its milestone and account at random. False if it has drawn another milestone.
bool aim(Message& body, World& world, const PendingTask& pending) {
  const auto& fields = *body.GetReflection();
  const auto account = account_in(pending.key);
  for (int at = 0; at < body.GetDescriptor()->field_count(); ++at) {
    const auto* field = body.GetDescriptor()->field(at);
    const std::string& name = field->name();
    if (name == "milestone" && fields.GetUInt32(body, field) != pending.task.milestone) return false;
    if (account && (name == "payee" || name == "oid")) fields.SetString(&body, field, account->owner);
    if (account && name == "exchange") fields.SetString(&body, field, account->exchange);
    if (name == "currency" && (account || pending.key.starts_with("position/")))
      fields.SetString(&body, field, pending.key.substr(pending.key.rfind('/') + 1));
    if (name == "final") fields.SetBool(&body, field, pending.task.action != "start_metering");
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
void deposit_for(World& world, const PendingTask& pending) {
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
  const auto bank = world.chain.read<proto::BankState>(bank_key(body.exchange(), body.currency()));
  if (bank) (void)world.submit({spec("", kFundsIn, body), {bank->bank()}}, unused);
}

}  // namespace

std::string PendingTask::name() const { return fmt::format("{} {} {}", task.action, key, task.milestone); }

std::vector<PendingTask> pending_tasks(World& world, std::string_view prefix) {
  const Ledger& ledger = world.chain.ledger();
  std::vector<SubjectKey> keys = world.inventory().subjects();
  std::erase_if(
      keys, [&](const SubjectKey& key) { return !key.starts_with(prefix) || !ledger.subject(key).value(); });
  const auto found =
      find_tasks(ledger.genesis(), ledger.reader(), world.chain.time_ms(), keys, world.chain.oid("regulator"))
          .value();
  std::vector<PendingTask> pending;
  for (std::size_t at = 0; at < keys.size(); ++at) {
    for (const auto* tasks : {&found[at].tasks, &found[at].reminders}) {
      for (const Task& task : *tasks) pending.push_back({keys[at], task});
    }
  }
  return pending;
}

std::optional<Attempt> attempt_at(World& world, const std::string& move, const PendingTask& pending,
                                  const std::string& actor) {
  const auto id = crypto::from_hex(pending.key.substr(pending.key.find('/') + 1));
  Turn turn{world, id ? std::string(crypto::as_text(*id)) : std::string()};
  move_named(move).prepare(turn);
  RecordSpec& record = turn.attempt.record;
  const std::unique_ptr<Message> body(google::protobuf::MessageFactory::generated_factory()
                                          ->GetPrototype(record_operations().at(move).type->body())
                                          ->New());
  body->ParseFromString(std::string(crypto::as_text(record.body)));
  if (!turn.attempt.honest || !aim(*body, world, pending)) return std::nullopt;
  record.body = serialise_canonical(*body);
  // An order's moves ask all the holders.
  if (!pending.key.starts_with("order/")) turn.attempt.signers = {actor};
  return turn.attempt;
}

Refusals work_on(World& world, const PendingTask& pending) {
  const auto moves = kMovesOfActions.find(pending.task.action);
  if (moves == kMovesOfActions.end()) return {{Code::E_TYPE, "no move"}};
  Refusals refusals;
  for (int count = 0; count < 200; ++count) {
    const bool declines = pending.task.action == "answer_order" && count >= 100;
    auto attempt = attempt_at(world, declines ? "ORDER 1 reject" : moves->second, pending,
                              world.draw.of(pending.task.actors));
    if (!attempt) continue;
    Focus unused;
    const Error outcome = world.submit(*attempt, unused);
    const Code code = outcome.code;
    if (code == Code::E_OK) return {};
    const bool needs_money = code == Code::E_FUNDS || pending.task.action == "repay_debt";
    if (refusals.emplace(code, outcome.detail.text()).second && needs_money) deposit_for(world, pending);
  }
  return refusals.empty() ? Refusals{{Code::E_STATE, "no attempt"}} : refusals;
}

}  // namespace circula::ledger::testing
