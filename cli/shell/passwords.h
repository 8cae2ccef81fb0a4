// Finds passwords in command-line arguments, so that error messages and `ps` do not show them. It recognises
// "scheme://user:password@", "password=" and "pwd=", and hides generously, so that malformed URLs do not leak.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace circula::cli {

// The argument with asterisks in place of its passwords, and of the same length.
[[nodiscard]] std::string with_passwords_masked(std::string_view argument);
// A message that may quote the arguments, or their values after "--option=".
[[nodiscard]] std::string without_passwords(std::string message, const std::vector<std::string>& arguments);

}  // namespace circula::cli
