#include "node/imports/cell_value.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/json.hpp>
#include <set>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/member_signature.h"
#include "ledger/market/listing.h"
#include "ledger/values/calendar.h"
#include "ledger/values/classification_code.h"
#include "ledger/values/currency.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/pi_scan.h"
#include "node/http/http_message.h"
#include "node/imports/api_address.h"
#include "node/imports/cell_link.h"
#include "node/imports/cell_text.h"
#include "node/imports/frequency.h"
#include "node/imports/lost_digits.h"
#include "node/imports/own_words.h"
#include "node/runtime/text_form.h"

namespace circula::node::imports {
namespace {

using Value = boost::json::value;

// More than the 32,767 characters of a spreadsheet's cell, and than any column can hold.
constexpr std::size_t kCellBytesMax = 128 << 10;

struct CellCheck {
  const PlanRequest& request;
  std::uint32_t rules;
  const Column& column;
  RowPlan& plan;

  Value refuse(const std::string& problem, const std::string& value, const std::string& detail = {},
               const std::string& cause = {}) const {
    add_problem(plan.problems, {column.name, problem, value, detail, "", cause});
    return nullptr;
  }
  void note(const std::string& change, const std::string& value, const std::string& detail = {}) const {
    add_problem(plan.fixed, {column.name, change, value, detail});
  }
  // A change if the request applies its fix, and otherwise a problem.
  void add_fixable(Problem problem) const {
    problem.column = column.name;
    auto& list = request.applies(problem.fix) ? plan.fixed : plan.problems;
    add_problem(list, std::move(problem));
  }
  // Accepts `text` in its normal form. The problem is named after the column's type.
  [[nodiscard]] Value accept_if(bool is_valid, const std::string& text, const std::string& form) const {
    if (!is_valid) return refuse(column.type, text);
    if (form != text) note("normalised", text, form);
    return Value(form);
  }
  void note_too_long(const std::string& text) const {
    add_fixable({"", "too_long", text, std::to_string(column.bytes), "shorten",
                 has_chinese(text) && !request.applies("shorten") ? "too_long_chinese" : ""});
  }
  void remove_personal_data(std::string& text) const {
    const Redaction done = redact(text, rules);
    if (!done.first.empty()) add_fixable({"", "personal_data", done.first, "", "redact"});
    if (done.has_cut && request.applies("redact")) note("cut", done.first);
  }
};

// Spreadsheets turn long numbers into 9.13502E+17 or 9.13502E17.
bool is_rounded(const std::string& text) {
  const std::size_t exponent = text.find_first_of("Ee");
  return text.find_first_not_of("0123456789.,Ee+") == std::string::npos && exponent != std::string::npos &&
         (text.find('+') == exponent + 1 || text.find_first_of(".,") == 1);
}

bool is_hex(const std::string& text, std::size_t bytes) {
  return text.size() == 2 * bytes && crypto::from_hex(text);
}

Value read_prose(const CellCheck& cell, const std::string& given) {
  std::string text = given;
  cell.remove_personal_data(text);
  if (text.size() > cell.column.bytes) {
    cell.note_too_long(text);
    text = shortened(text, cell.column.bytes);
    // The cut can leave digits that resemble a phone number.
    if (const Redaction done = redact(text, cell.rules);
        !done.first.empty() && cell.request.applies("shorten"))
      cell.note("personal_data", done.first);
  }
  return Value(text);
}

// Never fixed automatically, because it identifies the row.
Value read_identifier(const CellCheck& cell, const std::string& text) {
  if (is_rounded(text)) return cell.refuse("rounded", text);
  if (text.size() > cell.column.bytes || ledger::find_personal_data(text))
    return cell.refuse("identifier", text, std::to_string(cell.column.bytes));
  return Value(text);
}

Value read_reference(const CellCheck& cell, const std::string& text) {
  const std::string form = one_form(text);
  if (is_rounded(form)) return cell.refuse("rounded", text);
  return cell.accept_if(!form.empty() && !first_unstable_character(text), text, form);
}

Value read_choice(const CellCheck& cell, const std::string& text) {
  const Choices& choices = cell.column.choices;
  const auto found = choices.by_word.find(choice_key(text));
  const auto match = found == choices.by_word.end() ? nearest_frequency(choices, text) : found->second;
  if (!match) return cell.refuse("choice", text, fmt::format("{}", fmt::join(choices.values, ", ")));
  const std::string& value = choices.values[match->position];
  if (match->is_approximate) cell.note("approximated", text, value);
  const auto number = crypto::u64_from_decimal(value);
  return number ? Value(*number) : Value(value);
}

Value read_code(const CellCheck& cell, const std::string& text) {
  const auto labelled = cell.request.labels.find({cell.column.labels, choice_key(text)});
  if (labelled != cell.request.labels.end()) return Value(labelled->second);
  const std::string code = lower_case(text);
  if (ledger::check_purpose(code, {})) return cell.accept_if(true, text, code);
  if (cell.column.labels != "categories") return cell.refuse("code", text);
  const auto categories = categories_in(cell.request.labels, text);
  const auto standard = std::ranges::find(categories, true, &Category::is_standard);
  if (standard == categories.end()) return cell.refuse("code", text);
  cell.note("approximated", text, standard->value);
  return Value(standard->value);
}

Value read_number(const CellCheck& cell, const std::string& text) {
  std::string digits = one_form(text);
  // Removes separators of thousands, from the right.
  for (std::size_t end = digits.size(); end > 4 && (digits[end - 4] == ',' || digits[end - 4] == '\'');
       end -= 4)
    digits[end - 4] = ' ';
  std::erase(digits, ' ');
  const bool is_ambiguous = digits.ends_with(".000");
  const auto number = scaled_decimal(digits, 0);
  return number && !is_ambiguous ? Value(*number) : cell.refuse("number", text);
}

// Requires the sign, because a workbook stores 2% as 0.02.
Value read_percent(const CellCheck& cell, const std::string& text) {
  constexpr std::int64_t kWholePpm = 1'000'000;
  std::string form = one_form(text);
  std::ranges::replace(form, ',', '.');
  if (form == "0") return 0;
  const auto ppm = form.ends_with('%') ? scaled_decimal(form.substr(0, form.size() - 1), 4) : std::nullopt;
  return ppm && *ppm < kWholePpm ? Value(*ppm) : cell.refuse("percent", text);
}

Value read_currency(const CellCheck& cell, const std::string& text) {
  const std::string code = one_form(text);
  if (cell.column.choices.by_word.contains(choice_key(text))) return read_choice(cell, text);
  return cell.accept_if(ledger::currency_decimals(code).has_value(), text, code);
}

Value read_organisation(const CellCheck& cell, const std::string& text) {
  const std::string oid = organisation_in(text);
  if (!oid.empty()) return Value(oid);
  return cell.refuse(is_rounded(text) || may_be_rounded(text) ? "rounded" : "organisation", text);
}

Value read_hex(const CellCheck& cell, const std::string& text) {
  const std::string hex = lower_case(text);
  if (cell.column.field == "possession" && is_hex(hex, crypto::Sm2Signature::kSize)) return Value(hex);
  return is_hex(hex, cell.column.bytes) ? Value(hex)
                                        : cell.refuse("hex", text, std::to_string(2 * cell.column.bytes));
}

// "salted:" marks the keyed digest of personal data.
Value read_digest(const CellCheck& cell, const std::string& text) {
  std::string hex = lower_case(text);
  const bool is_salted = hex.starts_with("salted:");
  if (is_salted || hex.starts_with("sha256:")) hex.erase(0, hex.find(':') + 1);
  if (!is_hex(hex, crypto::Digest::kSize)) {
    if (text.starts_with("file:")) return cell.refuse("digest", text, "", "no_file");
    const auto hashed = cell.column.type == "digest" ? normal_api_address(text) : text;
    // The value is withheld, because the address may contain a password.
    if (!hashed && text.find("://") != std::string::npos) return cell.refuse("digest", "", "", "address");
    if (!hashed) return cell.refuse("digest", text);
    if (cell.column.type == "digest") cell.note("address", text, *hashed);
    hex = crypto::to_hex(crypto::sha256(*hashed).view());
  }
  return boost::json::object{{"suite", 1}, {"salted", is_salted}, {"digest", hex}};
}

Value read_region(const CellCheck& cell, const std::string& text) {
  const std::string code = one_form(text);
  return cell.accept_if(ledger::check_region(cell.rules, code, {}).has_value(), text, code);
}

Value read_industry(const CellCheck& cell, const std::string& text) {
  const std::string code = one_form(text);
  const bool is_valid = ledger::check_industry(cell.rules, code, {}).has_value();
  // 0131 is a kind of farming, but 131 is a kind of manufacturing.
  if (is_valid && code.size() < 4 && code.find_first_of("123456789") == 0) cell.note("no_section", code);
  return cell.accept_if(is_valid, text, code);
}

Value read_link(const CellCheck& cell, const std::string& text) {
  const bool allows_http = cell.column.type == "page";
  const std::string link = ascii_link(text);
  const auto fault = link_fault(link, allows_http, cell.rules);
  if (!fault) {
    if (link != text) cell.note("encoded", text, link);
    return Value(link);
  }
  if (!cell.request.applies("links")) {
    cell.add_fixable({"", "link", text, fault->detail, "links", fault->cause});
    return nullptr;
  }
  const std::string repaired = repaired_link(link, allows_http);
  const bool is_repaired = !link_fault(repaired, allows_http, cell.rules);
  cell.add_fixable(
      {"", "link", text, is_repaired ? repaired : "", "links", is_repaired ? "" : "link_omitted"});
  return is_repaired ? Value(repaired) : Value();
}

Value read_date(const CellCheck& cell, const std::string& text) {
  const auto day = ledger::parse_date(text);
  return day && *day > 0 ? Value(ledger::start_of_day(*day)) : cell.refuse("date", text);
}

// For values whose validity depends on other cells or on the ledger.
Value read_verbatim(const CellCheck&, const std::string& text) { return Value(text); }

// Only a text that the ledger stores or hashes can change. The others are interpreted.
std::string cleaned(const CellCheck& cell, const std::string& text) {
  static const std::set<std::string_view> kept{"text",     "list", "identifier", "reference",
                                               "document", "link", "page"};
  std::string clean = clean_text(text);
  if (clean != text && kept.contains(cell.column.type)) {
    for (const std::string& change : text_changes(text)) cell.note(change, text);
  }
  return clean;
}

struct CellType {
  Value (*read)(const CellCheck&, const std::string&);
  // Of a list. The weak ones apply only to a text without line breaks and strong ones.
  std::u32string_view separators = {}, weak_separators = {};
};

const CellType& cell_type(const Column& column) {
  static const std::map<std::string_view, CellType> types{{"text", {&read_prose}},
                                                          {"list", {&read_prose, U";；|", U",，、"}},
                                                          {"choice", {&read_choice}},
                                                          {"choices", {&read_choice, U";；|,，、/"}},
                                                          {"code", {&read_code}},
                                                          {"codes", {&read_code, U";；|,，、"}},
                                                          {"id", {&read_verbatim}},
                                                          {"titles", {&read_verbatim, U";；"}},
                                                          {"identifier", {&read_identifier}},
                                                          {"reference", {&read_reference}},
                                                          {"number", {&read_number}},
                                                          {"percent", {&read_percent}},
                                                          {"amount", {&read_verbatim}},
                                                          {"currency", {&read_currency}},
                                                          {"date", {&read_date}},
                                                          {"organisation", {&read_organisation}},
                                                          {"region", {&read_region}},
                                                          {"industry", {&read_industry}},
                                                          {"digest", {&read_digest}},
                                                          {"document", {&read_digest}},
                                                          {"hex", {&read_hex}},
                                                          {"link", {&read_link}},
                                                          {"page", {&read_link}}};
  return types.at(column.type);
}

void sort_for_ledger(const Column& column, std::vector<std::string>& items) {
  if (column.type == "codes") std::ranges::sort(items);
  if (column.type == "choices")
    std::ranges::sort(
        items, {}, [&](const std::string& item) { return std::ranges::find(column.choices.values, item); });
}

Value read_list(const CellCheck& cell, const CellType& type, CellTexts given) {
  if (!given.is_array) given.texts = split_items(given.texts.front(), type.separators);
  if (!given.is_array && given.texts.size() == 1)
    given.texts = split_items(given.texts.front(), type.weak_separators);
  std::vector<std::string> items;
  std::set<std::string> seen;
  for (const std::string& text : given.texts) {
    const Value item = type.read(cell, cleaned(cell, text));
    if (!item.is_string()) continue;
    if (seen.emplace(item.get_string()).second) {
      items.emplace_back(item.get_string());
    } else if (cell.column.type == "list") {
      cell.note("repeated", std::string(item.get_string()));
    }
  }
  if (const std::uint64_t most = cell.column.most; most != 0 && items.size() > most) {
    // Dropping an input or a purpose would change the terms.
    if (cell.column.type != "list")
      return cell.refuse("too_many", std::to_string(items.size()), std::to_string(most));
    cell.add_fixable({"", "too_many", std::to_string(items.size()), std::to_string(most), "shorten"});
    items.resize(most);
  }
  sort_for_ledger(cell.column, items);
  return items.empty() ? Value() : Value(boost::json::array(items.begin(), items.end()));
}

}  // namespace

Value cell_value(const PlanRequest& request, std::uint32_t rules, const Column& column, const Value& cell,
                 RowPlan& plan) {
  const CellCheck check{request, rules, column, plan};
  // Row::member() compares the names, which the ledger never receives.
  if (column.type == "organisation_name") return nullptr;
  CellTexts given = cell_texts(cell, request.language, column.type == "organisation" ? "identifier" : "");
  if (!given.is_understood) return check.refuse("structure", boost::json::serialize(cell));
  if (given.texts.empty()) return nullptr;
  const CellType& type = cell_type(column);
  const bool is_list = !type.separators.empty();
  // Each of a dataset's distributions can repeat a value.
  if (std::set<std::string> seen; !is_list)
    std::erase_if(given.texts, [&](const std::string& one) { return !seen.insert(one).second; });
  // A dataset can have several themes and links, of which the ledger stores one.
  if (!is_list && given.texts.size() > 1 && (type.read == &read_code || type.read == &read_link)) {
    check.note("first_value", given.texts.front());
    given.texts.resize(1);
  }
  const std::string text = fmt::format("{}", fmt::join(given.texts, "; "));
  if (text.size() > kCellBytesMax) {
    // Prose can still be shortened to its column's limit.
    if (column.type != "text") return check.refuse("too_long", text, std::to_string(kCellBytesMax));
    check.note_too_long(text);
  }
  if (is_list) return read_list(check, type, std::move(given));
  return type.read(check, cleaned(check, shortened(text, kCellBytesMax)));
}

std::string organisation_in(std::string_view text) {
  const auto as_code = [](std::string oid) {
    if (oid.starts_with("LEI:")) oid.erase(0, ledger::kLeiPrefix.size());
    if (ledger::is_lei(oid)) oid.insert(0, ledger::kLeiPrefix);
    return ledger::check_oid(oid) ? oid : std::string();
  };
  if (std::string whole = as_code(one_form(text)); !whole.empty()) return whole;
  std::vector<std::string> words;
  boost::split(words, text, !boost::is_alnum(std::locale::classic()));
  std::set<std::string> codes;
  for (const std::string& word : words) codes.insert(as_code(one_form(word)));
  codes.erase("");
  return codes.size() == 1 ? *codes.begin() : "";
}

std::optional<std::int64_t> scaled_decimal(std::string_view text, unsigned decimals) {
  constexpr std::int64_t kLargest = 9'000'000'000'000'000;
  const std::size_t point = text.find('.');
  std::string fraction(point == std::string_view::npos ? "" : text.substr(point + 1));
  if (text.empty() || point == 0 || fraction.find_first_not_of('0', decimals) != std::string::npos)
    return std::nullopt;
  fraction.resize(decimals, '0');
  std::int64_t value = 0;
  for (const char digit : std::string(text.substr(0, point)) + fraction) {
    if (digit < '0' || digit > '9') return std::nullopt;
    value = value * 10 + (digit - '0');
    if (value > kLargest) return std::nullopt;
  }
  return value;
}

void add_problem(std::vector<Problem>& problems, Problem problem) {
  constexpr std::size_t kExcerptBytes = 60, kDetailBytes = 1'000;
  const auto is_same = [&](const Problem& one) {
    return one.column == problem.column && one.problem == problem.problem;
  };
  if (std::ranges::any_of(problems, is_same)) return;
  problem.value = shortened(problem.value, kExcerptBytes);
  problem.detail = shortened(problem.detail, kDetailBytes);
  problem.refusal = problem.refusal.filtered(
      [](std::string_view text) { return shortened(std::string(text), kDetailBytes); });
  problems.push_back(std::move(problem));
}

}  // namespace circula::node::imports
