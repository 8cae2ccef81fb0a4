// Finds the contract of a key in a log.
//
// Gateways accept several spellings of a key: nginx's `map` ignores case, and others decode the query. A buyer
// must not avoid its bill by using one of them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <unordered_map>

namespace circula::cli {

// Contract ids by the key in the log. The id is empty if the key's contract is not being counted.
using ContractsByKey = std::map<std::string, std::string, std::less<>>;

class ContractKeys {
 public:
  struct Match {
    std::string_view contract;  // empty if the key is unknown or ambiguous
    bool differs_in_case = false;
  };

  explicit ContractKeys(const ContractsByKey& contracts);

  [[nodiscard]] Match find(const std::string& key) const;

 private:
  std::unordered_map<std::string, std::string> exact_, by_lower_case_;
};

// For an error message. Shortens a long key, which may be a secret.
[[nodiscard]] std::string quoted_log_key(std::string_view key);

}  // namespace circula::cli
