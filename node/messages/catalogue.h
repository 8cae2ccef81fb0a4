// Translations of messages, by identifier. CONTRIBUTING.md describes the files.
//
// A translation places the arguments with {0}, {1} and so on. A nested message is always translated. Other arguments
// are copied, so user text stays unchanged, unless {0:t} marks them as a fixed phrase. Spaces and newlines around an
// identifier are layout: they are kept, and are not part of the key.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "crypto/user_message.h"

namespace circula::node {

class Catalogue {
 public:
  using Entries = std::map<std::string, std::string, std::less<>>;

  // `files` is a JSON array of objects, each of which maps identifiers to translations.
  explicit Catalogue(std::string_view files);

  [[nodiscard]] const Entries& entries() const { return entries_; }

  // An unknown identifier, such as one of another version, stays English.
  [[nodiscard]] std::string translate(const UserMessage& message) const;

 private:
  Entries entries_;
};

// Built in from definitions/locale, and parsed on first use. The English one only rewords the sentences of proof files.
[[nodiscard]] const Catalogue& chinese_catalogue();
[[nodiscard]] const Catalogue& english_catalogue();

}  // namespace circula::node
