#include "cli/records/tariff_file.h"

#include <re2/re2.h>
#include <algorithm>

#include "cli/records/tier_range.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/market/tariff.h"
#include "ledger/values/currency.h"
#include "readers/tables/figure_column.h"
#include "readers/tables/headings.h"
#include "readers/tables/layout.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/table_file.h"
#include "readers/tables/unread_text.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli {
namespace {

// "start" and "end" are a tier's bounds, "range" states both, and "size" is its number of units.
std::string tariff_role(const std::string& heading) {
  static const RE2 starts("FROM|(?:月?(?:调用|用)量)?下限"), ends("UPTO|(?:月?(?:调用|用)量)?上限"),
      ranges("(?:MONTHLY)?(?:CALLS|VOLUME)|每?月?(?:调用量|调用次数|用量)(?:区间|范围)?|阶梯区间"),
      sizes("SIZE|本档用量"),
      prices(R"((?:UNIT)?PRICE(?:PER\d.*)?|(?:含税)?单价|(?:每[百千万]?[次条])?价格)");
  const std::string name = tables::word_key(tables::split_heading(heading).name);
  for (const auto& [role, names] : {std::pair("start", &starts),
                                    {"end", &ends},
                                    {"range", &ranges},
                                    {"size", &sizes},
                                    {"price", &prices}}) {
    if (RE2::FullMatch(name, *names)) return role;
  }
  return tables::heading_role(heading) == "currency" ? "currency" : "";
}

tables::Candidates tariff_columns(const tables::Row& headings) {
  tables::Candidates found;
  for (std::size_t at = 0; at < headings.cells.size(); ++at)
    found[tariff_role(headings.cells[at].text)].push_back({at, headings.cells[at].text});
  found.erase("");
  if (found.contains("end")) found.erase("size");
  if (found.contains("end") || found.contains("size")) found.erase("range");
  return found;
}

std::optional<tables::Headings> tariff_headings(const tables::Sheet& sheet) {
  const auto is_heading = [](const std::string& text) { return !tariff_role(text).empty(); };
  for (tables::Headings& headings : tables::heading_candidates(sheet, is_heading)) {
    const tables::Candidates found = tariff_columns(headings.row);
    if (found.contains("price") &&
        (found.contains("end") || found.contains("size") || found.contains("range")))
      return std::move(headings);
  }
  return std::nullopt;
}

// Returns an error, or throws Refusal.
class TariffReader {
 public:
  TariffReader(tables::Sheet& sheet, const std::string& currency, std::string_view unit)
      : sheet_(sheet), currency_(currency), unit_(unit), parser_(currency, "") {}

  Result<ledger::proto::Tariff> read() {
    CIRCULA_TRY(find_columns());
    skip_notes();
    const auto units = tables::sheet_units(sheet_, options_);
    const tables::FigureColumn prices(sheet_, price_, tables::FigureKind::kPrice, units, options_);
    const tables::FigureColumn bounds(sheet_, bound_, tables::FigureKind::kCount, units, options_);
    std::vector<const tables::Row*> rows;
    for (const tables::Row& row : sheet_.rows) {
      if (tables::is_continuation(sheet_, row, {bound_, price_}))
        sheet_.reading.skipped["merged"].insert(row.number);
      if (sheet_.reading.reason(row.number).empty()) rows.push_back(&row);
    }
    observe_prices(rows);
    static const RE2 on_request("(?i)|on request|contact (?:us|sales)|面议|议价|联系(?:商务|销售|客服)");
    for (const tables::Row* row : rows) {
      // An unquoted 50,000 or 0,5 would otherwise be read as two different numbers.
      if (sheet_.sheet.empty() && !row->at(sheet_.headings.cells.size()).text.empty())
        return error(
            Code::E_FORMAT,
            UserMessage("row {} has more cells than the heading row; remove the commas from its numbers",
                        row->number));
      if (row == rows.back() && RE2::FullMatch(row->at(price_).text, on_request)) {
        sheet_.reading.skipped["unpriced"].insert(row->number);
        break;
      }
      if (auto added = add_tier(*row, prices, bounds, units); !added)
        return error(Code::E_FORMAT, UserMessage("tariff row {}: {}", row->number, added.error().detail));
    }
    CIRCULA_TRY(check_other_terms(rows));
    CIRCULA_TRY(ledger::check_tariff(tariff_, "tariff"));
    return tariff_;
  }

 private:
  Result<void> find_columns() {
    for (auto& [role, columns] : tariff_columns(sheet_.headings)) {
      const auto is_hidden = [this](const tables::Column& one) {
        return sheet_.hidden_columns.contains(one.index);
      };
      if (!std::ranges::all_of(columns, is_hidden)) std::erase_if(columns, is_hidden);
      if (columns.size() > 1)
        return error(Code::E_FORMAT,
                     UserMessage("the tariff has both the columns {} and {}; remove one",
                                 tables::excerpt(columns[0].heading), tables::excerpt(columns[1].heading)));
      tables::check_visible(sheet_, columns[0].index, role, role != "currency", false);
      layout_.columns[role] = columns[0];
    }
    price_ = layout_.columns.at("price").index;
    for (const char* role : {"end", "size", "range"}) {
      if (layout_.has(role)) bound_ = layout_.columns.at(role).index;
    }
    return {};
  }

  // A row with a single text is a remark, whatever its wording.
  void skip_notes() {
    tables::skip_notes_and_totals(sheet_);
    for (const tables::Row& row : sheet_.rows) {
      const auto texts = sheet_.own_texts(row);
      if (texts.size() == 1 && row.at(price_).text.empty() && !is_count(texts[0]) && !tier_range(texts[0]))
        sheet_.reading.skipped["note"].insert(row.number);
    }
  }

  static bool is_count(const std::string& text) {
    return tables::matches("plain_decimal", tables::without_unit({text}).text);
  }

  [[nodiscard]] bool has_role(std::size_t column) const {
    return std::ranges::any_of(layout_.columns,
                               [column](const auto& role) { return role.second.index == column; });
  }

  static Error other_term(const std::string& text) {
    return error(Code::E_FORMAT,
                 UserMessage("a tariff has only tiers, so {} cannot be applied; include it in the tiers' "
                             "prices, and remove it",
                             tables::excerpt(text)));
  }

  // A tier's label or remark, or the heading of a figure.
  void add_other_cells(const tables::Row& row, bool is_free, std::vector<tables::UnreadText>& texts) const {
    static const RE2 free("(?i)free|免费|赠");
    for (std::size_t at = 0; at < row.cells.size(); ++at) {
      const std::string& text = row.cells[at].text;
      if (!has_role(at) && !tier_range(text) && !(is_free && RE2::PartialMatch(text, free)))
        tables::add_unread_text(texts, row.number, is_count(text) ? sheet_.heading(at) : text);
    }
  }

  // Rows for different products, or packages with a price each, would be read as tiers.
  [[nodiscard]] Result<void> check_one_product(const std::vector<const tables::Row*>& rows) const {
    static const RE2 products(
        "(?:接口|产品|服务|套餐|资源包|API|PRODUCT|SERVICE|PLAN|PACKAGE)(?:名称|NAME)?");
    for (std::size_t at = 0; at < sheet_.headings.cells.size(); ++at) {
      std::set<std::string> names;
      for (const tables::Row* row : rows) names.insert(row->at(at).text);
      names.erase("");
      if (names.size() > 1 && RE2::FullMatch(tables::word_key(sheet_.heading(at)), products))
        return error(Code::E_FORMAT,
                     UserMessage("the column {} names several products or packages; keep the tiers of one "
                                 "product, each with the price of a single call",
                                 tables::excerpt(sheet_.heading(at))));
    }
    return {};
  }

  // The ledger stores only tiers, so a discount or a fixed fee would be lost. Other texts are reported.
  Result<void> check_other_terms(const std::vector<const tables::Row*>& rows) {
    CIRCULA_TRY(check_one_product(rows));
    auto texts = tables::unread_texts(sheet_);
    for (int tier = 0; tier < tariff_.tiers_size(); ++tier) {
      const tables::Row& row = *rows[static_cast<std::size_t>(tier)];
      if (const auto at = tables::doubtful_column(sheet_, layout_, row, "changes_price", options_))
        return other_term(sheet_.heading(*at));
      add_other_cells(row, tariff_.tiers(tier).price_micros() == 0, texts);
    }
    for (const tables::UnreadText& one : texts) {
      if (tables::matches("price_terms", one.rest) || tables::matches("tariff_terms", one.rest))
        return other_term(one.text);
    }
    tables::report_unread_texts(sheet_, texts);
    return {};
  }

  // Prices often have three decimals, so a point is never taken for a separator of thousands.
  void observe_prices(const std::vector<const tables::Row*>& rows) {
    for (const tables::Row* row : rows) {
      const tables::Cell number = tables::without_unit(row->at(price_));
      parser_.observe(number.text.find(',') == std::string::npos && number.text.find('.') != std::string::npos
                          ? tables::Cell{"0.0"}
                          : number);
    }
  }

  [[nodiscard]] Result<void> check_measure(const tables::Figure& figure) const {
    // A product that was registered without a unit has the unit "file", and is metered by calls.
    if (figure.measure.empty() || figure.measure == "item" || figure.measure == unit_ ||
        (figure.measure == "call" && unit_ == "file"))
      return {};
    return error(
        Code::E_FORMAT,
        UserMessage("the tariff specifies {}, but the product's unit is {}; convert the figures, and "
                    "correct the unit",
                    tables::excerpt(figure.measure_text), unit_));
  }

  Result<std::int64_t> price_micros(const tables::Row& row, const tables::FigureColumn& column,
                                    tables::Figure price) const {
    constexpr int kMicroDigits = 6;
    const std::string& named = layout_.cell(row, "currency").text;
    if (!named.empty() && !tables::denotes_currency(named, currency_))
      throw tables::Refusal("unit_currency", layout_.location(row, "currency"), tables::excerpt(named),
                            currency_);
    if (tables::matches("free", tables::normalized(price.number.text))) return 0;
    // Spreadsheets save a small price to CSV as 1.5E-06.
    static const RE2 scientific(R"((\d(?:\.\d+)?)[Ee](-\d\d?))");
    std::string digits;
    if (int exponent = 0; RE2::FullMatch(price.number.text, scientific, &digits, &exponent))
      price.number = {tables::shifted_decimal(digits, exponent), true};
    try {
      const std::int64_t micros = column.amount(price, parser_, layout_.location(row, "price"), kMicroDigits);
      if (micros >= 0) return micros;
    } catch (const tables::Refusal& refusal) {
      if (refusal.problem() == "unit_currency") throw;
    }
    return error(
        Code::E_FORMAT,
        UserMessage("expected a unit price in {} with at most {} decimal places, such as 0.0007, found {}",
                    currency_, ledger::currency_decimals(currency_).value() + kMicroDigits,
                    tables::excerpt(row.at(price_).text)));
  }

  // 0 for an empty cell.
  [[nodiscard]] Result<std::uint64_t> units_in(const tables::Figure& figure,
                                               const std::string& written) const {
    static const RE2 number(R"((0|[1-9]\d{0,15}|[1-9]\d{0,2}(?:,\d{3}){1,5})(?:\.0)?)");
    CIRCULA_TRY(check_measure(figure));
    if (figure.number.text.empty()) return 0;
    std::string digits;
    if (!RE2::FullMatch(tables::count_text(figure).value_or(""), number, &digits))
      return not_a_count(written);
    std::erase(digits, ',');
    return crypto::u64_from_decimal(digits).value();
  }

  static Error not_a_count(const std::string& written) {
    return error(Code::E_FORMAT,
                 UserMessage("expected a number of calls such as 50000, found {}", tables::excerpt(written)));
  }

  [[nodiscard]] std::uint64_t previous_end() const {
    return tariff_.tiers().empty() ? 0 : tariff_.tiers().rbegin()->up_to_units();
  }

  // Price lists start a tier either at the end of the previous one, or one call later.
  [[nodiscard]] Result<void> check_start(const tables::Figure& figure, const std::string& written) const {
    CIRCULA_TRY(const std::uint64_t start, units_in(figure, written));
    if (figure.number.text.empty() || start == previous_end() || start == previous_end() + 1) return {};
    return error(Code::E_FORMAT,
                 UserMessage("the tier {} starts at {}, but must start at {}; correct its bounds",
                             tables::excerpt(written), start, previous_end() + 1));
  }

  // 0 if the tier is open.
  Result<std::uint64_t> tier_end(const tables::Row& row, const tables::FigureColumn& bounds) {
    const tables::Cell& cell = row.at(bound_);
    const auto range = tier_range(cell.text);
    if (!range && layout_.has("range"))
      return error(Code::E_FORMAT,
                   UserMessage("expected a range such as 1-50000, found {}; if it is the tier's last call, "
                               "rename the column to up_to",
                               tables::excerpt(cell.text)));
    const auto part = [&](const std::string& text) {
      return bounds.read({.text = text, .is_struck = cell.is_struck}, row.number);
    };
    if (range) {
      CIRCULA_TRY(check_start(part(range->from), cell.text));
      if (excludes_previous_end_ && range->excludes_from &&
          units_in(part(range->from), cell.text).value() > previous_end())
        return error(
            Code::E_FORMAT,
            UserMessage("call {} belongs to neither {} nor the previous tier; include it in one of them",
                        previous_end() + 1, tables::excerpt(cell.text)));
    }
    const tables::Figure figure = range ? part(range->to) : bounds.read(row);
    CIRCULA_TRY(std::uint64_t units, units_in(figure, cell.text));
    excludes_previous_end_ = range && range->excludes_to;
    if (excludes_previous_end_ && units > 0) --units;
    if (units == 0 && !figure.number.text.empty()) return not_a_count(cell.text);
    const bool is_size = layout_.has("size") && units != 0 && (!range || range->from.empty());
    return is_size ? previous_end() + units : units;
  }

  Result<void> add_tier(const tables::Row& row, const tables::FigureColumn& prices,
                        const tables::FigureColumn& bounds, const std::vector<tables::StatedUnit>& units) {
    const tables::Figure price = prices.read(row);
    // 价格 is also the price of a whole package.
    if (price.measure.empty() && tables::split_heading(sheet_.heading(price_)).name == "价格")
      return error(Code::E_FORMAT,
                   UserMessage("the column {} has no pricing unit; if it is the price of one call, rename it "
                               "to price",
                               tables::excerpt(sheet_.heading(price_))));
    for (const tables::StatedUnit& one : units) {
      // "In thousands" and "单位：万次" could describe either column, or both.
      const tables::Unit& unit = one.unit.value();
      const bool is_price_clear = !unit.currency.empty() || (!unit.counted.empty() && !price.measure.empty());
      if (unit.exponent.value_or(0) != 0 && !is_price_clear)
        return error(
            Code::E_FORMAT,
            UserMessage("{} may apply to the prices or to the tiers; state each unit in its heading, such "
                        "as \"price (CNY per 1,000 calls)\"",
                        tables::excerpt(one.text)));
    }
    for (std::size_t at = 0; at < row.cells.size(); ++at) {
      if (!has_role(at) && !prices.is_unit_column(at) &&
          tables::hints_at_unit(tables::normalized(row.cells[at].text)))
        throw tables::Refusal("unit_unknown", {row.number, sheet_.heading(at)},
                              tables::excerpt(row.cells[at].text));
    }
    CIRCULA_TRY(check_measure(price));
    CIRCULA_TRY(const std::int64_t micros, price_micros(row, prices, price));
    if (layout_.has("start")) {
      const std::size_t at = layout_.columns.at("start").index;
      const tables::FigureColumn starts(sheet_, at, tables::FigureKind::kCount, units, options_);
      CIRCULA_TRY(check_start(starts.read(row), row.at(at).text));
    }
    CIRCULA_TRY(const std::uint64_t end, tier_end(row, bounds));
    ledger::proto::TariffTier& tier = *tariff_.add_tiers();
    tier.set_up_to_units(end);
    tier.set_price_micros(micros);
    return {};
  }

  tables::Sheet& sheet_;
  std::string currency_;
  std::string_view unit_;
  const tables::Options options_;
  tables::AmountParser parser_;
  tables::Layout layout_;
  std::size_t price_ = 0, bound_ = 0;  // columns
  ledger::proto::Tariff tariff_;
  bool excludes_previous_end_ = false;  // the previous tier was written as <N
};

Result<TariffFile> tariff_in(std::vector<tables::Sheet> sheets, const std::string& currency,
                             std::string_view unit) {
  std::vector<std::string> names;
  std::optional<std::pair<tables::Sheet*, tables::Headings>> chosen;
  for (tables::Sheet& sheet : sheets) {
    auto headings = tariff_headings(sheet);
    if (headings && !sheet.sheet.empty()) names.push_back(sheet.sheet);
    if (headings && !chosen) chosen.emplace(&sheet, std::move(*headings));
  }
  if (!chosen)
    return error(Code::E_FORMAT,
                 "a tariff requires a heading row with the columns up_to and price, or size and price");
  if (names.size() > 1)
    return error(Code::E_FORMAT,
                 UserMessage("the sheets {} each contain a tariff; hide or delete all but one",
                             tables::excerpts(names)));
  tables::Sheet& sheet = *chosen->first;
  tables::take_headings(sheet, std::move(chosen->second));
  CIRCULA_TRY(auto tariff, TariffReader(sheet, currency, unit).read());
  return TariffFile{std::move(tariff), std::move(sheet.reading)};
}

}  // namespace

Result<TariffFile> read_tariff(std::string_view bytes, const std::string& currency, std::string_view unit,
                               std::string_view encoding) {
  if (!ledger::currency_decimals(currency))
    return error(Code::E_CURRENCY,
                 UserMessage("expected an ISO 4217 code such as CNY, found \"{}\"", currency));
  CIRCULA_TRY(auto tables, tables::read_tables(bytes, encoding));
  try {
    return tariff_in(tables::visible_sheets(std::move(tables), {}), currency, unit);
  } catch (const tables::Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.without_options().what());
  }
}

boost::json::object report_tariff(Shell& shell, const TariffFile& file) {
  boost::json::object report;
  if (shell.json()) {
    tables::add_reading_json(report, file.reading);
  } else if (std::string notes = tables::reading_text(file.reading); !notes.empty()) {
    notes.pop_back();
    shell.terminal().note(notes);
  }
  return report;
}

}  // namespace circula::cli
