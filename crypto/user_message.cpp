#include "crypto/user_message.h"

#include <ostream>
#include <utility>

namespace circula {

struct UserMessage::Parts {
  std::string id;
  std::vector<Argument> arguments;
  std::string text;
};

UserMessage::UserMessage(const char* phrase) : UserMessage(std::string_view(phrase)) {}
UserMessage::UserMessage(std::string_view phrase) : UserMessage(of(phrase, {})) {}

UserMessage UserMessage::of(std::string_view id, std::vector<Argument> arguments) {
  if (id.empty()) return {};
  auto parts = std::make_shared<Parts>(Parts{std::string(id), std::move(arguments), {}});
  for (const Argument& argument : parts->arguments) {
    const std::size_t gap = id.find("{}");
    if (gap == std::string_view::npos) break;
    const auto* inner = std::get_if<UserMessage>(&argument);
    parts->text += id.substr(0, gap);
    parts->text += inner != nullptr ? inner->text() : std::get<std::string>(argument);
    id.remove_prefix(gap + 2);
  }
  parts->text += id;
  UserMessage message;
  message.parts_ = std::move(parts);
  return message;
}

UserMessage UserMessage::formatted(fmt::string_view id, fmt::format_args values,
                                   std::initializer_list<const UserMessage*> messages) {
  std::vector<Argument> arguments;
  arguments.reserve(messages.size());
  for (const UserMessage* inner : messages) {
    const auto value = values.get(static_cast<int>(arguments.size()));
    if (inner != nullptr)
      arguments.emplace_back(*inner);
    else
      arguments.emplace_back(fmt::vformat("{}", fmt::format_args(&value, 1)));
  }
  return of({id.data(), id.size()}, std::move(arguments));
}

const UserMessage::Parts& UserMessage::parts() const {
  static const Parts none;
  return parts_ ? *parts_ : none;
}

const std::string& UserMessage::id() const { return parts().id; }
const std::vector<UserMessage::Argument>& UserMessage::arguments() const { return parts().arguments; }
const std::string& UserMessage::text() const { return parts().text; }

UserMessage UserMessage::filtered(const std::function<std::string(std::string_view)>& filter) const {
  const std::string wanted = filter(text());
  if (wanted == text()) return *this;
  std::vector<Argument> kept;
  for (const Argument& argument : arguments()) {
    if (const auto* inner = std::get_if<UserMessage>(&argument))
      kept.emplace_back(inner->filtered(filter));
    else
      kept.emplace_back(filter(std::get<std::string>(argument)));
  }
  // A filter may act on the identifier, or on text that spans arguments. Then only its result is safe to keep.
  const UserMessage message = of(id(), std::move(kept));
  return message.text() == wanted ? message : UserMessage(wanted);
}

UserMessage UserMessage::followed_by(const UserMessage& clause) const {
  if (clause.empty()) return *this;
  return empty() ? clause : UserMessage("{}; {}", *this, clause);
}

std::ostream& UserMessage::print(std::ostream& out) const { return out << text(); }

}  // namespace circula
