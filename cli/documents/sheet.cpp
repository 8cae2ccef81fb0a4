#include "cli/documents/sheet.h"

#include "cli/display/known_names.h"
#include "cli/display/subject_words.h"
#include "cli/documents/field_rows.h"
#include "cli/proofs/dated_proof.h"
#include "cli/proofs/proven_content.h"
#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "ledger/families.h"
#include "ledger/message_view.h"

namespace circula::cli {
namespace {

namespace json = boost::json;
using ledger::SubjectKind;

// What a subject is, and which: "certificate", and its number.
json::object about(const ledger::SubjectKey& subject, const Beside& beside) {
  const auto slash = subject.find('/');
  json::object values{{"kind", word(beside.language, "subjects", subject.substr(0, slash))}};
  std::string id = object_in(subject);
  if (id.empty()) id = subject.substr(slash + 1);
  values["subject"] = named(id, beside.details.names);
  return values;
}

// "asset certified", as the effect's message is called.
std::string effect_name(const ledger::Effect& effect, Language language) {
  const ledger::EffectType* row = ledger::rule_book().find_effect_type(effect.type);
  if (row == nullptr) return std::to_string(effect.type);
  const std::string name(row->fields()->name());
  std::string in_words;
  for (const char c : name) {
    const bool is_capital = c >= 'A' && c <= 'Z';
    if (is_capital && !in_words.empty()) in_words += ' ';
    in_words += is_capital ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return word_or(language, "events", name, std::move(in_words));
}

json::object effect_values(crypto::ByteView effect, const std::string& currency, const Beside& beside) {
  const json::object view = ledger::effect_view(effect);
  const auto decoded = ledger::decode_effect(effect);
  return json::object{
      {"event", decoded ? effect_name(*decoded, beside.language) : ""},
      {"rows", field_rows(object_at(view, "fields"), currency_named(view, currency), beside)}};
}

// Whoever signed, or the key where nobody proves whose it is.
json::array signer_list(const ledger::proto::Record& record, const KnownNames& names) {
  std::vector<std::string> keys{record.author()};
  keys.insert(keys.end(), record.signers().begin(), record.signers().end());
  json::array list;
  for (const std::string& key : keys) {
    const std::string owner = names.owner_of(ledger::PublicKey::from(crypto::as_bytes(key)));
    json::object signer =
        owner.empty() ? json::object{{"id", crypto::to_hex(crypto::as_bytes(key))}} : named(owner, names);
    signer["more"] = list.size() + 1 < keys.size();
    list.push_back(std::move(signer));
  }
  return list;
}

}  // namespace

bool is_statement(const ledger::Bundle& bundle) {
  const SubjectKind kind = ledger::kind_of(bundle.subject);
  return (kind == SubjectKind::kIncome || kind == SubjectKind::kAccount) &&
         (std::holds_alternative<ledger::AskPeriod>(bundle.question) ||
          std::holds_alternative<ledger::AskHistory>(bundle.question));
}

std::vector<ledger::StatementRow> statement_rows(const ledger::BundleFacts& facts) {
  std::vector<ledger::StatementRow> rows;
  if (facts.before) rows.push_back({facts.before->seq, facts.before->log_index, 0, facts.before->effect});
  for (const ledger::HistoryRow& row : facts.answer)
    rows.push_back({row.seq, row.log_index, kInPeriod, row.effect});
  return rows;
}

json::object subject_values(const ledger::BundleVerdict& verdict, const Beside& beside) {
  const ledger::Bundle& bundle = *verdict.bundle;
  const std::string currency = currency_in(bundle.subject);
  json::object values = about(bundle.subject, beside);
  values["shows"] = bundle.shows().text();
  values["absent"] = !bundle.value;
  json::array rows, events;
  if (bundle.value && std::holds_alternative<ledger::AskState>(bundle.question)) {
    const json::object view =
        ledger::state_view(bundle.subject, crypto::as_bytes(verdict.facts->value->fields));
    rows = field_rows(view, currency_named(view, currency), beside);
  }
  for (const ledger::HistoryRow& row : verdict.facts->answer) {
    json::object event = effect_values(row.effect, currency, beside);
    event["entry"] = std::to_string(row.log_index);
    if (const auto time = beside.details.times_ms.find(row.log_index); time != beside.details.times_ms.end())
      event["date"] = day_text(time->second);
    events.push_back(std::move(event));
  }
  values["has_rows"] = !rows.empty();
  values["rows"] = std::move(rows);
  values["has_events"] = !events.empty();
  values["events"] = std::move(events);
  return values;
}

Result<Sheet> sheet_for(const ledger::BundleVerdict& verdict, const Beside& beside) {
  const ledger::Bundle& bundle = *verdict.bundle;
  const auto as = [&](std::string_view kind, Result<json::object> values) -> Result<Sheet> {
    if (!values) return values.error();
    if (beside.version > 1) (*values)["open"] = cutoff_of(bundle).unreached;
    return Sheet{kind, std::move(*values)};
  };
  const bool is_state = std::holds_alternative<ledger::AskState>(bundle.question);
  switch (ledger::kind_of(bundle.subject)) {
    case SubjectKind::kIncome:
      if (is_statement(bundle)) return as("income", income_values(verdict, beside));
      break;
    case SubjectKind::kAccount:
      if (is_statement(bundle)) return as("account", account_values(verdict, beside));
      break;
    case SubjectKind::kRight:
      if (bundle.value && (is_state || std::holds_alternative<ledger::AskHistory>(bundle.question)))
        return as("right", right_values(verdict, beside));
      if (bundle.value && beside.version > 1) return as("extract", right_values(verdict, beside));
      break;
    case SubjectKind::kPledged:
      if (beside.version > 1) return as("pledges", pledges_values(verdict, beside));
      break;
    case SubjectKind::kCertificate:
      if (bundle.value && is_state) return as("certificate", certificate_values(verdict, beside));
      break;
    default:
      break;
  }
  return Sheet{"subject", subject_values(verdict, beside)};
}

Sheet record_sheet(const ledger::ReceiptVerdict& verdict, const Beside& beside) {
  const ledger::Receipt& receipt = *verdict.receipt;
  const ledger::proto::Record& record = *verdict.record;
  const json::object body =
      ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
  std::string currency = currency_named(body);
  for (const ledger::Receipt::Effect& effect : receipt.effects) {
    if (currency.empty() && !effect.withheld) currency = currency_in(effect.subject);
  }
  json::array changes;
  std::size_t withheld = 0;
  for (const ledger::Receipt::Effect& effect : receipt.effects) {
    withheld += effect.withheld ? 1 : 0;
    if (effect.withheld || is_bookkeeping(effect.subject)) continue;
    json::object change = about(effect.subject, beside);
    for (auto& [name, value] : effect_values(effect.effect, currency, beside)) change[name] = value;
    changes.push_back(std::move(change));
  }
  const auto code = ledger::code_from_number(receipt.outcome);
  const bool is_accepted = receipt.outcome == 0;
  json::object values{{"signers", signer_list(record, beside.details.names)},
                      {"what", word(beside.language, "records", text_at(body, "name"))},
                      {"accepted", is_accepted},
                      {"outcome", receipt.outcome_name},
                      {"record", crypto::to_hex(verdict.entry->record_id.view())},
                      {"signed", minute_text(record.created_at_ms())},
                      {"rows", field_rows(object_at(body, "fields"), currency, beside)},
                      {"has_changes", !changes.empty()},
                      {"changes", std::move(changes)}};
  if (!is_accepted && code) values["reason"] = word(beside.language, "outcomes", ledger::name(*code));
  // Of a refused record no more is withheld than that its id is spent.
  if (withheld > 0 && is_accepted) values["withheld"] = std::to_string(withheld);
  return Sheet{"record", std::move(values)};
}

}  // namespace circula::cli
