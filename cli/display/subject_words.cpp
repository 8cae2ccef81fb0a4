#include "cli/display/subject_words.h"

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <vector>

#include "cli/display/sheet_text.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/json_fields.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "ledger/format/subject.h"
#include "ledger/values/currency.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/unit_price.h"

namespace circula::cli {
namespace {

using ledger::SubjectKind;

std::vector<std::string> key_parts_of(const ledger::SubjectKey& subject) {
  std::vector<std::string> parts;
  for (std::size_t begin = 0;;) {
    const auto slash = subject.find('/', begin);
    parts.push_back(subject.substr(begin, slash - begin));
    if (slash == std::string::npos) return parts;
    begin = slash + 1;
  }
}

// Fields that hold what their author wrote, where an id is no more than a text; and the id of what is shown.
bool stays_as_it_is(std::string_view name) {
  constexpr std::array<std::string_view, 7> kFree{"code", "name", "title", "summary", "note", "reason", "id"};
  return std::ranges::find(kFree, name) != kFree.end();
}

// As json_view() tells them from durations: "x" stands beside the "x_s" of a point in time.
bool is_point_in_time(std::string_view name, const boost::json::value& value) {
  constexpr std::uint64_t kTimeFrom = 946'684'800;  // 2000-01-01
  const std::uint64_t unit = name.ends_with("_ms") ? 1000 : 1;
  if (unit == 1 && !name.ends_with("_s")) return false;
  const auto number = value.is_string() ? crypto::u64_from_decimal(std::string_view(value.get_string()))
                                        : crypto::Result<std::uint64_t>(crypto::malformed(""));
  return number && *number >= kTimeFrom * unit;
}

std::optional<std::uint64_t> ppm_of(const boost::json::value& value) {
  if (value.is_uint64()) return value.get_uint64();
  if (value.is_int64() && value.get_int64() >= 0) return static_cast<std::uint64_t>(value.get_int64());
  return std::nullopt;
}

// "@provider 60%, @vendor-b 40%" of a list of shares; empty for any other value.
std::string holders_in(const boost::json::value& value, const NameOf& name_of) {
  const auto* list = value.if_array();
  std::string text;
  for (std::size_t at = 0; list != nullptr && at < list->size(); ++at) {
    const auto* holder = (*list)[at].if_object();
    const auto* oid = holder == nullptr || holder->size() != 2 ? nullptr : holder->if_contains("oid");
    const auto* share = oid == nullptr ? nullptr : holder->if_contains("ppm");
    const auto ppm = share == nullptr ? std::nullopt : ppm_of(*share);
    if (!ppm || !oid->is_string() || !ledger::check_oid(std::string_view(oid->get_string()))) return {};
    text += (text.empty() ? "" : ", ") + name_of(std::string(oid->get_string())) + " " + share_text(*ppm);
  }
  return text;
}

// "Available funds of @buyer at @exchange-a (CNY)", as statements call it.
std::string account_text(const std::vector<std::string>& parts, const NameOf& name_of) {
  const std::string& owner = parts[2];
  const auto at = std::min(owner.find('@'), owner.size());
  StatementSheet sheet;
  sheet.account = parts[1];
  sheet.owner = owner.substr(0, at);
  sheet.exchange = owner.substr(std::min(at + 1, owner.size()));
  return with_remark(sheet_title(sheet, name_of), parts[3]);
}

// The scope of each freeze of money, in which an empty exchange means all. Empty for any other field.
std::string frozen_accounts_text(std::string_view field, const boost::json::value& value,
                                 const NameOf& name_of) {
  if (field != "accounts" || !value.is_array()) return {};
  std::vector<std::string> freezes;
  for (const boost::json::value& item : value.get_array()) {
    if (!object_in(item).contains("reg_order")) return {};
    const auto code = [&item](std::string_view name) {
      return shown_sentence(text_at(object_in(item), name));
    };
    const std::string scope = text_at(object_in(item), "exchange").empty()
                                  ? tr("all exchanges and currencies")
                                  : name_of(code("exchange")) + " " + code("currency");
    freezes.push_back(
        tr("{} (order {} by {})", scope, name_of(code("reg_order")), name_of(code("regulator"))));
  }
  return enumerated(freezes);
}

// Empty unless the field contains purposes or a category.
std::string labelled_codes(std::string_view field, const boost::json::value& value) {
  if (field != "purpose" && field != "purposes" && field != "category") return {};
  std::vector<std::string> labels;
  for (const boost::json::value& code : value.is_array() ? value.get_array() : boost::json::array(1, value)) {
    if (!code.is_string() || code.get_string().empty()) return {};
    labels.push_back(labelled_code(field == "category" ? "categories" : "purposes", code.get_string()));
  }
  return enumerated(labels);
}

}  // namespace

NameOf names_for_people(Names& names) {
  return
      [&names](const std::string& id) { return subject_kind(id) ? names.titled(id) : names.described(id); };
}

std::string share_text(std::uint64_t ppm) {
  constexpr std::uint64_t kPpmPerPercent = 10'000;
  std::string text = std::to_string(ppm / kPpmPerPercent);
  if (const std::uint64_t rest = ppm % kPpmPerPercent; rest > 0) {
    std::string decimals = std::to_string(kPpmPerPercent + rest).substr(1);
    decimals.erase(decimals.find_last_not_of('0') + 1);
    text += "." + decimals;
  }
  return text + "%";
}

std::string right_text(char letter, const std::string& object) {
  if (letter == 'H') return tr("the right to hold {}", object);
  return letter == 'U' ? tr("the right to use {}", object) : tr("the right to operate {}", object);
}

std::string object_in(const ledger::SubjectKey& subject) {
  const auto parts = key_parts_of(subject);
  // A title has many attestations, so its id alone would misstate a proof of absence.
  if (parts.front() == "attestation" || parts.front() == "filing") return {};
  const auto kind = ledger::object_of(parts.front());
  const auto id = parts.size() > 1 && kind ? crypto::fixed_from_hex<ledger::ObjectId>(parts[1])
                                           : crypto::Result<ledger::ObjectId>(crypto::malformed(""));
  return id ? ledger::object_text(*kind, *id) : std::string{};
}

std::string currency_in(const ledger::SubjectKey& subject) {
  const auto kind = ledger::find_kind(subject);
  if (kind != SubjectKind::kIncome && kind != SubjectKind::kAccount && kind != SubjectKind::kBank &&
      kind != SubjectKind::kPosition)
    return {};
  return subject.substr(subject.rfind('/') + 1);
}

std::string currency_named(const boost::json::value& message, std::string otherwise) {
  if (const auto* object = message.if_object()) {
    for (const auto& [name, item] : *object) {
      if (name == "currency" && item.is_string()) return std::string(item.get_string());
      std::string found = currency_named(item);
      if (!found.empty()) return found;
    }
  }
  return otherwise;
}

std::string subject_text(const ledger::SubjectKey& subject, const NameOf& name_of) {
  if (!ledger::is_subject_key(subject)) return quoted_text(subject);
  const auto parts = key_parts_of(subject);
  const std::string object = object_in(subject);
  switch (ledger::kind_of(subject)) {
    case SubjectKind::kOrg:
      return name_of(parts[1]);
    case SubjectKind::kRight:
      return right_text(parts[2].front(), name_of(object));
    case SubjectKind::kOperated:
      return tr("Authorised operation of {}", name_of(object));
    case SubjectKind::kPledged:
      return tr("Pledges of {}", name_of(object));
    case SubjectKind::kPosition:
      return with_remark(tr("Clearing position of {}", name_of(parts[1])), parts[2]);
    case SubjectKind::kIncome:
      return with_remark(tr("Income of {}", name_of(parts[1])), parts[2]);
    case SubjectKind::kAccount:
      return account_text(parts, name_of);
    case SubjectKind::kAsset:
    case SubjectKind::kProduct:
      return term_text(parts.front(), "subjects") + " " +
             (parts.size() > 2 ? tr("{}, version {}", name_of(object), parts[2]) : name_of(object));
    default:
      break;
  }
  std::string text = term_text(parts.front(), "subjects");
  std::ranges::replace(text, '_', ' ');
  if (object.empty()) return text + " " + subject.substr(parts.front().size() + 1);
  text += " " + object;
  for (std::size_t at = 2; at < parts.size(); ++at) text += "/" + parts[at];
  return text;
}

WordsFor field_words(std::string currency, NameOf name_of) {
  return [currency = std::move(currency), name_of = std::move(name_of)](
             std::string_view name, const boost::json::value& value) -> std::optional<FieldWords> {
    const auto without = [name](std::size_t suffix) {
      return std::string(name.substr(0, name.size() - suffix));
    };
    constexpr std::string_view kMinor = "_minor", kMicros = "_micros", kPpm = "ppm";
    if (const std::string holders = holders_in(value, name_of); !holders.empty())
      return FieldWords{std::string(name), holders};
    if (const std::string frozen = frozen_accounts_text(name, value, name_of); !frozen.empty())
      return FieldWords{std::string(name), frozen};
    if (const std::string labels = labelled_codes(name, value); !labels.empty())
      return FieldWords{std::string(name), labels};
    if (name == "grade" && value == 0) return FieldWords{"grade", tr("not graded")};
    if (name == "retention_days" && value.is_number())
      return FieldWords{std::string(name), value == 0
                                               ? tr("not set (no duty to erase)")
                                               : tr("{} (after use ends)", boost::json::serialize(value))};
    if (is_point_in_time(name, value)) return FieldWords{};  // the same time stands beside it
    if (const auto ppm = ppm_of(value); ppm && name.ends_with(kPpm))
      return FieldWords{name == kPpm ? "share" : without(kPpm.size() + 1), share_text(*ppm)};
    const auto* text = value.if_string();
    if (text == nullptr) return std::nullopt;
    if (is_exclusive_end(name) && text->ends_with("+08:00")) {
      if (const auto end = ledger::parse_time(std::string_view(*text)))
        return FieldWords{std::string(name), end_instant_text(*end)};
    }
    if ((name.ends_with(kMinor) || name.ends_with(kMicros)) && ledger::currency_decimals(currency)) {
      const auto amount = amount_at({{name, value}}, name);
      if (!amount) return std::nullopt;
      if (name.ends_with(kMinor)) return FieldWords{without(kMinor.size()), amount_text(*amount, currency)};
      return FieldWords{without(kMicros.size()), ledger::unit_price_text(*amount, currency)};
    }
    const std::string id(*text);
    if (stays_as_it_is(name) || (!ledger::check_oid(id) && !ledger::parse_object_name(id)))
      return std::nullopt;
    return FieldWords{std::string(name), name_of(id)};
  };
}

}  // namespace circula::cli
