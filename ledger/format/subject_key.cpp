#include "ledger/format/subject_key.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/format/subject.h"
#include "ledger/values/calendar.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"

namespace circula::ledger {
namespace {

// A part of a key, by what may stand in it.
enum class Part : char {
  kId = 'i',        // 16 bytes in hex
  kDigest = 'd',    // 32 bytes in hex: a key, a digest
  kRight = 'r',     // H, U or O
  kNumber = 'n',    // decimal
  kCurrency = 'c',  // three capital letters
  kOid = 'o',       // an organisation's code, with its check character
  kSerial = 's',    // a certificate's number, with its check character
  kPeriod = 'p',    // a day, month or year
  kAccount = 'k',   // "avail" and the other kinds
  kPlace = 'x',     // <oid>@<exchange>
  kName = 'a',      // anything that may stand in a key, but a slash
};

bool is_part(std::string_view text, Part part) {
  switch (part) {
    case Part::kId:
      return crypto::fixed_from_hex<ShortId>(text).has_value();
    case Part::kDigest:
      return crypto::fixed_from_hex<Digest>(text).has_value();
    case Part::kRight:
      return text == "H" || text == "U" || text == "O";
    case Part::kNumber:
      return crypto::u64_from_decimal(text).has_value();
    case Part::kCurrency:
      return text.size() == 3 && std::ranges::all_of(text, [](char c) { return c >= 'A' && c <= 'Z'; });
    case Part::kOid:
      return check_oid(text).has_value();
    case Part::kSerial:
      return parse_certificate_number(text).has_value();
    case Part::kPeriod:
      return parse_period(text).has_value();
    case Part::kAccount: {
      constexpr AccountKind kKinds[] = {AccountKind::kBank,     AccountKind::kFund, AccountKind::kAvailable,
                                        AccountKind::kSuspense, AccountKind::kOwed, AccountKind::kDue};
      return std::ranges::any_of(kKinds, [&](AccountKind kind) { return to_string(kind) == text; });
    }
    case Part::kPlace: {
      const std::size_t at = text.find('@');
      return at != std::string_view::npos && check_oid(text.substr(0, at)) && check_oid(text.substr(at + 1));
    }
    case Part::kName:
      return !text.empty() && std::ranges::all_of(text, [](char c) { return c > 0x20 && c < 0x7F; });
  }
  return false;
}

// Whether the text, parts joined by slashes, has exactly these parts.
bool has_parts(std::string_view text, std::string_view parts) {
  for (std::size_t at = 0; at < parts.size(); ++at) {
    const std::size_t slash = text.find('/');
    const bool last = at + 1 == parts.size();
    if (last != (slash == std::string_view::npos)) return false;
    if (!is_part(text.substr(0, slash), static_cast<Part>(parts[at]))) return false;
    if (!last) text.remove_prefix(slash + 1);
  }
  return true;
}

// Ids that people choose have no '@'.
constexpr std::string_view kReported = "@reported";

}  // namespace

bool is_subject_key(std::string_view key) {
  const std::size_t slash = key.find('/');
  const auto kind = find_kind(key);
  if (!kind || slash == std::string_view::npos || key.size() > kSubjectKeyBytesMax) return false;
  std::string_view forms = row_of(*kind).forms;
  while (!forms.empty()) {
    const std::string_view form = forms.substr(0, forms.find(' '));
    if (has_parts(key.substr(slash + 1), form)) return true;
    forms.remove_prefix(std::min(form.size() + 1, forms.size()));
  }
  return false;
}

std::string shown_key(std::string_view key) {
  const std::size_t slash = std::min(key.find('/'), key.size());
  const auto kind = object_of(key.substr(0, slash));
  const auto id = crypto::fixed_from_hex<ObjectId>(key.substr(std::min(slash + 1, key.size())));
  return kind && id ? object_text(*kind, *id) : std::string(key);
}

SubjectKey counter_key(const ShortId& agreement, std::string_view id, std::string_view period,
                       IncomeOrigin origin) {
  SubjectKey key = key_parts::join("counter", agreement);
  if (origin == IncomeOrigin::kReported) key_parts::append(key, kReported);
  for (const std::string_view part : {id, period}) {
    if (!part.empty()) key_parts::append(key, part);
  }
  return key;
}

SubjectKey period_key(const ShortId& agreement, std::string_view oid, std::string_view period,
                      IncomeOrigin origin) {
  if (origin == IncomeOrigin::kReported) return period_key(agreement, oid, kReported, period);
  return period_key(agreement, oid, period);
}

std::string_view to_string(AccountKind kind) {
  switch (kind) {
    case AccountKind::kBank:
      return "bank";
    case AccountKind::kFund:
      return "fund";
    case AccountKind::kAvailable:
      return "avail";
    case AccountKind::kSuspense:
      return "susp";
    case AccountKind::kOwed:
      return "claw";
    case AccountKind::kDue:
      return "due";
  }
  return "unknown";
}

SubjectKey account_key(std::string_view kind, std::string_view oid, std::string_view exchange,
                       std::string_view currency) {
  return account_key(kind, std::string(oid) + "@" + std::string(exchange), currency);
}

ShortId first_id_in(const SubjectKey& key) {
  return crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1, 2 * ShortId::kSize)).value();
}

}  // namespace circula::ledger
