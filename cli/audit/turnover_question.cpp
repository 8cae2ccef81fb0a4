#include "cli/audit/turnover_question.h"

#include <ranges>

#include "client/files/local_file.h"
#include "client/nodes/names.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/values/organisation_code.h"
#include "readers/tables/headings.h"
#include "readers/tables/table_file.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli {
namespace {

constexpr std::size_t kAffiliatesBytesMax = std::size_t{16} << 20;
constexpr std::array<std::string_view, 4> kLabelHeadings = {"GROUP", "集团", "关联组", "分组"};
constexpr std::array<std::string_view, 4> kCodeHeadings = {"ORGANISATION", "ORGANIZATION", "机构",
                                                           "统一社会信用代码"};

bool is_heading_in(std::span<const std::string_view> names, const std::string& text) {
  return std::ranges::contains(names, tables::normalized(text));
}

struct AffiliateSheet {
  tables::Sheet* sheet;
  tables::Headings headings;
  std::size_t label, code;  // columns
};

std::optional<AffiliateSheet> as_affiliates(tables::Sheet& sheet) {
  const auto is_known = [](const std::string& text) {
    return is_heading_in(kLabelHeadings, text) || is_heading_in(kCodeHeadings, text);
  };
  for (tables::Headings& headings : tables::heading_candidates(sheet, is_known)) {
    std::vector<std::size_t> labels, codes;
    for (std::size_t column = 0; column < headings.row.cells.size(); ++column) {
      if (is_heading_in(kLabelHeadings, headings.row.at(column).text)) labels.push_back(column);
      if (is_heading_in(kCodeHeadings, headings.row.at(column).text)) codes.push_back(column);
    }
    if (labels.size() == 1 && codes.size() == 1) return {{&sheet, std::move(headings), labels[0], codes[0]}};
  }
  return std::nullopt;
}

Result<std::vector<std::vector<std::string>>> affiliates_in(Shell& shell, std::string_view bytes) try {
  CIRCULA_TRY(auto all, tables::read_tables(bytes));
  std::vector<tables::Sheet> sheets = tables::visible_sheets(std::move(all), {});
  std::vector<AffiliateSheet> lists;
  for (tables::Sheet& sheet : sheets) {
    // The tables of a text file are its readings with each separator.
    if (auto list = as_affiliates(sheet); list && (lists.empty() || !sheet.sheet.empty()))
      lists.push_back(std::move(*list));
  }
  if (lists.size() != 1)
    return error(Code::E_FORMAT, "expected one table with the headings group and organisation, once each");
  auto& [sheet, headings, label, code] = lists.front();
  tables::take_headings(*sheet, std::move(headings));
  std::map<std::string, std::vector<std::string>> by_label;
  for (const tables::Row& row : sheet->rows) {
    const std::string& oid = row.at(code).text;
    if (row.at(code).is_number || !ledger::check_oid(oid))
      return error(
          Code::E_FORMAT,
          UserMessage("line {}: {} is not a valid organisation code; in a spreadsheet, format the column "
                      "as text and enter the code again",
                      row.number, tables::excerpt(oid)));
    if (row.at(label).text.empty() || row.at(label).is_error)
      return error(Code::E_FORMAT, UserMessage("line {}: {} has no group; enter one", row.number, oid));
    by_label[tables::normalized(row.at(label).text)].push_back(oid);
  }
  for (const auto& [name, codes] : by_label) {
    if (codes.size() == 1)
      shell.terminal().complain(
          tr("warning: the group {} has only one organisation; check its spelling\n", tables::excerpt(name)));
  }
  shell.terminal().complain(tables::reading_text(sheet->reading));
  return by_label | std::views::values | std::ranges::to<std::vector>();
} catch (const tables::Refusal& refusal) {
  return error(Code::E_FORMAT, refusal.without_options().what());
}

Result<std::optional<ledger::Period>> month_option(const Arguments& arguments, const char* name) {
  if (!arguments.has(name)) return std::nullopt;
  const std::string text = arguments.text(name);
  const auto month = ledger::parse_period(text);
  if (month && ledger::month_key(month->from) == text) return *month;
  return error(Code::E_USAGE, UserMessage("--{} requires a month such as 2027-01, not \"{}\"", name, text));
}

// An export or a directory is audited without a node, so only the home's aliases can be resolved.
Result<std::string> regulator_code(Shell& shell, const std::string& typed) {
  if (ledger::check_oid(typed)) return typed;
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto aliases, read_aliases(home));
  if (typed.starts_with('@') && aliases.contains(typed.substr(1))) return aliases.at(typed.substr(1));
  return error(Code::E_USAGE,
               UserMessage("--for requires an organisation code or an @alias, not \"{}\"", typed));
}

}  // namespace

Result<ledger::TurnoverQuestion> turnover_question(Shell& shell, const Arguments& arguments) {
  ledger::TurnoverQuestion question;
  CIRCULA_TRY(question.from, month_option(arguments, "from"));
  CIRCULA_TRY(question.to, month_option(arguments, "to"));
  if (arguments.has("at")) {
    CIRCULA_TRY(question.at, arguments.number("at"));
  }
  if (arguments.has("for")) {
    CIRCULA_TRY(question.regulator, regulator_code(shell, arguments.text("for")));
  }
  if (!arguments.has("affiliates")) return question;
  const std::string path = arguments.text("affiliates");
  CIRCULA_TRY(const auto bytes, read_text(path, kAffiliatesBytesMax));
  auto affiliates = affiliates_in(shell, bytes);
  if (!affiliates)
    return error(affiliates.error().code, UserMessage("{}: {}", path, affiliates.error().detail));
  question.affiliates = std::move(*affiliates);
  question.affiliates_sha256 = crypto::to_hex(crypto::sha256(bytes).view());
  return question;
}

}  // namespace circula::cli
