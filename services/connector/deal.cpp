#include "services/connector/deal.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/names.h"
#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "client/proofs/proven_answer.h"
#include "client/proofs/proven_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/protection.pb.h"
#include "ledger/entitlements.h"
#include "ledger/members/identity.pb.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/trade/delivery.h"
#include "ledger/trade/lending.pb.h"
#include "node/messages/message_json.h"
#include "services/connector/address.h"

namespace circula::cli::connector {
namespace {

namespace proto = ledger::proto;

void take_terms(Deal& deal, const auto& terms) {
  const auto allows = [&](proto::DeliveryMode mode) { return std::ranges::count(terms.modes(), mode) != 0; };
  deal.end_s = terms.to_s();
  for (const auto mode : {proto::DELIVERY_MODE_REPORT, proto::DELIVERY_MODE_FILE}) {
    if (allows(mode)) deal.file_mode = mode;
  }
  deal.allows_api = allows(proto::DELIVERY_MODE_API);
}

Result<void> take_effect(Deal& deal, const ledger::HistoryRow& row) {
  CIRCULA_TRY(const auto effect, ledger::decode_effect(row.effect));
  const crypto::ByteView fields = crypto::as_bytes(effect.fields);
  if (effect.type == ledger::kEffectDeliveryStarted) {
    CIRCULA_TRY(const auto started, ledger::parse_canonical<proto::DeliveryStarted>(fields));
    deal.deliveries[started.n()].start = started.start();
    if (auto origin = origin_in_process(started.start().provider_process()))
      deal.delivering_connector = *origin;
  } else if (effect.type == ledger::kEffectDeliveryCompleted) {
    CIRCULA_TRY(const auto completed, ledger::parse_canonical<proto::DeliveryCompleted>(fields));
    deal.deliveries[completed.n()].complete = completed.complete();
    deal.deliveries[completed.n()].digests.insert(completed.complete().content().digest());
    deal.deliveries[completed.n()].is_acknowledged = false;
  } else if (effect.type == ledger::kEffectDeliveryAcknowledged) {
    CIRCULA_TRY(const auto acknowledged, ledger::parse_canonical<proto::DeliveryAcknowledged>(fields));
    deal.deliveries[acknowledged.n()].is_acknowledged = true;
  }
  return {};
}

Result<void> take_contract(const Prover& prove, const ledger::ObjectId& id, const ledger::BundleFacts& facts,
                           Deal& deal) {
  CIRCULA_TRY(deal.contract,
              ledger::parse_canonical<proto::ContractState>(crypto::as_bytes(facts.value->fields)));
  CIRCULA_TRY(const auto answer, prove(ledger::licence_key(id), ledger::AskState{}));
  CIRCULA_TRY(const auto licence, fields_in<proto::LicenceState>(answer));
  if (!licence)
    return error(Code::E_TERMS,
                 UserMessage("{} was made outside an exchange, so no connector delivers it", deal.id));
  deal.provider = deal.contract.seller();
  deal.recipient = deal.contract.buyer();
  deal.title = ledger::short_id(licence->product());
  deal.title_version = licence->product_version();
  take_terms(deal, licence->terms());
  for (const ledger::HistoryRow& row : facts.answer) {
    CIRCULA_TRY(take_effect(deal, row));
  }
  return {};
}

Result<void> take_grant(crypto::ByteView fields, Deal& deal) {
  CIRCULA_TRY(const auto grant, ledger::parse_canonical<proto::GrantState>(fields));
  deal.provider = grant.licensor();
  deal.recipient = grant.licensee();
  deal.title = ledger::short_id(grant.subject());
  take_terms(deal, grant.terms());
  return {};
}

Result<void> take_share(crypto::ByteView fields, Deal& deal) {
  CIRCULA_TRY(const auto share, ledger::parse_canonical<proto::ShareState>(fields));
  deal.provider = share.provider();
  deal.recipient = share.receiver();
  deal.title = ledger::short_id(share.catalogue());
  deal.is_running = share.provided_at_s() != 0;
  take_terms(deal, share.terms());
  return {};
}

}  // namespace

const proto::MilestoneState* Deal::milestone(std::uint32_t n) const {
  return n >= 1 && n <= static_cast<std::uint32_t>(contract.milestones_size())
             ? &contract.milestones(static_cast<int>(n) - 1)
             : nullptr;
}

const proto::DeliveryComplete* Deal::delivered_file(std::uint32_t n) const {
  const auto delivery = deliveries.find(n);
  const bool is_file = delivery != deliveries.end() && delivery->second.complete.has_content();
  return is_file && ledger::has_standing_delivery(*milestone(n)) ? &delivery->second.complete : nullptr;
}

proto::Delivery Deal::delivery_body(std::uint32_t n) const {
  proto::Delivery body;
  body.set_contract(std::string(ledger::parse_object_name(id)->id.text()));
  body.set_milestone(n);
  return body;
}

RecordInput delivery_record() {
  return {ledger::kRecordDelivery,
          1,
          {{"acknowledge", boost::json::object()}},
          {"system", "cdo", "finance", "officer"}};
}

Result<ledger::SubjectKey> deal_key(std::string_view id) {
  if (const auto name = ledger::parse_object_name(id)) {
    if (name->kind == ledger::ObjectKind::kContract) return ledger::contract_key(name->id);
    if (name->kind == ledger::ObjectKind::kGrant) return ledger::grant_key(name->id);
    if (name->kind == ledger::ObjectKind::kShare) return ledger::share_key(name->id);
  }
  return error(
      Code::E_USAGE,
      UserMessage("{} is not a contract (ct-…), a standalone licence (gr-…) or a sharing request (sh-…)",
                  id));
}

Prover prover_of(NodeClient& client) {
  return [&client](const ledger::SubjectKey& key,
                   const ledger::BundleQuestion& question) -> Result<ProvenAnswer> {
    CIRCULA_TRY(const auto policy, client.context().trust_policy());
    return proven_answer(client, key, question, policy);
  };
}

Result<Deal> prove_deal(NodeClient& client, const std::string& id) {
  return prove_deal(prover_of(client), id);
}

Result<Deal> prove_deal(const Prover& prove, const std::string& id) {
  CIRCULA_TRY(const auto key, deal_key(id));
  CIRCULA_TRY(const auto name, ledger::parse_object_name(id));
  const bool is_contract = name.kind == ledger::ObjectKind::kContract;
  CIRCULA_TRY(const auto answer,
              prove(key, is_contract ? ledger::BundleQuestion(ledger::AskHistory{}) : ledger::AskState{}));
  if (!answer.facts.value) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", id));
  Deal deal;
  deal.id = id;
  deal.version = answer.facts.value->count;
  deal.as_of = {{}, {}, answer.as_of_ms, answer.height, answer.log_size, {}};
  const crypto::ByteView fields = crypto::as_bytes(answer.facts.value->fields);
  CIRCULA_TRY(is_contract                               ? take_contract(prove, name.id, answer.facts, deal)
              : name.kind == ledger::ObjectKind::kGrant ? take_grant(fields, deal)
                                                        : take_share(fields, deal));
  return deal;
}

Result<std::string> prove_key_owner(NodeClient& client, const crypto::PublicKey& key) {
  CIRCULA_TRY(const auto state, proven_fields<proto::KeyState>(client, ledger::key_key(key)));
  return state && state->usage() != proto::KEY_USAGE_AUDIT ? state->oid() : std::string();
}

Result<bool> is_personal_title(NodeClient& client, const ledger::ObjectId& title, std::uint32_t version) {
  const ledger::SubjectKey key =
      version == 0 ? ledger::protection_key(title) : ledger::protection_key(title, version);
  if (client.context().policy_path()) {
    CIRCULA_TRY(const auto protection, proven_fields<proto::ProtectionState>(client, key));
    return protection && !protection->assets().empty();
  }
  const auto reported = read_subject<proto::ProtectionState>(client, key);
  if (!reported && reported.error().code != Code::E_NOT_FOUND) return reported.error();
  return reported && !reported->assets().empty();
}

Result<boost::json::object> ask_entitlements(NodeClient& client, std::span<const std::string> ids,
                                             std::span<const crypto::PublicKey> keys, Freshness freshness) {
  std::string subjects, key_list;
  for (const std::string& id : ids) {
    CIRCULA_TRY(const auto kind, subject_kind(id));
    subjects += fmt::format("{}{}/{}", subjects.empty() ? "" : ",", kind, id);
  }
  for (const crypto::PublicKey& key : keys)
    key_list += (key_list.empty() ? "" : ",") + crypto::to_hex(key.view());
  CIRCULA_TRY(auto answer, client.get("/v1/entitlements?of=" + subjects + "&keys=" + key_list, freshness));
  if (const api::Entitlements listed = answer;
      listed.entitlements().size() != ids.size() || listed.keys().size() != keys.size())
    return error(Code::E_UNAVAILABLE, "the node sent a malformed list");
  return answer;
}

Result<void> check_allowed(const boost::json::object& verdict) {
  const api::Permission permission = verdict;
  if (permission.allowed()) return {};
  const Code code = ledger::code_from_name(permission.code()).value_or(Code::E_OK);
  return error(code == Code::E_OK ? Code::E_UNAVAILABLE : code, node::detail_at(permission));
}

}  // namespace circula::cli::connector
