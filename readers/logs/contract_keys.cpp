#include "readers/logs/contract_keys.h"

#include <boost/algorithm/string/case_conv.hpp>

#include "client/text/quoted_text.h"
#include "readers/logs/log_text.h"

namespace circula::cli {
namespace {

std::string with_decoded_log_bytes(std::string_view key, std::string_view prefix) {
  std::string decoded;
  while (!key.empty()) {
    const auto byte = escaped_log_byte(key, prefix);
    decoded += byte.value_or(key[0]);
    key.remove_prefix(byte ? prefix.size() + 2 : 1);
  }
  return decoded;
}

std::string lower_case_log_key(const std::string& key) {
  return boost::to_lower_copy(key, std::locale::classic());
}

}  // namespace

ContractKeys::ContractKeys(const ContractsByKey& contracts) : exact_(contracts.begin(), contracts.end()) {
  for (const auto& [key, contract] : contracts) {
    std::string& shared = by_lower_case_.emplace(lower_case_log_key(key), contract).first->second;
    if (shared != contract) shared.clear();
  }
}

ContractKeys::Match ContractKeys::find(const std::string& key) const {
  if (const auto found = exact_.find(key); found != exact_.end()) return {found->second};
  const std::string unescaped = with_decoded_log_bytes(key, "\\x");
  const std::string spellings[] = {unescaped, with_decoded_log_bytes(unescaped, "%")};
  for (const std::string& spelling : spellings) {
    if (const auto found = exact_.find(spelling); found != exact_.end()) return {found->second};
  }
  for (const std::string& spelling : spellings) {
    if (const auto found = by_lower_case_.find(lower_case_log_key(spelling)); found != by_lower_case_.end())
      return {found->second, true};
  }
  return {};
}

std::string quoted_log_key(std::string_view key) {
  constexpr std::size_t kWholeMax = 18, kShortened = 12;
  const std::string decoded = with_decoded_log_bytes(key, "\\x");
  if (decoded.size() <= kWholeMax) return quoted_text(decoded);
  std::size_t end = kShortened;
  while (end > 0 && (decoded[end] & 0xC0) == 0x80) --end;  // not within a UTF-8 character
  return quoted_text(decoded.substr(0, end) + "…");
}

}  // namespace circula::cli
