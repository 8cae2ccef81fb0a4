#include "cli/proofs/proven_content.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cctype>

#include "cli/display/fields_text.h"
#include "cli/display/sheet_text.h"
#include "cli/proofs/dated_proof.h"
#include "cli/proofs/proven_pledges.h"
#include "cli/shell/shell.h"
#include "cli/statements/statement_csv.h"
#include "client/nodes/node_client.h"
#include "client/nodes/witness_policy.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "ledger/message_view.h"
#include "ledger/values/outcome.h"

namespace circula::cli {
namespace {

namespace json = boost::json;
using ledger::SubjectKind;

// "ASSET_CERTIFIED" as "asset certified".
std::string lower_words(std::string_view name) {
  std::string text(name);
  for (char& c : text) c = c == '_' ? ' ' : static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  return text;
}

// Of a record: one moves money in one currency, which its body or an account names.
std::string currency_of(const json::object& body, const ledger::Receipt& receipt) {
  std::string currency = currency_named(body);
  for (const ledger::Receipt::Effect& effect : receipt.effects) {
    if (currency.empty() && !effect.withheld) currency = currency_in(effect.subject);
  }
  return currency;
}

std::string owner_text(const std::string& key, const ProofDetails& details) {
  const std::string owner = details.names.owner_of(ledger::PublicKey::from(crypto::as_bytes(key)));
  if (!owner.empty()) return details.names.described(owner);
  return tr("the owner of key {}", crypto::to_hex(crypto::as_bytes(key)));
}

std::string signers_text(const ledger::proto::Record& record, const ProofDetails& details) {
  std::vector<std::string> signers{owner_text(record.author(), details)};
  for (const std::string& key : record.signers()) signers.push_back(owner_text(key, details));
  return enumerated(signers);
}

// "issue" and its fields of a body that is one of several operations; else the body itself.
struct Said {
  std::string operation;
  const json::object* fields;
};
Said said_in(const json::object& fields) {
  if (fields.size() == 1 && fields.begin()->value().is_object())
    return {" " + term_text(fields.begin()->key(), "fields"), &fields.begin()->value().get_object()};
  return {{}, &fields};
}

std::string outcome_text(const ledger::Receipt& receipt, const ledger::RecordEntry& entry) {
  const auto code = ledger::code_from_number(entry.outcome);
  if (code == ledger::Code::E_OK) return tr("The ledger accepted the record.\n");
  return tr("The ledger REJECTED the record with {}: {}.\n", receipt.outcome_name,
            code ? outcome_title(ledger::outcome_row(*code), output_language()) : term_text("unknown"));
}

// The effect's name and fields, out of its bytes.
std::string effect_text(const json::object& effect, const std::string& currency, const NameOf& name_of,
                        std::size_t width) {
  const json::object& fields = object_at(effect, "fields");
  return lower_words(effect_term(effect)) + "\n" +
         (fields.empty() ? "" : fields_text(fields, width, 4, currency, name_of));
}

json::array shares_json(const ledger::HolderShares& shares, const ProofDetails& details) {
  json::array list;
  for (const auto& [oid, ppm] : shares)
    list.push_back(json::object{{"oid", oid}, {"name", details.names.described(oid)}, {"ppm", ppm}});
  return list;
}

json::array title_json(const std::vector<ledger::TitleLine>& lines, const ProofDetails& details) {
  json::array list;
  for (const ledger::TitleLine& line : lines) {
    json::object change{{"entry", std::to_string(line.log_index)}, {"step", ledger::to_string(line.step)}};
    if (const std::string time = details.time_of(line.log_index); !time.empty()) change["time"] = time;
    if (!line.certificate.empty()) change["certificate"] = line.certificate;
    if (!line.from.empty()) change["from"] = line.from;
    change["ppm"] = line.ppm;
    change["to"] = shares_json(line.to, details);
    list.push_back(std::move(change));
  }
  return list;
}

// When that was of which a bundle speaks: the bound that it was asked for, else its block's time.
std::string moment_of(const ledger::Bundle& bundle) {
  const Cutoff cutoff = cutoff_of(bundle);
  if (cutoff.height) return "height:" + std::to_string(*cutoff.height);
  return ledger::format_time_ms(cutoff.before_ms.value_or(bundle.block.entry.time_ms));
}

// An older proof would hide that the certificate was revoked since.
std::string standing_text(const Certificate* certificate, const ledger::Bundle& bundle,
                          const NameOf& name_of) {
  if (certificate == nullptr) return tr("This file does not prove that the certificate is still in force.\n");
  if (cutoff_of(bundle).is_dated())
    return tr("Status at {}: {}\n", date_text(ledger::format_time(certificate->at)),
              certificate->text(name_of));
  const auto block_s = static_cast<ledger::Seconds>(bundle.block.entry.time_ms / 1000);
  return certificate->text(name_of) + (certificate->is_in_force() && certificate->at < block_s
                                           ? tr("\nThis status is proven only as of {}.\n",
                                                date_text(ledger::format_time(certificate->at)))
                                           : "\n");
}

// Whether the right still stands, and who holds how much.
void add_holders(const ledger::BundleVerdict& verdict, const ProofDetails& details,
                 const ledger::HolderShares& holders, ProvenContent& content) {
  const NameOf name_of = details.names.name_of();
  const Certificate* certificate = details.certificate_of(object_in(verdict.bundle->subject));
  const bool has_ended = certificate != nullptr && has_ended_by(*certificate, cutoff_of(*verdict.bundle));
  content.text += (has_ended ? tr("Last holders\n") : tr("Holders\n")) + holders_text(holders, name_of) +
                  standing_text(certificate, *verdict.bundle, name_of);
  if (certificate != nullptr) content.json["certificate"] = certificate->json();
  content.json["holders"] = shares_json(holders, details);
}

json::object line_json(const SheetLine& line) {
  json::object out{{"entry", std::to_string(line.entry)},
                   {"amount_minor", std::to_string(line.amount_minor)},
                   {"balance_minor", std::to_string(line.balance_minor)},
                   {"kind", line.kind},
                   {"what", line.what}};
  if (line.posted_ms > 0) out["posted"] = ledger::format_time_ms(line.posted_ms);
  if (line.sold > 0) out["sold"] = ledger::format_time(line.sold);
  for (const auto& [name, value] :
       {std::pair("went", &line.where), std::pair("product", &line.product), std::pair("party", &line.party),
        std::pair("exchange", &line.exchange), std::pair("reference", &line.reference),
        std::pair("contract", &line.contract), std::pair("agreement", &line.agreement)}) {
    if (!value->empty()) out[name] = *value;
  }
  return out;
}

void add_sheet(StatementSheet sheet, bool is_over, const ProofDetails& details, std::size_t width,
               ProvenContent& content) {
  json::array lines;
  for (SheetLine& line : sheet.lines) {
    if (const auto time = details.times_ms.find(line.entry); time != details.times_ms.end())
      line.posted_ms = time->second;
    line.product = details.names.whole_id(line.product);
    lines.push_back(line_json(line));
    // Only the details distinguish an asset from a product. Without them, display no prefix rather than a wrong one.
    if (details.names.recorded(line.product).empty()) line.product.erase(0, line.product.find('-') + 1);
  }
  content.text = sheet_text(sheet, details.names.name_of(), width);
  content.csv = csv_text(
      std::span(&sheet, 1), [&details](const std::string& id) { return details.names.recorded(id); },
      is_over && sheet.period ? sheet.period->to : 0);
  content.json["org"] = sheet.owner;
  if (!sheet.exchange.empty()) content.json["exchange"] = sheet.exchange;
  if (!sheet.account.empty()) content.json["account"] = sheet.account;
  content.json["currency"] = sheet.currency;
  content.json["period"] = period_name(sheet.period);
  if (sheet.period) {
    content.json["from"] = ledger::format_time(sheet.period->from);
    content.json["to"] = ledger::format_time(sheet.period->to);
  }
  content.json["opening_minor"] = std::to_string(sheet.opening_minor);
  content.json["total_minor"] = std::to_string(sheet.change_minor());
  content.json["closing_minor"] = std::to_string(sheet.closing_minor);
  content.json["lines"] = std::move(lines);
}

// A period's total must not be taken for the whole, which the bundle's state value proves.
void add_scope(const ledger::BundleVerdict& verdict, const StatementSheet& sheet, ProvenContent& content) {
  const ledger::StateValue& value = *verdict.facts->value;
  const bool is_whole = verdict.facts->answer.size() == value.count;
  const json::object state =
      ledger::state_view(verdict.bundle->subject, crypto::as_bytes(value.fields), {.with_defaults = true});
  const auto latest_minor = amount_at(state, sheet.account.empty() ? "total_minor" : "balance_minor");
  if (!latest_minor) return;
  content.json["covers_all_entries"] = is_whole;
  content.json["latest_minor"] = std::to_string(*latest_minor);
  if (is_whole) return;
  const std::string latest = amount_text(*latest_minor, sheet.currency);
  content.text = tr("This proof covers only one period: {} of {} entries.\n", verdict.facts->answer.size(),
                    value.count) +
                 (sheet.account.empty() ? tr("Total income of all periods: {}\n", latest)
                                        : tr("Latest balance: {}\n", latest)) +
                 content.text;
}

void add_events(const ledger::BundleVerdict& verdict, const ProofDetails& details, std::size_t width,
                ProvenContent& content) {
  const NameOf name_of = details.names.name_of();
  const std::string currency = currency_in(verdict.bundle->subject);
  json::array events;
  for (const ledger::HistoryRow& row : verdict.facts->answer) {
    json::object event = ledger::effect_view(row.effect);
    const std::string time = details.time_of(row.log_index);
    content.text += tr("  entry {}", row.log_index) + "  " + (time.empty() ? time : time + "  ") +
                    effect_text(event, currency_named(event, currency), name_of, width);
    event["entry"] = std::to_string(row.log_index);
    if (!time.empty()) event["time"] = time;
    events.push_back(std::move(event));
  }
  content.json["events"] = std::move(events);
}

void add_right(const ledger::BundleVerdict& verdict, const ProofDetails& details, std::size_t width,
               ProvenContent& content) {
  const auto proven = proven_holders(verdict);
  if (proven && !proven->changes.empty()) {
    content.text += title_text(
        proven->changes, [&details](std::uint64_t entry) { return details.time_of(entry); },
        details.names.name_of());
    content.json["lines"] = title_json(proven->changes, details);
  } else if (!std::holds_alternative<ledger::AskState>(verdict.bundle->question)) {
    add_events(verdict, details, width, content);
  }
  if (proven && proven->holders) return add_holders(verdict, details, *proven->holders, content);
  content.text +=
      tr("This file does not prove the holders at that time: it omits the earlier changes.\nFor a dated "
         "extract, run `circula history ID --as-of DATE -o FILE.html`.\n");
}

void add_state(const ledger::BundleVerdict& verdict, const ProofDetails& details, std::size_t width,
               ProvenContent& content) {
  const ledger::SubjectKey& subject = verdict.bundle->subject;
  json::object fields = ledger::state_view(subject, crypto::as_bytes(verdict.facts->value->fields));
  content.text +=
      fields_text(fields, width, 2, currency_named(fields, currency_in(subject)), details.names.name_of());
  content.json["fields"] = std::move(fields);
  // "certified" says what the registrar decided, not that the certificate still stands.
  if (const Certificate* certificate = details.certificate_of(object_in(subject))) {
    content.text += standing_text(certificate, *verdict.bundle, details.names.name_of());
    content.json["certificate"] = certificate->json();
  }
}

// A row for each value, with the way to it.
void add_rows(const json::value& value, const std::string& name, std::string& csv) {
  if (const auto* object = value.if_object()) {
    for (const auto& [key, item] : *object)
      add_rows(item, name.empty() ? std::string(key) : name + "." + std::string(key), csv);
  } else if (const auto* array = value.if_array()) {
    for (std::size_t at = 0; at < array->size(); ++at)
      add_rows((*array)[at], name + "." + std::to_string(at + 1), csv);
  } else {
    const std::string text = value.is_string() ? std::string(value.get_string()) : json::serialize(value);
    csv += csv_row({name, text});
  }
}

}  // namespace

ProvenContent with_rows(ProvenContent content) {
  content.csv = std::string(kCsvBeginning) + csv_row({"Field", "Value"});
  add_rows(content.json, "", content.csv);
  return content;
}

bool is_bookkeeping(const ledger::SubjectKey& subject) {
  switch (ledger::find_kind(subject).value_or(SubjectKind::kReplay)) {
    case SubjectKind::kReplay:
    case SubjectKind::kUnique:
    case SubjectKind::kSerial:
    case SubjectKind::kOpenItems:
      return true;
    default:
      return false;
  }
}

ProvenContent proven_content(const ledger::ReceiptVerdict& verdict, const ProofDetails& details,
                             std::size_t width) {
  const ledger::Receipt& receipt = *verdict.receipt;
  const ledger::proto::Record& record = *verdict.record;
  const NameOf name_of = details.names.name_of();
  const json::object body =
      ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
  const json::object& fields = object_at(body, "fields");
  const Said said = said_in(fields);
  const std::string currency = currency_of(body, receipt);
  const std::string id = crypto::to_hex(verdict.entry->record_id.view());
  const std::string signed_at = ledger::format_time_ms(record.created_at_ms());
  const std::string final_at =
      ledger::format_time(static_cast<ledger::Seconds>(final_at_s(*verdict.checkpoint)));
  ProvenContent content;
  content.text = tr("{} signed at {} (signer's clock):\n", as_sentence(signers_text(record, details)),
                    date_text(signed_at)) +
                 lower_words(term_text(text_at(body, "name"), "records")) + said.operation + "\n" +
                 fields_text(*said.fields, width, 2, currency, name_of) +
                 outcome_text(receipt, *verdict.entry) +
                 tr("It was final by {} (cosigning voters' clocks).\n", date_text(final_at));
  json::array changes;
  std::size_t withheld = 0;
  std::string changed;
  for (const ledger::Receipt::Effect& effect : receipt.effects) {
    if (effect.withheld) {
      ++withheld;
      continue;
    }
    json::object view = ledger::effect_view(effect.effect);
    if (!is_bookkeeping(effect.subject))
      changed += "  " + with_label(as_sentence(subject_text(effect.subject, name_of)),
                                   effect_text(view, currency, name_of, width));
    view["subject"] = effect.subject;
    changes.push_back(std::move(view));
  }
  if (!changed.empty()) content.text += tr("Effects\n") + changed;
  // Of a refused record no more is withheld than that its id is spent.
  if (withheld > 0 && receipt.outcome == 0)
    content.text += tr("  Confidential effects withheld from this file: {}\n", withheld);
  content.json = {
      {"record", id},
      {"name", text_at(body, "name")},
      {"author", details.names.owner_of(ledger::PublicKey::from(crypto::as_bytes(record.author())))},
      {"signed_at", signed_at},
      {"outcome", receipt.outcome_name},
      {"final_at", final_at},
      {"fields", fields},
      {"changes", std::move(changes)}};
  return with_rows(std::move(content));
}

ProvenContent proven_content(const ledger::BundleVerdict& verdict, const ProofDetails& details,
                             std::size_t width) {
  const ledger::Bundle& bundle = *verdict.bundle;
  ProvenContent content;
  content.json["subject"] = bundle.subject;
  const std::string about = subject_text(bundle.subject, details.names.name_of());
  const Cutoff cutoff = cutoff_of(bundle);
  const std::string as_of = date_text(cutoff.before_ms ? cutoff_text(*cutoff.before_ms) : moment_of(bundle));
  content.json["as_of"] = moment_of(bundle);
  const bool lists_pledges = ledger::kind_of(bundle.subject) == SubjectKind::kPledged;
  if (!bundle.value && !lists_pledges) {
    content.text = tr("{}: not on the ledger as of {}.\n", as_sentence(about), as_of);
    return with_rows(std::move(content));
  }
  content.text = tr("{}, as of {}\n", as_sentence(about), as_of);
  if (cutoff.unreached)
    content.text += tr("The requested date is later than this proof and is not proven.\n");
  if (lists_pledges) {
    const auto listed = proven_pledges(*verdict.facts);
    content.text += listed ? add_pledges(*listed, details.names.name_of(), content.json)
                           : tr("Not proven: {}\n", listed.error().detail);
    return with_rows(std::move(content));
  }
  if (verdict.facts->value->kind == SubjectKind::kRight) {
    add_right(verdict, details, width, content);
    return with_rows(std::move(content));
  }
  if (std::holds_alternative<ledger::AskState>(bundle.question)) {
    add_state(verdict, details, width, content);
    return with_rows(std::move(content));
  }
  if (auto sheet = sheet_of(bundle, *verdict.facts); sheet && *sheet) {
    add_sheet(**sheet, verdict.facts->settled, details, width, content);
    add_scope(verdict, **sheet, content);
    if (!verdict.facts->settled)
      content.text += tr("The period had not ended; these figures are as of {}.\n", as_of);
    content.json["period_is_over"] = verdict.facts->settled;
    return content;
  }
  add_events(verdict, details, width, content);
  return with_rows(std::move(content));
}

}  // namespace circula::cli
