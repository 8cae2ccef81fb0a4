#include "cli/feed/sql_rows.h"

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "ledger/families.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

using SqlTables = std::map<std::string_view, SqlRows>;

// Appends one row, which ends when the writer does. Empty and missing values are NULL.
class CopyRow {
 public:
  explicit CopyRow(std::string& rows) : rows_(rows) {}
  CopyRow(const CopyRow&) = delete;
  CopyRow& operator=(const CopyRow&) = delete;
  ~CopyRow() { rows_.back() = '\n'; }

  CopyRow& text(std::string_view text) {
    if (text.empty()) rows_ += "\\N";
    while (!text.empty()) {
      const auto plain = static_cast<std::size_t>(
          std::ranges::find_if(text, [](unsigned char c) { return c == '\\' || c < ' '; }) - text.begin());
      rows_ += text.substr(0, plain);
      if (plain == text.size()) break;
      rows_ +=
          text[plain] == '\0' ? "\uFFFD" : "\\x" + crypto::to_hex(crypto::as_bytes(text.substr(plain, 1)));
      text.remove_prefix(plain + 1);
    }
    rows_ += '\t';
    return *this;
  }

  // A field whose name ends in "_s" is a time.
  CopyRow& fields(const boost::json::object& object, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names) {
      if (!name.ends_with("_s")) {
        text(text_at(object, name));
        continue;
      }
      const std::int64_t seconds = signed_at(object, name);
      text(seconds == 0 ? std::string() : ledger::format_time(seconds));
    }
    return *this;
  }

  // PostgreSQL cannot store U+0000, and one rejected value would stop the feed for good.
  template <class Json>
  CopyRow& json(const Json& value) {
    std::string serialised = boost::json::serialize(value);
    for (auto at = serialised.find('\\'); at != std::string::npos; at = serialised.find('\\', at + 2)) {
      if (serialised.compare(at + 1, 5, "u0000") == 0) serialised.replace(at + 1, 5, "ufffd");
    }
    return text(serialised);
  }

 private:
  std::string& rows_;
};

void add_record_row(SqlTables& tables, std::uint64_t index, const FeedEntry& entry) {
  const auto* record = std::get_if<ledger::RecordEntry>(&entry.entry);
  if (record == nullptr) return;
  const ledger::RecordType* type = ledger::rule_book().find_record_type(record->type, record->type_version);
  const auto code = ledger::code_from_number(record->outcome);
  CopyRow(tables["records"].text)
      .text(std::to_string(index))
      .text(ledger::format_time_ms(entry.time_ms))
      .text(crypto::to_hex(record->record_id.view()))
      .text(type != nullptr ? std::string(type->name) : std::to_string(record->type))
      .text(code ? std::string(ledger::name(*code)) : std::to_string(record->outcome));
}

// "as-…/H" and "<oid>/CNY".
std::pair<std::string, std::string> id_parts(const boost::json::object& change) {
  const std::string id = text_at(change, "id");
  const std::size_t slash = id.find('/');
  return {id.substr(0, slash), slash == std::string::npos ? "" : id.substr(slash + 1)};
}

void add_holding_rows(SqlTables& tables, const boost::json::object& change) {
  const auto [title, right] = id_parts(change);
  for (const boost::json::value& holder : array_at(object_at(change, "value"), "holders"))
    CopyRow(tables["holdings"].text)
        .text(title)
        .text(right)
        .fields(change, {"version", "index", "time"})
        .fields(object_in(holder), {"oid", "ppm"});
}

void add_income_rows(SqlTables& tables, const boost::json::object& change) {
  const auto [payee, currency] = id_parts(change);
  const boost::json::object& booked = object_at(object_at(change, "effect"), "fields");
  std::size_t number = 0;
  for (const boost::json::value& line : array_at(booked, "lines")) {
    const std::string amount = text_at(object_in(line), "amount_minor");
    CopyRow(tables["income_lines"].text)
        .text(payee)
        .text(currency)
        .fields(change, {"index"})
        .text(std::to_string(++number))
        .fields(change, {"time"})
        .fields(booked, {"cause", "event", "contract", "payer", "exchange"})
        .fields(object_in(line), {"product", "agreement", "kind"})
        .text(amount.empty() ? "0" : amount);  // the effect is verified, and omits 0
  }
}

void add_history_rows(SqlTables& tables, const boost::json::object& change) {
  const boost::json::object& effect = object_at(change, "effect");
  CopyRow(tables["changes"].text)
      .fields(change, {"subject", "version", "index", "time", "source"})
      .fields(effect, {"name"})
      .json(object_at(effect, "fields"));
  const std::string kind = text_at(change, "kind");
  if (kind == "right") add_holding_rows(tables, change);
  if (kind == "income") add_income_rows(tables, change);
}

void add_state_rows(SqlTables& tables, const boost::json::object& change, bool is_new) {
  const auto row_in = [&](std::string_view table, std::string_view key = "id") {
    SqlRows& rows = tables[table];
    rows.key = key;
    if (!is_new) rows.replaced.emplace_back(text_at(change, key));
    return CopyRow(rows.text);
  };
  const boost::json::object& value = object_at(change, "value");
  row_in("subjects", "subject")
      .fields(change, {"subject", "kind", "id", "version", "index", "time"})
      .json(value);

  const std::string kind = text_at(change, "kind");
  const auto [id, part] = id_parts(change);
  if (!part.empty()) return;  // such as a product's version
  if (kind == "org") {
    row_in("organisations")
        .text(id)
        .fields(object_at(value, "profile"), {"name", "region", "industry"})
        .json(array_at(value, "kinds"))
        .fields(value, {"status", "admitted_by"});
  } else if (kind == "asset" || kind == "product") {
    const bool is_asset = kind == "asset";
    row_in("titles")
        .text(id)
        .text(kind)
        .fields(is_asset ? object_at(value, "description") : value,
                {"title", "grade", "asset_class", "personal_information", "region", "industry"})
        .fields(value,
                {is_asset ? "applicant" : "maker", "status", "registrar", "certificate", "valid_to_s"});
  } else if (kind == "listing") {
    row_in("listings")
        .text(id)
        .fields(value, {"exchange", "product", "product_version", "model", "currency", "price_minor",
                        "status", "from_s", "to_s"});
  } else if (kind == "contract") {
    row_in("contracts")
        .text(id)
        .fields(value, {"seller", "buyer", "exchange", "product", "listing", "signed_at_s", "currency",
                        "total_minor", "status"});
  } else if (kind == "event") {
    row_in("settlements")
        .text(id)
        .fields(value, {"contract", "milestone", "seller", "buyer", "exchange", "product", "time_s",
                        "currency", "gross_minor", "refunded_minor"});
  }
}

}  // namespace

SqlTables sql_rows(const FeedPage& page) {
  struct Latest {
    const boost::json::object* change = nullptr;
    bool is_new = false;  // created in this page
  };
  std::map<std::string, Latest> subjects;  // in the order of the primary key
  SqlTables tables;
  std::uint64_t index = page.first;
  for (const FeedEntry& entry : page.entries) add_record_row(tables, index++, entry);
  for (const boost::json::value& item : page.changes()) {
    const boost::json::object& change = object_in(item);
    add_history_rows(tables, change);
    Latest& latest = subjects[text_at(change, "subject")];
    latest = {&change, latest.is_new || number_at(change, "version") == 1};
  }
  for (const auto& [subject, latest] : subjects) add_state_rows(tables, *latest.change, latest.is_new);
  return tables;
}

std::string duty_rows(const boost::json::array& duties) {
  std::string rows;
  for (const boost::json::value& duty : duties)
    CopyRow(rows).fields(object_in(duty), {"subject", "action", "occasion", "owed_by", "owed_to", "title",
                                           "due", "done", "status"});
  return rows;
}

}  // namespace circula::cli
