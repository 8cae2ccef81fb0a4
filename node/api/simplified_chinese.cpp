#include "node/api/simplified_chinese.h"

#include <utf8proc.h>

#include <array>
#include <exception>
#include <filesystem>
#include <memory>
#include <opencc/SimpleConverter.hpp>
#include <string>
#include <unordered_map>

#include "crypto/utf8.h"
#include "node/runtime/mutex.h"

namespace circula::node::api {
namespace {

bool is_ideograph(char32_t point) {
  return (point >= 0x3400 && point <= 0x9fff) || (point >= 0x20000 && point <= 0x323af);
}

// The tarball has its own dictionaries. Given a bare name, OpenCC uses those of the system.
std::string opencc_configuration(const char* name) {
  std::error_code failed;
  const auto prefix = std::filesystem::read_symlink("/proc/self/exe", failed).parent_path().parent_path();
  const auto bundled = prefix / "share/circula/opencc" / name;
  return !failed && std::filesystem::exists(bundled, failed) ? bundled.string() : name;
}

class ChineseDictionaries {
 public:
  // Null if OpenCC cannot load its files.
  static ChineseDictionaries* get() {
    static const auto loaded = []() -> std::unique_ptr<ChineseDictionaries> {
      try {
        return std::make_unique<ChineseDictionaries>();
      } catch (const std::exception&) {
        return nullptr;
      }
    }();
    return loaded.get();
  }

  char32_t simplified(char32_t point) {
    const Lock lock(mutex_);
    const auto [entry, is_new] = cache_.try_emplace(point);
    // Twice, because a simplified character can itself be listed as a variant: 麼, 么, 幺.
    if (is_new) entry->second = convert(convert(point));
    return entry->second;
  }

 private:
  [[nodiscard]] char32_t convert(char32_t point) const {
    std::array<utf8proc_uint8_t, 4> bytes{};
    const auto length = utf8proc_encode_char(static_cast<utf8proc_int32_t>(point), bytes.data());
    const std::string text =
        hong_kong_.Convert(taiwan_.Convert(std::string(bytes.begin(), bytes.begin() + length)));
    const auto decoded = crypto::decode_code_point(text, 0);
    return decoded ? decoded->value : point;
  }

  const opencc::SimpleConverter taiwan_{opencc_configuration("tw2s.json")};
  const opencc::SimpleConverter hong_kong_{opencc_configuration("hk2s.json")};
  Mutex mutex_;
  std::unordered_map<char32_t, char32_t> cache_ CIRCULA_GUARDED_BY(mutex_);  // bounded by is_ideograph()
};

}  // namespace

ledger::Result<void> check_chinese_dictionaries() {
  if (ChineseDictionaries::get() != nullptr) return {};
  return ledger::error(
      ledger::Code::E_UNAVAILABLE,
      "search cannot load the OpenCC dictionaries; install libopencc-data and restart the node");
}

char32_t simplified_character(char32_t point) {
  ChineseDictionaries* dictionaries = is_ideograph(point) ? ChineseDictionaries::get() : nullptr;
  return dictionaries == nullptr ? point : dictionaries->simplified(point);
}

}  // namespace circula::node::api
