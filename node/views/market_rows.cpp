#include "node/views/market_rows.h"

#include <charconv>
#include <map>

#include "crypto/encoding.h"
#include "node/views/market_sales.h"

namespace circula::node::views {
namespace {

using ledger::Bytes;
using ledger::ByteView;
using ledger::KeyRange;
using ledger::Result;
using ledger::WriteBatch;
using ledger::WriteBehind;

constexpr std::size_t kMonthCharacters = 7;
constexpr std::size_t kRowMark = 2;  // 'm' and the kind of the row

Bytes row_key(char kind, std::string_view rest) {
  const std::string key = std::string{'m', kind} + std::string(rest);
  return {key.begin(), key.end()};
}

Result<std::string> text_row(const WriteBehind& rows, const Bytes& key) {
  const auto row = rows.get(key);
  if (!row) return row.error();
  return *row ? std::string(crypto::as_text(**row)) : std::string();
}

template <class Message>
Result<Message> message_row(const WriteBehind& rows, const Bytes& key) {
  const auto text = text_row(rows, key);
  if (!text) return text.error();
  Message message;
  message.ParseFromString(*text);
  return message;
}

std::int64_t number_of(std::string_view text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

std::string sales_key(std::string_view currency, std::string_view month) {
  return std::string(currency) + "/" + std::string(month);
}

// Rows whose keys begin with `prefix`, from `begin` on, which begins so, too.
KeyRange rest_of(char kind, std::string_view prefix, std::string_view begin) {
  KeyRange range = KeyRange::prefix(row_key(kind, prefix));
  range.begin = row_key(kind, begin);
  return range;
}

// The first text behind `text`.
std::string behind(std::string_view text) { return std::string(text) + '\0'; }

}  // namespace

Result<proto::MarketSpans> counted_as(const WriteBehind& rows, std::string_view subject) {
  return message_row<proto::MarketSpans>(rows, row_key('p', subject));
}

Result<void> count_as(WriteBehind& rows, std::string_view subject, const proto::MarketSpans& spans) {
  const auto before = counted_as(rows, subject);
  if (!before) return before.error();
  std::map<std::string, std::int64_t> changes;  // by month and figure
  const auto add = [&changes](const proto::MarketSpans& all, std::int64_t sign) {
    for (const proto::MarketSpan& span : all.spans()) {
      changes[span.from() + span.figure()] += sign;
      if (!span.to().empty()) changes[span.to() + span.figure()] -= sign;
    }
  };
  add(*before, -1);
  add(spans, 1);
  WriteBatch changed;
  changed.put(row_key('p', subject), crypto::as_bytes(spans.SerializeAsString()));
  for (const auto& [figure, change] : changes) {
    if (change == 0) continue;
    const Bytes key = row_key('c', figure);
    const auto stored = text_row(rows, key);
    if (!stored) return stored.error();
    changed.put(key, crypto::as_bytes(std::to_string(number_of(*stored) + change)));
  }
  rows.publish(changed);
  return {};
}

Result<std::string> used_since(const WriteBehind& rows, std::string_view asset) {
  return text_row(rows, row_key('u', asset));
}

void use_since(WriteBehind& rows, std::string_view asset, std::string_view month) {
  rows.publish(row_key('u', asset), crypto::as_bytes(month));
}

Result<void> count_sale(WriteBehind& rows, std::string_view subject, std::string_view currency,
                        std::string_view month, const proto::MarketSale& sale, std::uint64_t pair) {
  const Bytes month_key = row_key('s', sales_key(currency, month));
  auto sales = message_row<proto::MarketMonth>(rows, month_key);
  if (!sales) return sales.error();
  add_sale(*sales, sale.exchange());
  WriteBatch counted;
  for (const proto::MarketGiven& given : sale.given()) {
    const Bytes key = row_key('t', sales_key(currency, month) + "/" + sale.exchange() + "/" +
                                       std::to_string(given.role()) + "/" + std::to_string(pair));
    const auto before = text_row(rows, key);
    if (!before) return before.error();
    const std::int64_t total_minor = capped_sum(number_of(*before), given.amount_minor());
    counted.put(key, crypto::as_bytes(std::to_string(total_minor)));
    add_given(*sales, {sale.exchange(), given.role(), pair, given.amount_minor(), total_minor});
  }
  counted.put(row_key('e', subject), {});
  counted.put(row_key('d', sales_key(currency, month) + "/" + std::string(subject)),
              crypto::as_bytes(sale.SerializeAsString()));
  counted.put(month_key, crypto::as_bytes(sales->SerializeAsString()));
  rows.publish(counted);
  return {};
}

Result<bool> is_counted(const WriteBehind& rows, std::string_view subject) {
  const auto row = rows.get(row_key('e', subject));
  if (!row) return row.error();
  return row->has_value();
}

Result<void> each_counted(const WriteBehind& rows, std::string_view kind, std::string_view after,
                          const VisitCounted& visit) {
  const KeyRange range = rest_of('p', kind, after.empty() ? std::string(kind) : behind(after));
  return rows.scan(range, ledger::Direction::kForward, [&visit](ByteView key, ByteView value) {
    proto::MarketSpans spans;
    spans.ParseFromString(std::string(crypto::as_text(value)));
    return visit(crypto::as_text(key).substr(kRowMark), spans);
  });
}

Result<void> each_sale(const WriteBehind& rows, std::string_view currency, std::string_view from,
                       std::string_view after, const VisitSale& visit) {
  const std::string of_currency = sales_key(currency, {});
  const KeyRange range =
      rest_of('d', of_currency, of_currency + (after.empty() ? std::string(from) : behind(after)));
  return rows.scan(range, ledger::Direction::kForward, [&](ByteView key, ByteView value) {
    const std::string_view of = crypto::as_text(key).substr(kRowMark + of_currency.size());
    proto::MarketSale sale;
    sale.ParseFromString(std::string(crypto::as_text(value)));
    return visit(of.substr(0, kMonthCharacters), of.substr(kMonthCharacters + 1), sale);
  });
}

Result<void> each_change(const WriteBehind& rows, const VisitChange& visit) {
  return rows.scan(KeyRange::prefix(row_key('c', {})), ledger::Direction::kForward,
                   [&visit](ByteView key, ByteView value) {
                     const std::string_view of = crypto::as_text(key).substr(kRowMark);
                     visit(of.substr(0, kMonthCharacters), of.substr(kMonthCharacters),
                           number_of(crypto::as_text(value)));
                     return true;
                   });
}

Result<void> each_month(const WriteBehind& rows, const VisitMonth& visit) {
  return rows.scan(KeyRange::prefix(row_key('s', {})), ledger::Direction::kForward,
                   [&visit](ByteView key, ByteView value) {
                     const std::string_view of = crypto::as_text(key).substr(kRowMark);
                     proto::MarketMonth sales;
                     sales.ParseFromString(std::string(crypto::as_text(value)));
                     const std::size_t slash = of.find('/');
                     visit(of.substr(0, slash), of.substr(slash + 1), sales);
                     return true;
                   });
}

}  // namespace circula::node::views
