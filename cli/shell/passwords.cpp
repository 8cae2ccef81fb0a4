#include "cli/shell/passwords.h"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/replace.hpp>

namespace circula::cli {

std::string with_passwords_masked(std::string_view argument) {
  constexpr std::size_t kNone = std::string::npos;
  std::string masked(argument);
  const auto mask = [&masked](std::size_t separator, std::size_t end) {
    if (separator < end) std::fill(masked.data() + separator + 1, masked.data() + end, '*');
  };
  if (const std::size_t scheme = argument.find("://"), at = argument.rfind('@');
      scheme != kNone && at != kNone)
    mask(argument.find(':', scheme + 1), at);
  for (std::size_t sign = argument.find('='); sign != kNone; sign = argument.find('=', sign + 1)) {
    const std::string_view key = argument.substr(0, argument.substr(0, sign).find_last_not_of(' ') + 1);
    if (!boost::algorithm::iends_with(key, "password") && !boost::algorithm::iends_with(key, "pwd")) continue;
    mask(sign, argument.size());
    break;
  }
  return masked;
}

std::string without_passwords(std::string message, const std::vector<std::string>& arguments) {
  for (std::string_view argument : arguments) {
    if (argument.starts_with("--")) argument.remove_prefix(argument.find('=') + 1);
    if (const std::string masked = with_passwords_masked(argument); masked != argument)
      boost::algorithm::replace_all(message, argument, masked);
  }
  return message;
}

}  // namespace circula::cli
