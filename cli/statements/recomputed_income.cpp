#include "cli/statements/recomputed_income.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/subject.h"
#include "ledger/proof/recompute.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

template <class Fields>
Result<Fields> fields_of(NodeClient& client, const std::string& target) {
  CIRCULA_TRY(auto answer, client.get("/v1/subjects/" + target));
  auto bytes = crypto::from_base64url(text_at(answer, "value"));
  if (!bytes) return error(Code::E_PROOF, UserMessage("the node returned no valid value for {}", target));
  CIRCULA_TRY(auto value, ledger::decode_state_value(*bytes));
  return ledger::parse_canonical<Fields>(crypto::as_bytes(value.fields));
}

// What the reader may see of an entry's effects.
Result<std::vector<ledger::SubjectEffect>> effects_of(NodeClient& client, const std::string& record) {
  CIRCULA_TRY(auto answer, client.get("/v1/records/" + record));
  std::vector<ledger::SubjectEffect> effects;
  for (const boost::json::value& item : array_at(answer, "effects")) {
    if (!item.is_object())
      return error(Code::E_PROOF, UserMessage("the effects of {} are malformed", record));
    const boost::json::object& row = object_in(item);
    if (flag_at(row, "withheld")) continue;
    auto bytes = crypto::from_base64url(text_at(row, "bytes"));
    if (!bytes) return error(Code::E_PROOF, UserMessage("an effect of {} is not valid base64url", record));
    effects.push_back({text_at(row, "subject"), std::move(*bytes)});
  }
  return effects;
}

Result<void> gather(NodeClient& client, const ledger::ShortId& agreement, std::uint32_t version,
                    ledger::GatheredAgreements& gathered) {
  const std::string id = "agreement/" + ledger::object_text(ledger::ObjectKind::kAgreement, agreement);
  CIRCULA_TRY(auto state, fields_of<proto::AgreementState>(client, id));
  gathered.states[agreement] = std::move(state);
  if (gathered.versions.contains({agreement, version})) return {};
  auto terms = fields_of<proto::AgreementVersionState>(client, id + "/" + std::to_string(version));
  if (terms && !terms->has_terms())
    terms = fields_of<proto::AgreementVersionState>(client, ledger::terms_key(agreement, version));
  if (!terms) return terms.error();
  gathered.versions[{agreement, version}] = terms->terms();
  return {};
}

template <class Fields>
Result<Fields> fields_of_effect(crypto::ByteView bytes) {
  CIRCULA_TRY(auto effect, ledger::decode_effect(bytes));
  return ledger::parse_canonical<Fields>(crypto::as_bytes(effect.fields));
}

Result<ledger::RecordedEvent> event_of(NodeClient& client, const std::string& record,
                                       ledger::GatheredAgreements& gathered) {
  CIRCULA_TRY(auto effects, effects_of(client, record));
  auto event = ledger::read_event(effects);
  if (!event) return event.error();
  for (const auto& [agreement, version] : ledger::versions_needed(*event)) {
    CIRCULA_TRY(gather(client, agreement, version, gathered));
  }
  return event;
}

// A sale, or one of its refunds: entry `index` of the log.
Result<void> check_event(NodeClient& client, const std::string& oid, std::uint64_t index,
                         const proto::IncomeBooked& booked, ledger::GatheredAgreements& gathered) {
  const std::string id = crypto::to_hex(crypto::as_bytes(booked.event()));
  CIRCULA_TRY(auto rows, client.get_all("/v1/history/event/" + id + "?limit=1000", "rows"));
  if (rows.empty()) return error(Code::E_PROOF, UserMessage("event {} has no sale", id));
  const boost::json::object& sale = object_in(rows.front());
  CIRCULA_TRY(auto event, event_of(client, text_at(sale, "record"), gathered));
  if (event.event.text() != booked.event())
    return error(Code::E_PROOF, UserMessage("the sale returned for event {} belongs to another event", id));
  if (number_at(sale, "index") == index) {
    CIRCULA_TRY(auto distribution, ledger::recompute(event, gathered));
    return ledger::check_income(distribution, oid, booked);
  }
  std::vector<std::int64_t> amounts_minor;
  for (std::size_t at = 1; at < rows.size(); ++at) {
    const boost::json::object& row = object_in(rows.at(at));
    auto bytes = crypto::from_base64url(text_at(row, "bytes"));
    if (!bytes) return error(Code::E_PROOF, UserMessage("a refund of event {} is not valid base64url", id));
    CIRCULA_TRY(auto refund, fields_of_effect<proto::EventRefunded>(*bytes));
    amounts_minor.push_back(refund.amount_minor());
    if (number_at(row, "index") == index)
      return ledger::check_refund(event, gathered, amounts_minor, oid, booked);
  }
  return error(Code::E_PROOF, UserMessage("the history of event {} does not contain entry {}", id, index));
}

Result<void> check_close(NodeClient& client, const std::string& oid, const proto::IncomeBooked& booked,
                         ledger::GatheredAgreements& gathered) {
  for (const proto::IncomeLine& line : booked.lines()) {
    const crypto::ByteView id = crypto::as_bytes(line.agreement());
    if (id.size() != ledger::ShortId::kSize)
      return error(Code::E_PROOF, "an income line has no agreement id");
    if (auto done = gather(client, ledger::ShortId::from(id), line.version(), gathered); !done) return done;
  }
  return ledger::check_top_ups(gathered, oid, booked);
}

}  // namespace

Result<std::size_t> recompute_income(NodeClient& client, const ProvenStatement& statement) {
  ledger::GatheredAgreements gathered;
  std::size_t lines = 0;
  for (const ledger::StatementRow& row : statement.proven.in_period()) {
    CIRCULA_TRY(auto booked, fields_of_effect<proto::IncomeBooked>(row.effect));
    const auto good = booked.cause() == proto::INCOME_CAUSE_PERIOD_CLOSE
                          ? check_close(client, statement.sheet.owner, booked, gathered)
                          : check_event(client, statement.sheet.owner, row.log_index, booked, gathered);
    if (!good) return good.error();
    lines += static_cast<std::size_t>(booked.lines_size());
  }
  return lines;
}

}  // namespace circula::cli
