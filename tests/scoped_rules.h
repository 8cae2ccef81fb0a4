// Overrides CIRCULA_RULES, for fixtures that take no chain options. No other thread may read the environment while an
// instance is constructed or destroyed.
#pragma once

#include <cstdlib>
#include <optional>
#include <string>

namespace circula::ledger::testing {

class ScopedRules {
 public:
  // Without a version, the test program's default applies.
  explicit ScopedRules(const std::optional<std::string>& version) {
    if (const char* value = std::getenv(kVariable)) previous_ = value;
    set(version);
  }
  ~ScopedRules() { set(previous_); }
  ScopedRules(const ScopedRules&) = delete;
  ScopedRules& operator=(const ScopedRules&) = delete;

 private:
  static constexpr const char* kVariable = "CIRCULA_RULES";

  static void set(const std::optional<std::string>& value) {
    if (value)
      ::setenv(kVariable, value->c_str(), 1);
    else
      ::unsetenv(kVariable);
  }

  std::optional<std::string> previous_;
};

}  // namespace circula::ledger::testing
