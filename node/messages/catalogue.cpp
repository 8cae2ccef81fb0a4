#include "node/messages/catalogue.h"

#include <boost/json.hpp>

namespace circula::node {

Catalogue::Catalogue(std::string_view files) {
  const boost::json::value parsed = boost::json::parse(files);
  for (const boost::json::value& file : parsed.as_array()) {
    for (const auto& entry : file.as_object())
      entries_.emplace(std::string(entry.key()), std::string(entry.value().as_string()));
  }
}

std::string Catalogue::translate(const UserMessage& message) const {
  const std::string& id = message.id();
  const std::size_t begin = id.find_first_not_of(" \n");
  if (begin == std::string::npos) return id;
  const std::size_t end = id.find_last_not_of(" \n") + 1;
  std::string_view pattern = std::string_view(id).substr(begin, end - begin);
  const auto found = entries_.find(pattern);
  const bool is_known = found != entries_.end();
  if (is_known) pattern = found->second;

  std::string text = id.substr(0, begin);
  const auto place = [&](const std::string& marker, std::size_t index) {
    if (index >= message.arguments().size() || !pattern.starts_with(marker)) return false;
    pattern.remove_prefix(marker.size());
    const UserMessage::Argument& argument = message.arguments()[index];
    if (const auto* value = std::get_if<std::string>(&argument))
      text += marker.ends_with(":t}") ? translate(UserMessage(*value)) : *value;
    else
      text += translate(std::get<UserMessage>(argument));
    return true;
  };
  for (std::size_t next = 0; !pattern.empty();) {
    if (pattern.front() == '{' && pattern.size() > 1) {
      const std::string opening(pattern.substr(0, 2));
      const auto index = static_cast<std::size_t>(pattern[1] - '0');
      if (is_known ? place(opening + "}", index) || place(opening + ":t}", index) : place("{}", next)) {
        ++next;
        continue;
      }
    }
    text += pattern.front();
    pattern.remove_prefix(1);
  }
  return text + id.substr(end);
}

}  // namespace circula::node
