// Finds the contract of a key in a log.
//
// Gateways accept several spellings of a key: nginx's `map` ignores case, and others decode the query. A buyer
// must not avoid its bill by using one of them.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <map>
#include <string>
#include <string_view>

namespace circula::cli {

// Contract ids by the key in the log. The id is empty if the key's contract is not being counted.
using ContractsByKey = std::map<std::string, std::string, std::less<>>;

class ContractKeys {
 public:
  struct Match {
    std::string_view contract;  // empty if the key is unknown or ambiguous; lives as long as the keys
    bool differs_in_case = false;
  };

  explicit ContractKeys(const ContractsByKey& contracts);

  [[nodiscard]] Match find(const std::string& key) const;

 private:
  boost::unordered_flat_map<std::string, std::string, std::hash<std::string>> exact_, by_lower_case_;
};

// For an error message. Shortens a long key, which may be a secret.
[[nodiscard]] std::string quoted_log_key(std::string_view key);

}  // namespace circula::cli
