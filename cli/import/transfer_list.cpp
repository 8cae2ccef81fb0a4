#include "cli/import/transfer_list.h"

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/nodes/names.h"
#include "client/nodes/subjects.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/money/funds.pb.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"
#include "node/imports/cell_text.h"
#include "node/runtime/text_form.h"

namespace circula::cli::importing {
namespace {

struct SignedTransfer {
  std::string kind, member, amount, date, digest;
};

Result<std::optional<SignedTransfer>> signed_transfer(Importer& importer,
                                                      const ledger::proto::Record& record) {
  constexpr std::uint32_t kFundsIn = 18, kPayout = 29;
  std::optional<SignedTransfer> found;
  if (record.version() != 1) return found;
  if (ledger::proto::FundsIn body; record.type() == kFundsIn && body.ParseFromString(record.body()))
    found = {tr("Deposit"), body.oid(), ledger::amount_text(body.amount_minor(), body.currency()),
             ledger::day_key(body.value_date_s()), body.bank_reference().digest()};
  ledger::proto::Payout body;
  if (record.type() != kPayout || !body.ParseFromString(record.body()) ||
      !(body.has_paid() || body.has_returned()))
    return found;
  const std::string& id = body.has_paid() ? body.paid().payout() : body.returned().payout();
  CIRCULA_TRY(const auto payout, read_subject<ledger::proto::PayoutState>(
                                     importer.client, "payout/" + crypto::to_hex(crypto::as_bytes(id))));
  found = {body.has_paid() ? tr("Payout paid") : tr("Payout returned"), payout.payee(),
           ledger::amount_text(payout.amount_minor(), payout.currency()), "",
           (body.has_paid() ? body.paid().bank_reference() : body.returned().bank_reference()).digest()};
  return found;
}

}  // namespace

StatementLines statement_lines(const InputSheet& sheet, const SheetPlan& plan,
                               const std::vector<std::size_t>& rows) {
  StatementLines lines;
  for (const std::size_t at : rows) {
    const boost::json::object& cells = sheet.rows[at].cells;
    if (!plan.rows[at].exchange.empty())
      lines[plan.rows[at].label] = {imports::first_text(cells, "member_name"),
                                    imports::first_text(cells, "value_date")};
  }
  return lines;
}

Result<void> save_lines(const std::string& draft_path, const StatementLines& lines) {
  if (lines.empty()) return {};
  return write_text(draft_path + ".lines", pretty(boost::json::value_from(lines).as_object()));
}

Result<StatementLines> saved_lines(const std::string& draft_path) {
  const std::string path = draft_path + ".lines";
  if (!exists(path)) return StatementLines();
  CIRCULA_TRY(const auto file, read_own_json(path));
  if (auto lines = boost::json::try_value_to<StatementLines>(boost::json::value(file)))
    return std::move(*lines);
  return error(Code::E_FILE,
               UserMessage("{} is not a list of statement lines; ask the draft's author for it again", path));
}

Result<std::string> transfer_list(Importer& importer, const std::vector<DraftFile*>& drafts,
                                  const StatementLines& lines) {
  std::map<std::string, const StatementLines::value_type*> by_digest;
  for (const auto& line : lines) {
    for (const char* suffix : {"", imports::kReturnSuffix})
      by_digest[std::string(crypto::sha256(node::one_form(line.first) + suffix).text())] = &line;
  }
  const StatementLines::value_type unknown{"?", {"?", "?"}};
  Names names(importer.client, importer.home);
  std::vector<std::vector<std::string>> table{
      {"", tr("Member"), tr("Name in the statement"), tr("Amount"), tr("Date"), tr("Bank reference")}};
  for (const DraftFile* draft : drafts) {
    CIRCULA_TRY(const auto records, draft->decode());
    for (const auto& record : records) {
      CIRCULA_TRY(const auto one, signed_transfer(importer, record));
      if (!one) continue;
      const auto found = by_digest.find(one->digest);
      const auto& [reference, texts] = found == by_digest.end() ? unknown : *found->second;
      table.push_back({one->kind, names.described(one->member), ledger::shown_text(texts.first), one->amount,
                       one->date.empty() ? ledger::shown_text(texts.second) : one->date,
                       ledger::shown_text(reference)});
    }
  }
  return table.size() > 1 ? aligned_rows(table) : "";
}

}  // namespace circula::cli::importing
