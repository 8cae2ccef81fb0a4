#include "cli/records/worded_body.h"

#include <algorithm>

#include "cli/client/node_client.h"
#include "cli/shell/amount.h"
#include "cli/shell/end_text.h"
#include "cli/shell/quoted_text.h"
#include "ledger/values/currency.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

constexpr std::size_t kDigestShown = 16;  // hex digits

// Paths are made from fields of a record: a text in one of them must not ask for something else.
bool is_plain_path(std::string_view path) {
  return path.find("..") == std::string_view::npos && std::ranges::all_of(path, [](char c) {
           return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                  std::string_view("-_/@.:").find(c) != std::string_view::npos;
         });
}

// Of "919900000000000106" and "lei:5299…"; a full stop ends a sentence.
bool is_in_code(char c) {
  return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == ':';
}

}  // namespace

std::string with_names(std::string_view text, const Telling& telling) {
  std::string named;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && is_in_code(text[end])) ++end;
    const std::string word(text.substr(at, std::max<std::size_t>(end - at, 1)));
    const bool has_name = at > 0 && text[at - 1] == '(';  // it stands before its code
    named += !has_name && ledger::check_oid(word) ? telling.organisation(word) : word;
    at += word.size();
  }
  return named;
}

ledger::Error with_names(ledger::Error refusal, const Telling& telling) {
  refusal.detail = with_names(refusal.detail, telling);
  return refusal;
}

std::string percent_text(std::uint64_t ppm) {
  constexpr std::uint64_t kPpmOfPercent = 10'000;
  std::string part = std::to_string(kPpmOfPercent + ppm % kPpmOfPercent).substr(1);
  while (!part.empty() && part.back() == '0') part.pop_back();
  return std::to_string(ppm / kPpmOfPercent) + (part.empty() ? "" : "." + part) + "%";
}

WordedBody WordedBody::below(std::string_view name) const { return {object_at(fields_, name), *telling_}; }

WordedBody WordedBody::item(std::string_view list, std::size_t at) const {
  const boost::json::array& items = array_at(fields_, list);
  return {at < items.size() ? object_in(items[at]) : boost::json::object{}, *telling_};
}

std::string WordedBody::code(std::string_view name) const { return code_text(text_at(fields_, name)); }

std::string WordedBody::quoted(std::string_view name) const { return quoted_text(text_at(fields_, name)); }

std::string WordedBody::listed(std::string_view name) const {
  std::string text;
  for (const boost::json::value& item : array_at(fields_, name)) {
    const boost::json::object one{{"item", item}};
    text += (text.empty() ? "" : ", ") + code_text(text_at(one, "item"));
  }
  return text;
}

std::string WordedBody::organisation(std::string_view name) const {
  std::string oid = text_at(fields_, name);
  if (oid.empty()) return oid;
  return ledger::check_oid(oid) ? telling_->organisation(oid) : quoted_text(oid);
}

std::string WordedBody::object(std::string_view name) const {
  const std::string id = text_at(fields_, name);
  return ledger::parse_object_name(id) ? telling_->object(id) : code_text(id);
}

std::string WordedBody::key(std::string_view name) const {
  return code_text(text_at(fields_, name).substr(0, kDigestShown)) + "…";
}

std::string WordedBody::paper(std::string_view name) const {
  const std::string digest = text_at(object_at(fields_, name), "digest");
  const auto typed = telling_->texts.find(digest);
  return typed == telling_->texts.end() ? "with the digest " + digest.substr(0, kDigestShown) + "…"
                                        : quoted_text(typed->second);
}

std::string WordedBody::time(std::string_view name) const {
  constexpr std::string_view kMidnight = "T00:00:00+08:00";
  const std::string text = text_at(fields_, name);
  return text.ends_with(kMidnight) ? text.substr(0, text.size() - kMidnight.size()) : text;
}

std::string WordedBody::last_valid(std::string_view name) const {
  const auto end = ledger::parse_time(text_at(fields_, name));
  return end ? last_valid_text(*end) : std::string();
}

std::string WordedBody::holders(std::string_view name) const {
  std::string text;
  for (std::size_t at = 0; at < array_at(fields_, name).size(); ++at) {
    const WordedBody holder = item(name, at);
    text += (text.empty() ? "" : ", ") + holder.organisation("oid") + " " +
            percent_text(number_at(holder.fields(), "ppm"));
  }
  return text;
}

std::int64_t WordedBody::minor(std::string_view name) const { return signed_at(fields_, name); }

std::string WordedBody::amount(std::string_view name) const {
  return amount_text(minor(name), code("currency"));
}

std::string WordedBody::amount(std::string_view name, const std::string& told_currency) const {
  std::string counted = std::to_string(minor(name)) + " minor units";
  if (!ledger::currency_decimals(told_currency)) return counted;
  return amount_text(minor(name), told_currency) + " (" + counted + ")";
}

WordedBody WordedBody::told(const std::string& path) const {
  return {is_plain_path(path) ? telling_->fields(path) : boost::json::object{}, *telling_};
}

}  // namespace circula::cli
