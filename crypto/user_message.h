// A message for people, such as the detail of an error, which keeps its identifier and arguments for translation.
//
// The identifier is the English format string, with a plain {} for each argument. An argument that is itself a
// UserMessage is translated too. A std::string does not convert implicitly, because text that was put together
// elsewhere has no identifier. Messages are immutable, cheap to copy, and safe to share between threads.
#pragma once

#include <fmt/core.h>
#include <algorithm>
#include <functional>
#include <initializer_list>
#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace circula {

class UserMessage {
 public:
  using Argument = std::variant<std::string, UserMessage>;

  UserMessage() = default;
  // A fixed phrase, which is its own identifier.
  UserMessage(const char* phrase);
  UserMessage(std::string_view phrase);

  // UserMessage("cannot open {}: {}", path, failure.detail)
  template <class First, class... Rest>
  explicit UserMessage(fmt::format_string<const First&, const Rest&...> id, const First& first,
                       const Rest&... rest)
      : UserMessage(formatted(id, fmt::make_format_args(first, rest...), {nested(first), nested(rest)...})) {}

  // For an identifier that is known only at run time. Placeholders without an argument stay as they are.
  [[nodiscard]] static UserMessage of(std::string_view id, std::vector<Argument> arguments);

  [[nodiscard]] const std::string& id() const;
  [[nodiscard]] const std::vector<Argument>& arguments() const;
  // In English, with the arguments filled in.
  [[nodiscard]] const std::string& text() const;
  explicit operator const std::string&() const { return text(); }
  [[nodiscard]] bool empty() const { return text().empty(); }

  // The message whose text is filter(text()). Whatever the filter removes is removed from the arguments too.
  [[nodiscard]] UserMessage filtered(const std::function<std::string(std::string_view)>& filter) const;

  // Joins two messages with a semicolon. Either may be empty.
  [[nodiscard]] UserMessage followed_by(const UserMessage& clause) const;

  bool operator==(const UserMessage& other) const { return text() == other.text(); }

 private:
  struct Parts;

  static const UserMessage* nested(const UserMessage& message) { return &message; }
  template <class Value>
  static const UserMessage* nested(const Value& /*value*/) {
    return nullptr;
  }
  static UserMessage formatted(fmt::string_view id, fmt::format_args values,
                               std::initializer_list<const UserMessage*> messages);
  [[nodiscard]] const Parts& parts() const;

  friend std::ostream& operator<<(std::ostream& out, const UserMessage& message) {
    return message.print(out);
  }
  std::ostream& print(std::ostream& out) const;

  std::shared_ptr<const Parts> parts_;
};

}  // namespace circula

template <>
struct fmt::formatter<circula::UserMessage> {
  static constexpr auto parse(format_parse_context& context) { return context.begin(); }
  static auto format(const circula::UserMessage& message, format_context& context) {
    return std::copy(message.text().begin(), message.text().end(), context.out());
  }
};
