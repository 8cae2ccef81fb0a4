// The fields of a record's body, as sentences call them (record_words.h).
//
// Invariant: whatever is not a code, an id, a number or a date stands in quotes, so that a record cannot
// write a sentence of the program's.
#pragma once

#include <boost/json.hpp>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::cli {

// What is behind the codes of a record. A node may make it up.
struct Telling {
  // "@buyer", "\"Harbour Exchange\" (9199…)"; "\"Bus GPS\" (as-7k2m4q)"
  std::function<std::string(const std::string& oid)> organisation;
  std::function<std::string(const std::string& object)> object;
  // What the ledger has at a path below /v1/subjects; nothing when nobody tells.
  std::function<boost::json::object(const std::string& path)> fields;
  // What was typed, by its digest.
  std::map<std::string, std::string> texts;
};

// A sentence of the ledger's, which knows organisations by their codes, with names for them.
[[nodiscard]] std::string with_names(std::string_view text, const Telling& telling);
[[nodiscard]] ledger::Error with_names(ledger::Error refusal, const Telling& telling);

class WordedBody {
 public:
  WordedBody(boost::json::object fields, const Telling& telling)
      : fields_(std::move(fields)), telling_(&telling) {}

  [[nodiscard]] const boost::json::object& fields() const { return fields_; }
  [[nodiscard]] WordedBody below(std::string_view name) const;
  [[nodiscard]] WordedBody item(std::string_view list, std::size_t at) const;
  [[nodiscard]] bool has(std::string_view name) const { return fields_.contains(name); }

  [[nodiscard]] std::string code(std::string_view name) const;          // a plain word, or in quotes
  [[nodiscard]] std::string quoted(std::string_view name) const;        // what somebody wrote
  [[nodiscard]] std::string listed(std::string_view name) const;        // "derive, process"
  [[nodiscard]] std::string organisation(std::string_view name) const;  // "" when none is named
  [[nodiscard]] std::string object(std::string_view name) const;
  [[nodiscard]] std::string key(std::string_view name) const;    // the beginning of a public key
  [[nodiscard]] std::string paper(std::string_view name) const;  // a text of which only the digest is there
  [[nodiscard]] std::string time(
      std::string_view name) const;  // "2089-06-01", with the time of day if it matters
  [[nodiscard]] std::string last_valid(std::string_view name) const;  // of an exclusive end (end_text.h)
  [[nodiscard]] std::string holders(std::string_view name) const;     // "@a 70%, @b 30%"
  [[nodiscard]] std::int64_t minor(std::string_view name) const;
  // In the currency that the body names.
  [[nodiscard]] std::string amount(std::string_view name) const;
  // In a currency that only the node tells: what was signed is the number beside it.
  [[nodiscard]] std::string amount(std::string_view name, const std::string& told_currency) const;

  // A subject as the node tells it, in the same words.
  [[nodiscard]] WordedBody told(const std::string& path) const;

 private:
  boost::json::object fields_;
  const Telling* telling_;
};

// "25%", "0.0001%"
[[nodiscard]] std::string percent_text(std::uint64_t ppm);

}  // namespace circula::cli
