#include "node/api/parameters.h"

#include <algorithm>
#include <boost/algorithm/string/split.hpp>
#include <limits>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/subject.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "node/views/related_view.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::Error;
using ledger::error;
using ledger::ObjectKind;
using ledger::Result;
using ledger::SubjectKey;

bool is_lower_hex(std::string_view text) {
  return text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

// These can also concern an organisation or, for an erasure, a licence.
bool is_attested(std::string_view kind) { return kind == "attestation" || kind == "filing"; }

// What stands on assets and products alike.
bool is_of_either(std::string_view kind) {
  return kind == "right" || kind == "title" || is_attested(kind) || kind == "unfrozen" || kind == "pledged" ||
         kind == "protection" || kind == "operated";
}

// The whole hexadecimal digits that the first characters of a base32 id fix.
std::string hex_of_base32_prefix(std::string_view text) {
  constexpr std::string_view kAlphabet = "0123456789abcdefghjkmnpqrstvwxyz";
  constexpr std::string_view kHex = "0123456789abcdef";
  std::string digits;
  unsigned bits = 0, count = 0;
  for (const char c : text) {
    bits = (bits << 5) | static_cast<unsigned>(kAlphabet.find(c));
    count += 5;
    while (count >= 4) {
      count -= 4;
      digits += kHex[(bits >> count) & 0xF];
    }
    bits &= (1U << count) - 1;
  }
  return digits;
}

Error ambiguous(std::string_view text, std::size_t count) {
  return error(Code::E_REQUEST,
               count >= kPrefixCandidatesMax
                   ? UserMessage("{} or more ids begin with \"{}\"; use a longer prefix", count, text)
                   : UserMessage("{} ids begin with \"{}\"; use a longer prefix", count, text),
               "id");
}

Result<std::string> object_part(const Backend& backend, std::string_view kind, std::string_view text,
                                const Readable& readable) {
  if (is_attested(kind) && ledger::check_oid(text)) return std::string(text);
  if (is_attested(kind) && text.starts_with("lc-")) kind = "licence";
  if (is_attested(kind) && text.starts_with("gr-")) kind = "grant";
  if (is_attested(kind) && text.starts_with("sh-")) kind = "share";
  if (is_attested(kind) && text.starts_with("op-")) kind = "operation";
  if (is_of_either(kind) && text.starts_with("pd-")) kind = "product";
  const ObjectKind object = *ledger::object_of(kind);
  if (text.size() == 2 * ledger::ObjectId::kSize && is_lower_hex(text)) return std::string(text);
  if (kind == "unfrozen" && crypto::fixed_from_hex<Digest>(text)) return std::string(text);
  const std::string owner(
      std::ranges::find(ledger::object_kinds(), object, &ledger::ObjectKindRow::kind)->name);
  const std::string expected = std::string(ledger::prefix(object)) + "-";
  const Error malformed = error(Code::E_REQUEST,
                                UserMessage("\"{}\" is not a valid {} id; expected {} followed by 26 "
                                            "characters (or at least the first 6), or 32 hexadecimal digits",
                                            text, owner, expected),
                                "id");
  if (!text.starts_with(expected)) return malformed;
  if (auto whole = ledger::parse_object_id(object, text)) return crypto::to_hex(whole->view());
  const std::string_view start = text.substr(expected.size());
  if (start.size() < kIdPrefixCharactersMin || start.size() >= crypto::kShortIdCharacters ||
      !crypto::is_base32_prefix(start)) {
    return malformed;
  }
  CIRCULA_TRY(auto keys,
              backend.index().subjects(owner + "/" + hex_of_base32_prefix(start), {}, kPrefixCandidatesMax));
  std::erase_if(keys, [&](const SubjectKey& key) {
    const bool is_part = key.find('/', owner.size() + 1) != std::string::npos;  // a version of the object
    return is_part || !display_id(backend, key).starts_with(text) || (readable && !readable(key));
  });
  if (keys.size() > 1) return ambiguous(text, keys.size());
  if (keys.empty())
    return error(Code::E_NOT_FOUND, UserMessage("no {} has an id that begins with {}", owner, text), "id");
  return keys.front().substr(owner.size() + 1);
}

Result<std::uint64_t> size_at_height(const Backend& backend, std::uint64_t height, PointSense sense,
                                     std::uint64_t otherwise) {
  CIRCULA_TRY(auto row, backend.index().block(height));
  if (!row) return sense == PointSense::kAt ? std::numeric_limits<std::uint64_t>::max() : otherwise;
  return sense == PointSense::kAt ? row->size_after() : row->first();
}

Result<std::uint64_t> size_at_time(const Backend& backend, std::uint64_t time_ms, PointSense sense) {
  if (time_ms == 0) return std::uint64_t{0};
  CIRCULA_TRY(auto row, backend.index().last_block_at(time_ms - (sense == PointSense::kBound ? 1 : 0)));
  return row ? row->size_after() : 0;
}

// In milliseconds, as the API writes times: "2023-05", "2023-05-01", "2023-05-01T08:00:00.123+08:00". A '+'
// that was not encoded has become a space.
Result<std::uint64_t> parse_moment(std::string text) {
  constexpr std::size_t kMonthCharacters = 7;
  constexpr std::size_t kFractionAt = 19;
  constexpr std::size_t kFractionCharacters = 4;
  std::ranges::replace(text, ' ', '+');
  std::uint64_t fraction_ms = 0;
  if (text.size() > kFractionAt + kFractionCharacters && text[kFractionAt] == '.') {
    const auto digits = text.substr(kFractionAt + 1, kFractionCharacters - 1);
    if (digits.find_first_not_of("0123456789") == std::string::npos) {
      fraction_ms = std::stoull(digits);
      text.erase(kFractionAt, kFractionCharacters);
    }
  }
  ledger::Seconds time = 0;
  if (text.size() == kMonthCharacters) {
    CIRCULA_TRY(auto month, ledger::parse_period(text));
    time = month.from;
  } else {
    CIRCULA_TRY(auto moment, ledger::parse_time(text));
    time = moment;
  }
  return time < 0 ? 0 : static_cast<std::uint64_t>(time) * 1000 + fraction_ms;
}

}  // namespace

Result<std::uint64_t> number_parameter(const Request& request, const std::string& name,
                                       std::uint64_t otherwise, std::uint64_t max, std::uint64_t min) {
  const std::optional<std::string> text = request.query_value(name);
  if (!text) return otherwise;
  const auto number = crypto::u64_from_decimal(*text);
  if (!number || *number < min || *number > max) {
    return error(Code::E_REQUEST, UserMessage("{} must be a number from {} to {}", name, min, max), name);
  }
  return *number;
}

Result<std::uint64_t> number_in_path(const Request& request, const std::string& name) {
  const auto number = crypto::u64_from_decimal(request.params.at(name));
  if (!number)
    return error(Code::E_REQUEST, UserMessage("the path parameter {} must be a number", name), name);
  return *number;
}

Result<bool> flag_parameter(const Request& request, const std::string& name) {
  CIRCULA_TRY(auto number, number_parameter(request, name, 0, 1));
  return number == 1;
}

Result<std::vector<crypto::PublicKey>> key_list_parameter(const Request& request, const std::string& name,
                                                          std::size_t max) {
  std::vector<std::string> texts;
  if (const std::string list = request.query_value(name).value_or(""); !list.empty())
    boost::split(texts, list, [](char c) { return c == ','; });
  if (texts.size() > max)
    return error(Code::E_REQUEST, UserMessage("more than {} keys; split the request", max), name);
  std::vector<crypto::PublicKey> keys;
  for (const std::string& text : texts) {
    const auto key = crypto::fixed_from_hex<crypto::PublicKey>(text, "key");
    if (!key) return error(Code::E_REQUEST, key.error().detail, name);
    keys.push_back(*key);
  }
  return keys;
}

Result<std::size_t> limit_parameter(const Request& request) {
  CIRCULA_TRY(auto limit, number_parameter(request, "limit", kLimitDefault, kLimitMax, 1));
  return static_cast<std::size_t>(limit);
}

Result<std::chrono::milliseconds> timeout_parameter(const Request& request, const std::string& name,
                                                    std::uint64_t otherwise) {
  CIRCULA_TRY(auto number, number_parameter(request, name, otherwise, kTimeoutMaxMs));
  return std::chrono::milliseconds(number);
}

Result<std::optional<Digest>> id_in_path(const Backend& backend, const Request& request) {
  const std::string& text = request.params.at("id");
  constexpr std::size_t kCharacters = 2 * Digest::kSize;
  if (!is_lower_hex(text) || text.size() < kIdPrefixCharactersMin || text.size() > kCharacters) {
    return error(Code::E_REQUEST,
                 "an id must be 64 lower-case hexadecimal characters, or at least the first 6", "id");
  }
  if (text.size() == kCharacters) return std::optional(*crypto::fixed_from_hex<Digest>(text));
  const auto prefix = crypto::from_hex(std::string_view(text).substr(0, text.size() / 2 * 2));
  CIRCULA_TRY(auto found, backend.index().records_with_prefix(*prefix, kPrefixCandidatesMax));
  CIRCULA_TRY(auto envelopes, backend.index().envelopes_with_prefix(*prefix, kPrefixCandidatesMax));
  found.insert(found.end(), envelopes.begin(), envelopes.end());
  std::erase_if(found, [&](const Digest& id) { return !crypto::to_hex(id.view()).starts_with(text); });
  if (found.size() > 1) return ambiguous(text, found.size());
  return found.empty() ? std::nullopt : std::optional(found.front());
}

Result<SubjectKey> subject_key_in_path(const Backend& backend, std::string_view kind, std::string_view rest,
                                       const Readable& readable) {
  const std::string_view first = rest.substr(0, rest.find('/'));
  std::string name(first);
  if (ledger::object_of(kind)) {
    CIRCULA_TRY(auto part, object_part(backend, kind, first, readable));
    name = std::move(part);
  }
  SubjectKey key = std::string(kind) + "/" + name + std::string(rest.substr(first.size()));
  const bool printable = std::all_of(key.begin(), key.end(), [](char c) { return c > 0x20 && c < 0x7F; });
  if (!printable || key.size() > ledger::kSubjectKeyBytesMax || key.ends_with('/')) {
    return error(Code::E_REQUEST, "invalid subject key", "id");
  }
  return key;
}

ledger::Result<std::uint64_t> entry_after(const Backend& backend, std::string_view after) {
  if (after.empty()) return std::uint64_t{0};
  if (after == "latest") return backend.final_checkpoint().size;
  const auto index = crypto::u64_from_decimal(after);
  if (!index || *index == UINT64_MAX)
    return error(Code::E_REQUEST, "after must be the index of the last entry seen, or latest", "after");
  return *index + 1;
}

std::string display_id(const Backend& backend, const SubjectKey& key) {
  const std::size_t slash = key.find('/');
  const std::string kind = key.substr(0, slash);
  std::string rest = key.substr(slash + 1);
  std::optional<ObjectKind> object = ledger::object_of(kind);
  if (!object || (is_attested(kind) && rest.find("/erasure") != std::string::npos)) return rest;
  if (kind == "filing" && rest.find("/use/") != std::string::npos) object = ObjectKind::kShare;
  if (kind == "filing" && rest.find("/year_report/") != std::string::npos) object = ObjectKind::kOperation;
  const std::string first = rest.substr(0, rest.find('/'));
  if (is_of_either(kind)) {
    const auto product = backend.subject("product/" + first);
    if (product && *product) object = ObjectKind::kProduct;
  }
  const auto id = crypto::fixed_from_hex<ledger::ObjectId>(first);
  if (!id) return rest;
  return ledger::object_text(*object, *id) + rest.substr(first.size());
}

KeyPrefix key_prefix(std::string_view text) {
  const std::size_t slash = std::min(text.find('/'), text.size());
  const std::string_view kind = text.substr(0, slash);
  const std::string_view rest = text.substr(std::min(slash + 1, text.size()));
  std::optional<ObjectKind> object = ledger::object_of(kind);
  if (is_of_either(kind) && rest.starts_with("pd")) object = ObjectKind::kProduct;
  KeyPrefix prefix{std::string(text), {}};
  if (!object || rest.empty()) return prefix;
  const std::string expected = std::string(ledger::prefix(*object)) + "-";
  if (!rest.starts_with(expected) && !expected.starts_with(rest)) return prefix;
  const std::string_view start = rest.substr(std::min(expected.size(), rest.size()));
  const std::string_view id = start.substr(0, start.find('/'));
  if (!crypto::is_base32_prefix(id)) return prefix;
  prefix.stored = std::string(kind) + "/" + hex_of_base32_prefix(id);
  prefix.shown = rest;
  return prefix;
}

Result<std::uint64_t> point_parameter(const Backend& backend, const Request& request, const std::string& name,
                                      PointSense sense, std::uint64_t otherwise) {
  constexpr std::string_view kHeight = "height:";
  const std::optional<std::string> text = request.query_value(name);
  if (!text) return otherwise;
  // What stood at a point that is not final here cannot be told: this node may be behind.
  const auto known = [&](std::uint64_t size) -> Result<std::uint64_t> {
    if (sense == PointSense::kBound || size <= otherwise) return size;
    return error(Code::E_UNAVAILABLE, UserMessage("{} is not final on this node yet", *text), name);
  };
  if (const auto size = crypto::u64_from_decimal(*text)) return known(*size);
  if (text->starts_with(kHeight)) {
    const auto height = crypto::u64_from_decimal(std::string_view(*text).substr(kHeight.size()));
    if (height) {
      CIRCULA_TRY(auto size, size_at_height(backend, *height, sense, otherwise));
      return known(size);
    }
  } else if (auto time = parse_moment(*text)) {
    return size_at_time(backend, *time, sense);
  }
  return error(Code::E_REQUEST,
               UserMessage("{} must be a log size (589), a height (height:74), a month, a date or a time "
                           "(2023-05-01T08:00:00+08:00), not \"{}\"",
                           name, *text),
               name);
}

Result<std::uint64_t> time_parameter(const Request& request, const std::string& name) {
  auto time_ms = parse_moment(request.query_value(name).value_or(""));
  if (!time_ms) {
    return error(Code::E_REQUEST,
                 UserMessage("{} must be a month, a date or a time (2023-05-01T08:00:00+08:00)", name), name);
  }
  return time_ms;
}

ledger::Result<std::vector<ledger::SubjectKind>> wanted_kinds(std::string_view text) {
  std::vector<ledger::SubjectKind> kinds;
  while (!text.empty()) {
    const std::string_view name = text.substr(0, text.find(','));
    text.remove_prefix(std::min(name.size() + 1, text.size()));
    const auto kind = std::ranges::find(views::RelatedView::kinds(), name,
                                        [](ledger::SubjectKind one) { return ledger::row_of(one).prefix; });
    if (kind == views::RelatedView::kinds().end())
      return error(Code::E_REQUEST, "kind must be a subject kind such as order, contract or listing", "kind");
    if (std::ranges::count(kinds, *kind) == 0) kinds.push_back(*kind);
  }
  return kinds.empty() ? views::RelatedView::kinds() : kinds;
}

}  // namespace circula::node::api
