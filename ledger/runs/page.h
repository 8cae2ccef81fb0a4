// A page of a run: some rows, ascending by key. Rows, the lists of pages and filters all lie in pages.
//
//   page = key || value || ... || mark || ... || u32be(rows)
//   mark = u32be(where the row ends; the highest bit: the key is removed) || u16be(bytes of its key)
//
// Threads: a Page does not change, and is read from any.
#pragma once

#include <optional>

#include "crypto/encoding.h"
#include "ledger/storage/storage.h"

namespace circula::ledger::runs {

using Change = WriteBatch::Change;

inline constexpr std::size_t kKeyBytesMax = 0xffff;
inline constexpr std::size_t kValueBytesMax = std::size_t{1} << 30;

// Below zero, zero or above zero, as memcmp.
[[nodiscard]] inline int compare(ByteView left, ByteView right) {
  return crypto::as_text(left).compare(crypto::as_text(right));
}

class PageBuilder {
 public:
  // REQUIRES: ascending keys; key and value within their bounds.
  void add(const Change& row);
  [[nodiscard]] bool empty() const { return marks_.empty(); }
  [[nodiscard]] std::size_t bytes() const { return rows_.size() + marks_.size(); }
  // The page, which lives until clear(). Nothing may be added meanwhile.
  [[nodiscard]] ByteView finish();
  void clear();

 private:
  Bytes rows_;
  Bytes marks_;
};

class Page {
 public:
  // None unless each row lies within the bytes: an auditor opens the files of strangers.
  [[nodiscard]] static std::optional<Page> parse(Bytes bytes);

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_.size(); }
  [[nodiscard]] Change operator[](std::size_t row) const;
  // The first row whose key is not smaller; size() when there is none.
  [[nodiscard]] std::size_t lower_bound(ByteView key) const;

 private:
  struct Mark {
    std::size_t end;
    std::size_t key_bytes;
    bool is_removed;
  };
  Page(Bytes bytes, std::size_t size) : bytes_(std::move(bytes)), size_(size) {}
  [[nodiscard]] std::size_t marks_begin() const;
  [[nodiscard]] Mark mark(std::size_t row) const;

  Bytes bytes_;
  std::size_t size_;
};

}  // namespace circula::ledger::runs
