// Reads a subject's fields without parsing the same bytes again. The guards of one transfer read its asset seven times.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "ledger/state/execution.h"

namespace circula::ledger {

// The most recently parsed messages. They are found by their bytes, so no change or roll-back can outdate one.
template <class Fields>
class ParsedFields {
 public:
  [[nodiscard]] std::shared_ptr<const Fields> of(const std::string& bytes) {
    for (const Slot& slot : slots_) {
      if (slot.fields && slot.bytes == bytes) return slot.fields;
    }
    auto fields = std::make_shared<Fields>();
    const bool parsed = fields->ParseFromString(bytes);
    assume(parsed, "a subject's fields are written by rules only");
    slots_[added_++ % slots_.size()] = {bytes, fields};
    return fields;
  }

 private:
  struct Slot {
    std::string bytes;
    std::shared_ptr<const Fields> fields;
  };

  std::array<Slot, 8> slots_;
  std::size_t added_ = 0;
};

// As Execution::read(), for large fields that most records read. Null if the subject does not exist.
template <class Fields>
[[nodiscard]] std::shared_ptr<const Fields> read_cached(Execution& execution, const SubjectKey& key) {
  const std::string* bytes = execution.read_bytes(key);
  return bytes != nullptr ? execution.memo<ParsedFields<Fields>>().of(*bytes) : nullptr;
}

}  // namespace circula::ledger
