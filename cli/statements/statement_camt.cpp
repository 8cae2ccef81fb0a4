#include "cli/statements/statement_camt.h"

#include <algorithm>
#include <pugixml.hpp>
#include <sstream>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

constexpr std::size_t kCamtIdMax = 34;  // of an account; of a message and a statement it is 35
constexpr std::size_t kCamtNameMax = 140;
constexpr std::size_t kCamtAccountNameMax = 70;

void put_text(pugi::xml_node parent, const char* name, const std::string& text) {
  parent.append_child(name).text().set(text.c_str());
}

// At most so many characters of UTF-8, and none that XML cannot hold.
std::string cut_text(const std::string& text, std::size_t characters) {
  std::string kept;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    const bool begins = (byte & 0xC0U) != 0x80U;
    if (begins && characters-- == 0) break;
    kept += byte < ' ' ? ' ' : c;
  }
  return kept;
}

// Ids of the ledger are longer than the fields for them: the beginning of their digest stands for the account.
std::string short_digest(const std::string& text) {
  return crypto::to_hex(crypto::sha256(crypto::as_bytes(text)).view()).substr(0, kCamtIdMax - 2);
}

std::string camt_subject(const StatementSheet& sheet) {
  return ledger::account_key(sheet.account, sheet.owner, sheet.exchange, sheet.currency);
}

// The ledger keeps a debt as a positive balance. In camt.053 a credit is the owner's money, so a debt is a debit.
StatementSheet with_owners_signs(StatementSheet sheet) {
  if (sheet.account != "claw") return sheet;
  sheet.opening_minor = -sheet.opening_minor;
  sheet.closing_minor = -sheet.closing_minor;
  for (SheetLine& line : sheet.lines) line.amount_minor = -line.amount_minor;
  return sheet;
}

// An amount has no sign: that it takes away is said beside it.
void put_amount(pugi::xml_node parent, std::int64_t minor, const std::string& currency) {
  auto amount = parent.append_child("Amt");
  amount.append_attribute("Ccy") = currency.c_str();
  std::string text = ledger::format_amount(minor, currency);
  if (text.starts_with('-')) text.erase(0, 1);
  amount.text().set(text.c_str());
  put_text(parent, "CdtDbtInd", minor < 0 ? "DBIT" : "CRDT");
}

void put_balance(pugi::xml_node statement, const char* code, std::int64_t minor, const std::string& currency,
                 ledger::Seconds day) {
  auto balance = statement.append_child("Bal");
  put_text(balance.append_child("Tp").append_child("CdOrPrtry"), "Cd", code);
  put_amount(balance, minor, currency);
  put_text(balance.append_child("Dt"), "Dt", ledger::day_key(day));
}

void put_party(pugi::xml_node party, const NameOf& name_of, const std::string& oid) {
  const std::string name = cut_text(name_of(oid), kCamtNameMax);
  if (!name.empty()) put_text(party, "Nm", name);
  put_text(party.append_child("Id").append_child("OrgId").append_child("Othr"), "Id", oid);
}

// Family and sub-family in the domain of payments, of the list of external codes.
struct CamtCode {
  const char* family;
  const char* sub_family;
};
CamtCode camt_code(const SheetLine& line) {
  const bool comes = line.amount_minor >= 0;
  if (line.kind == "deposits") return {"RCDT", "OTHR"};
  if (line.kind == "payouts returned") return {"ICDT", "RRTN"};
  if (line.kind.starts_with("payouts") || line.kind == "clearing payments")
    return {comes ? "RCDT" : "ICDT", "OTHR"};
  if (line.kind.starts_with("reserv")) return {comes ? "MCOP" : "MDOP", "OTHR"};
  return {comes ? "RCDT" : "ICDT", "BOOK"};
}

// The other party of a debt keeps its role when the debt is repaid.
const char* counterparty_role(const StatementSheet& sheet, const SheetLine& line) {
  if (sheet.account == "claw") return "Cdtr";
  if (sheet.account == "due") return "Dbtr";
  return line.amount_minor < 0 ? "Cdtr" : "Dbtr";
}

// Importers detect duplicates by this reference, so it is unique across accounts and independent of the period:
// the account, the log entry, and the line's position within that entry.
std::string servicer_reference(const std::string& account_id, const SheetLine& line, std::size_t position) {
  constexpr std::size_t kAccountCharacters = 12;
  return account_id.substr(0, kAccountCharacters) + "-" + std::to_string(line.entry) + "-" +
         std::to_string(position);
}

void put_entry(pugi::xml_node statement, const StatementSheet& sheet, const SheetLine& line,
               std::size_t number, const std::string& reference, const NameOf& name_of) {
  auto entry = statement.append_child("Ntry");
  put_text(entry, "NtryRef", std::to_string(line.entry) + "-" + std::to_string(number));
  put_amount(entry, line.amount_minor, sheet.currency);
  put_text(entry.append_child("Sts"), "Cd", "BOOK");
  const std::string day = ledger::day_key(static_cast<ledger::Seconds>(line.posted_ms / 1000));
  put_text(entry.append_child("BookgDt"), "Dt", day);
  put_text(entry.append_child("ValDt"), "Dt", day);
  put_text(entry, "AcctSvcrRef", reference);
  auto codes = entry.append_child("BkTxCd");
  const CamtCode code = camt_code(line);
  auto domain = codes.append_child("Domn");
  put_text(domain, "Cd", "PMNT");
  auto family = domain.append_child("Fmly");
  put_text(family, "Cd", code.family);
  put_text(family, "SubFmlyCd", code.sub_family);
  auto own_code = codes.append_child("Prtry");
  put_text(own_code, "Cd", line.kind);
  put_text(own_code, "Issr", "Circula");
  auto details = entry.append_child("NtryDtls").append_child("TxDtls");
  put_text(details.append_child("Refs"), "AcctSvcrRef", line.reference);
  put_amount(details, line.amount_minor, sheet.currency);
  if (!line.party.empty()) {
    auto side = details.append_child("RltdPties").append_child(counterparty_role(sheet, line));
    put_party(side.append_child("Pty"), name_of, line.party);
  }
  put_text(details.append_child("RmtInf"), "Ustrd", line.what + " " + line.reference);
}

void put_sum(pugi::xml_node summary, const char* name, const StatementSheet& sheet, int sign) {
  std::int64_t sum_minor = 0;
  std::size_t count = 0;
  for (const SheetLine& line : sheet.lines) {
    if (sign != 0 && (line.amount_minor < 0) != (sign < 0)) continue;
    sum_minor += std::abs(line.amount_minor);
    ++count;
  }
  auto total = summary.append_child(name);
  put_text(total, "NbOfNtries", std::to_string(count));
  put_text(total, "Sum", ledger::format_amount(sum_minor, sheet.currency));
}

void put_statement(pugi::xml_node message, const StatementSheet& sheet, const NameOf& name_of,
                   ledger::Seconds made) {
  const std::string account = camt_subject(sheet);
  const std::string account_id = short_digest(account);
  auto statement = message.append_child("Stmt");
  put_text(statement, "Id", short_digest(account + " " + period_name(sheet.period)));
  put_text(statement, "CreDtTm", ledger::format_time(made));
  auto span = statement.append_child("FrToDt");
  put_text(span, "FrDtTm", ledger::format_time(sheet.period->from));
  put_text(span, "ToDtTm", ledger::format_time(sheet.period->to - 1));
  auto told = statement.append_child("Acct");
  put_text(told.append_child("Id").append_child("Othr"), "Id", account_id);
  put_text(told, "Ccy", sheet.currency);
  put_text(told, "Nm", cut_text(sheet.account + " " + sheet.owner, kCamtAccountNameMax));
  put_party(told.append_child("Ownr"), name_of, sheet.owner);
  auto servicer = told.append_child("Svcr").append_child("FinInstnId");
  const std::string exchange = cut_text(name_of(sheet.exchange), kCamtNameMax);
  if (!exchange.empty()) put_text(servicer, "Nm", exchange);
  put_text(servicer.append_child("Othr"), "Id", sheet.exchange);
  put_balance(statement, "OPBD", sheet.opening_minor, sheet.currency, sheet.period->from);
  const bool is_over = sheet.period->to <= made;
  put_balance(statement, is_over ? "CLBD" : "ITBD", sheet.closing_minor, sheet.currency,
              is_over ? sheet.period->to - 1 : made);
  auto summary = statement.append_child("TxsSummry");
  put_sum(summary, "TtlNtries", sheet, 0);
  put_sum(summary, "TtlCdtNtries", sheet, 1);
  put_sum(summary, "TtlDbtNtries", sheet, -1);
  std::size_t position = 0;
  for (std::size_t at = 0; at < sheet.lines.size(); ++at) {
    const SheetLine& line = sheet.lines[at];
    position = at > 0 && sheet.lines[at - 1].entry == line.entry ? position + 1 : 1;
    put_entry(statement, sheet, line, at + 1, servicer_reference(account_id, line, position), name_of);
  }
}

}  // namespace

std::string camt_text(std::span<const StatementSheet> sheets, const NameOf& name_of, ledger::Seconds made) {
  pugi::xml_document document;
  auto declaration = document.append_child(pugi::node_declaration);
  declaration.append_attribute("version") = "1.0";
  declaration.append_attribute("encoding") = "UTF-8";
  auto root = document.append_child("Document");
  root.append_attribute("xmlns") = "urn:iso:std:iso:20022:tech:xsd:camt.053.001.08";
  auto message = root.append_child("BkToCstmrStmt");
  const std::string time = ledger::format_time(made);
  std::string subjects = time;
  for (const StatementSheet& sheet : sheets) subjects += " " + camt_subject(sheet);
  auto header = message.append_child("GrpHdr");
  put_text(header, "MsgId", short_digest(subjects));
  put_text(header, "CreDtTm", time);
  for (const StatementSheet& sheet : sheets) put_statement(message, with_owners_signs(sheet), name_of, made);
  std::ostringstream out;
  document.save(out, "  ", pugi::format_indent, pugi::encoding_utf8);
  return out.str();
}

}  // namespace circula::cli
