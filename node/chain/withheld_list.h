// The texts that a node's operator has stopped serving (docs/operations/withholding.md). The list identifies a text
// by its length and SHA-256, so operators can exchange the file without spreading the text.
//
// Thread rule: any thread.
#pragma once

#include <boost/json/fwd.hpp>
#include <filesystem>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crypto/bytes.h"
#include "ledger/values/outcome.h"
#include "node/runtime/mutex.h"

namespace circula::node {

// Replaces a withheld text in a response, and any byte string that contains one.
inline constexpr std::string_view kWithheldMark = "[withheld]";

// A shorter text would also match random bytes. No text on the ledger is longer.
inline constexpr std::size_t kWithheldBytesMin = 4, kWithheldBytesMax = 4095;

struct Withholding {
  std::uint64_t length = 0;
  crypto::Digest sha256;
  std::string subject, field;   // where the operator found the text
  std::string reference, time;  // of the order
};

// Empty if the file does not exist. E_CONFIG if it cannot be read or is invalid.
[[nodiscard]] ledger::Result<std::vector<Withholding>> read_withholdings(const std::filesystem::path& file);
// The contents of that file.
[[nodiscard]] boost::json::object withholdings_json(std::span<const Withholding> list);

class WithheldTexts {
 public:
  explicit WithheldTexts(std::span<const Withholding> list);

  [[nodiscard]] bool has(std::string_view text) const;
  [[nodiscard]] bool has_prefix_of(std::string_view text) const;
  // Whether the bytes contain one of the texts as a whole Protobuf field, at any depth. Takes linear time.
  [[nodiscard]] bool occur_in(std::string_view bytes) const;

  friend bool operator==(const WithheldTexts&, const WithheldTexts&) = default;

 private:
  std::set<std::size_t> lengths_;
  std::set<crypto::Digest> digests_;
};

// The list that a running node applies.
class WithheldList {
 public:
  // Both return whether the texts have changed. An error keeps the previous ones.
  bool replace(std::span<const Withholding> list);
  [[nodiscard]] ledger::Result<bool> reload(const std::filesystem::path& file);
  // Null if nothing is withheld.
  [[nodiscard]] std::shared_ptr<const WithheldTexts> texts() const;

 private:
  mutable Mutex mutex_;
  std::shared_ptr<const WithheldTexts> texts_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::node
