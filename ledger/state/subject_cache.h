// The rows of subjects that were read from state/, by execution or while loading the state tree. Finding one in a large
// state/ takes a third of the time that executing a record does. Subjects that were only written take no room here.
//
// The rows lie in many small tables, so that none takes long to grow. When there is no more room these are emptied in
// turn, and whoever is busy is there again with the next record. So no order of use is kept.
//
// Invariants: 1. what find() answers is the last row that was stored for this very key; 2. bytes() is
// never above the bound. Threads: the execution thread's.
#pragma once

#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <memory>
#include <optional>

#include "ledger/format/subject.h"

namespace circula::ledger {

class SubjectCache {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{768} << 20;

  explicit SubjectCache(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // Lives until the next change.
  [[nodiscard]] std::optional<ByteView> find(const SubjectKey& key) const;
  // REQUIRES: `row` is encode_subject_row() of this key.
  void put(const SubjectKey& key, ByteView row);
  // The same, if the subject is here.
  void renew(const SubjectKey& key, ByteView row);
  // Adds the row if its subject is not here, and if that evicts nothing.
  void offer(Bytes row);

  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  // By the hash of the key, which stands in the row itself.
  using Table = boost::unordered_flat_map<std::size_t, Bytes>;
  static constexpr std::size_t kTables = 1024;

  const std::size_t bytes_max_;
  std::array<Table, kTables> tables_;
  std::size_t bytes_ = 0;
  std::size_t emptied_next_ = 0;
};

}  // namespace circula::ledger
