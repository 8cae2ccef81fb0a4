#include "tests/adversary/move.h"

#include <algorithm>
#include <memory>
#include <stdexcept>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/money/account.pb.h"

namespace circula::ledger::testing {

const Moves& all_moves() {
  static const Moves moves = [] {
    Moves all;
    for (const Moves& group :
         {member_moves(), governance_moves(), title_moves(), attestation_moves(), rights_moves(),
          pledge_moves(), share_moves(), security_moves(), recall_moves(), agreement_moves(), trade_moves(),
          operation_moves(), dispute_moves(), money_moves(), clearing_moves(), control_moves()})
      all.insert(all.end(), group.begin(), group.end());
    return all;
  }();
  return moves;
}

void Move::prepare(Turn& turn) const {
  using google::protobuf::Message;
  const RecordOperation& operation = record_operations().at(name);
  const std::unique_ptr<Message> body(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(operation.type->body())->New());
  std::vector<Message*> parts{body.get()};
  for (const auto* field : operation.path)
    parts.push_back(parts.back()->GetReflection()->MutableMessage(parts.back(), field));
  const auto part = std::ranges::find(parts, message, &Message::GetDescriptor);
  if (part == parts.end()) throw std::logic_error(name + " contains no " + message->name());
  fill(turn, **part);
  turn.attempt.record = spec("", operation.type->number, *body);
  turn.attempt.record.version = operation.type->version;
}

std::string Turn::signer(const std::string& oid) {
  attempt.signers.push_back(oid);
  return oid;
}

void Turn::holders_sign(const std::string& title, char right) {
  for (const std::string& holder : holders(title, right)) signer(holder);
}

bool Turn::cheats() {
  const bool tries = world.colludes(attempt.signers.at(0)) && one_in(2);
  honest_if(!tries);
  return tries;
}

std::int64_t Turn::amount() {
  if (world.dimensions.limits && one_in(4)) return one_of({kAmountMax, kAmountMax - 1, kAmountMax / 2 + 1});
  return one_of({1, 999, 100'000, 1'000'000, 1'000'000});
}

std::string Turn::among(const Ids& oids) {
  if (oids.empty()) return trader();
  const std::string& first = world.draw.of(oids);
  return world.colludes(first) ? first : world.draw.of(oids);
}

std::string Turn::trader() {
  const TestChain& chain = world.chain;
  return among({chain.oid("provider"), chain.oid("vendor-b"), chain.oid("merchant"), chain.oid("buyer")});
}

std::string Turn::anybody() {
  if (one_in(3)) return among(world.coalition());
  if (one_in(2)) return trader();
  return named({"exchange", "exchange-2", "bank", "bank-2", "regulator", "registrar-2", "broker", "tax"});
}

std::string Turn::newcomer() {
  Ids admitted = world.objects("org");
  std::erase_if(admitted,
                [&](const auto& oid) { return read<proto::OrgState>(org_key(oid)).admitted_by().empty(); });
  return among(admitted);
}

proto::LicenceTerms Turn::licence_terms() {
  proto::LicenceTerms terms;
  terms.add_acts(one_in(5) ? proto::LICENCE_ACT_QUERY : proto::LICENCE_ACT_DERIVE);
  terms.add_purposes("research");
  if (one_in(8)) terms.add_territory(one_of({"35", "44"}));
  terms.set_from_s(in_days(one_in(10) ? 5 : 0));
  terms.set_to_s(in_days(one_of({30, 150, 300})));
  terms.set_exclusivity(proto::EXCLUSIVITY_NONE);
  terms.add_modes(proto::DELIVERY_MODE_FILE);
  return terms;
}

proto::ProductState Turn::registration(const std::string& title) {
  auto state = read<proto::ProductState>("product", title);
  if (state.versions() != 0) return state;
  const auto asset = read<proto::AssetState>("asset", title);
  state.set_maker(asset.applicant());
  state.set_registrar(asset.registrar());
  state.set_notice_ends_s(asset.notice_ends_s());
  state.set_valid_to_s(asset.valid_to_s());
  return state;
}

bool Turn::is_contested(const std::string& title) {
  const auto state = read<proto::TitleState>("title", title);
  return !state.reg_orders().empty() || !state.objections().empty();
}

Ids Turn::holders(const std::string& title, char right) {
  const auto table = read<proto::RightState>("right", title, {'/', right});
  Ids oids;
  for (const proto::Holder& holder : table.holders()) oids.push_back(holder.oid());
  return oids;
}

std::string Turn::agreement_of(const std::string& title) {
  for (const std::string& agreement : world.objects("agreement")) {
    if (read<proto::AgreementState>("agreement", agreement).product() == title) return agreement;
  }
  return {};
}

std::string Turn::bank_of(const std::string& exchange) {
  return read<proto::BankState>(bank_key(exchange, currency())).bank();
}

}  // namespace circula::ledger::testing
