// Keys of subjects (docs/reference/formats.md, "Subjects"): a kind's prefix and its parts, joined by slashes. ASCII, at
// most 255 bytes. subject_kinds.inc says what parts a kind has, and so there is a function for each row:
// hold_key(contract, 2) is "hold/<contract>/2". Parts of other types than those of the row do not compile.
//
// Pure functions; any thread.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

#include "crypto/encoding.h"
#include "ledger/format/signing.h"

namespace circula::ledger {

inline constexpr std::size_t kSubjectKeyBytesMax = 255;
inline constexpr std::size_t kOidCharactersMax = 24;  // "lei:" and 20

// Keys out of parts that a body gives may be longer than kSubjectKeyBytesMax: no subject has such a key.
using SubjectKey = std::string;

// Whether a text can be the key of a subject; not whether there is such a subject. A proof of absence is good
// for any text, and the text stands in the sentence that people read: "there is no asset/9F3C." says nothing
// about asset/9f3c..., and a key with a line feed in it could say anything. So whoever shows that something
// does not exist asks first whether it could.
[[nodiscard]] bool is_subject_key(std::string_view key);

// "po-…" of "payout/<id>", for sentences; a key that names no object alone as it is.
[[nodiscard]] std::string shown_key(std::string_view key);

namespace key_parts {

// Whether a part of this type can be what a letter of subject_kinds.inc stands for. Text can be anything.
template <class Part>
constexpr bool fits(char letter) {
  if constexpr (std::same_as<Part, ShortId>) return letter == 'i';
  if constexpr (std::same_as<Part, Digest> || std::same_as<Part, PublicKey>) return letter == 'd';
  if constexpr (std::same_as<Part, char>) return letter == 'r';
  if constexpr (std::integral<Part>) return letter == 'n';
  return std::convertible_to<const Part&, std::string_view>;
}

template <class... Parts>
constexpr bool fit(std::string_view forms) {
  const std::string_view form = forms.substr(0, forms.find(' '));
  [[maybe_unused]] std::size_t at = 0;
  if (form.size() == sizeof...(Parts) && (fits<Parts>(form[at++]) && ...)) return true;
  return form.size() < forms.size() && fit<Parts...>(forms.substr(form.size() + 1));
}

template <class Part>
void append(SubjectKey& key, const Part& part) {
  key += '/';
  if constexpr (requires { part.view(); }) {
    key += crypto::to_hex(part.view());
  } else if constexpr (std::integral<Part> && !std::same_as<Part, char>) {
    key += std::to_string(part);
  } else {
    key += part;
  }
}

template <class... Parts>
SubjectKey join(std::string_view prefix, const Parts&... parts) {
  SubjectKey key(prefix);
  (append(key, parts), ...);
  return key;
}

}  // namespace key_parts

#define CIRCULA_SUBJECT(name, number, prefix, audience, forms, object)                                     \
  template <class... Parts>                                                                                \
  [[nodiscard]] SubjectKey prefix##_key(const Parts&... parts) requires(key_parts::fit<Parts...>(forms)) { \
    return key_parts::join(#prefix, parts...);                                                             \
  }
#include "ledger/format/subject_kinds.inc"
#undef CIRCULA_SUBJECT

// A code longer than kOidCharactersMax, which a body may hold, gives the key of no organisation. The compiler
// prefers this to the row's function, which takes any number of parts.
template <class Oid>
[[nodiscard]] SubjectKey org_key(const Oid& oid) {
  const std::string_view code = oid;
  return key_parts::join("org", code.size() <= kOidCharactersMax ? code : std::string_view());
}

// What is counted of income is counted apart by where it comes from: money that an exchange posted, or a
// report of a deal off the exchange, which its two sides sign and no money stands behind.
enum class IncomeOrigin : std::uint8_t { kPosted, kReported };
// counter/<agreement>/<id>, with /<period> unless that is empty; of reports counter/<agreement>/@reported/...
[[nodiscard]] SubjectKey counter_key(const ShortId& agreement, std::string_view id, std::string_view period,
                                     IncomeOrigin origin);
// Earned in a calendar day or month at UTC+8, which a guarantee's close adds up:
// period/<agreement>/<oid>/<day>, of reports period/<agreement>/<oid>/@reported/<day>.
[[nodiscard]] SubjectKey period_key(const ShortId& agreement, std::string_view oid, std::string_view period,
                                    IncomeOrigin origin);

enum class AccountKind : std::uint8_t {
  kBank,       // money at the settlement bank; of the exchange
  kFund,       // the exchange's guarantee fund
  kAvailable,  // may be held or paid out
  kSuspense,   // income of an organisation that has left
  kOwed,       // "claw": what it owes after refunds and guarantees
  kDue,        // what is owed to it
};

// "bank", "fund", "avail", "susp", "claw", "due"
[[nodiscard]] std::string_view to_string(AccountKind kind);

// account/<kind>/<oid>@<exchange>/<currency>
[[nodiscard]] SubjectKey account_key(std::string_view kind, std::string_view oid, std::string_view exchange,
                                     std::string_view currency);

// REQUIRES: an id follows the kind.
[[nodiscard]] ShortId first_id_in(const SubjectKey& key);

}  // namespace circula::ledger
