// A map for the facts that an audit rule keeps about every title or deal. It holds recently used rows in memory, and
// moves them to a scratch store when there are too many. A saved audit stores it exactly like a std::map.
//
// A rule only has to name the table in its remember(): the audit passes the store that way, between blocks. Pointers
// and references to values stay valid until then. A failure of the store throws StorageFault.
// REQUIRES: a table that has spilled is not copied.
#pragma once

#include <algorithm>
#include <boost/unordered/unordered_map.hpp>
#include <optional>

#include "ledger/audit/audit_memory.h"
#include "ledger/audit/table_store.h"
#include "ledger/storage/seeded_hash.h"

namespace circula::ledger {

template <class Key, class Value>
class AuditTable {
 public:
  Value& operator[](const Key& key) {
    Slot& slot = load(key);
    slot.is_dirty = true;
    return slot.value ? *slot.value : slot.value.emplace(Value());
  }
  // Null if there is no such row.
  [[nodiscard]] const Value* find(const Key& key) const {
    if (store_ == nullptr && !slots_.contains(encode(key))) return nullptr;
    const Slot& slot = load(key);
    return slot.value ? &*slot.value : nullptr;
  }
  [[nodiscard]] const Value& value_or_empty(const Key& key) const {
    static const Value empty{};
    const Value* found = find(key);
    return found == nullptr ? empty : *found;
  }
  [[nodiscard]] bool contains(const Key& key) const { return find(key) != nullptr; }
  // Returns false, and changes nothing, if the key is present.
  bool insert(const Key& key, Value value = Value()) {
    Slot& slot = load(key);
    if (slot.value) return false;
    slot = {std::move(value), true};
    return true;
  }
  void erase(const Key& key) {
    if (store_ == nullptr) {
      slots_.erase(encode(key));
    } else {
      slots_[encode(key)] = {std::nullopt, true};
    }
  }

  // Calls visit(key, value) for each row, in ascending order if keys are strings, digests or begin with a number.
  // REQUIRES: `visit` does not use this table.
  template <class Visit>
  void each(const Visit& visit) {
    if (store_ == nullptr) {
      for (const auto* row : sorted_slots())
        visit(decode<Key>(crypto::as_bytes(row->first)), *row->second.value);
      return;
    }
    write_out();
    store_->scan(id_, [&](ByteView key, ByteView value) { visit(decode<Key>(key), decode<Value>(value)); });
  }

  // Empties the memory if it holds more rows than `store` allows. Does nothing if `store` is null.
  void spill(TableStore* store) {
    if (store == nullptr || slots_.size() <= store->rows_in_memory()) return;
    if (store_ == nullptr) id_ = store->add_table();
    store_ = store;
    write_out();
  }

  void remember(AuditMemory& memory) {
    if (memory.spills()) return spill(memory.tables());
    std::uint64_t count = 0;
    if (memory.writes()) {
      each([&count](const Key&, const Value&) { ++count; });
      memory(count);
      return each([&memory](const Key& key, const Value& value) { memory.write(key, value); });
    }
    *this = {};
    for (memory(count); count > 0 && memory.good(); --count) {
      std::pair<Key, Value> row;
      memory(row);
      slots_.emplace(encode(row.first), Slot{std::move(row.second), true});
      spill(memory.tables());
    }
  }

 private:
  struct Slot {
    std::optional<Value> value;  // empty: known to be absent
    bool is_dirty = false;
  };
  using Slots = boost::unordered_map<std::string, Slot, SeededHash>;  // by encoded key

  // Strings have no length prefix, which would change their order.
  static const std::string& encode(const std::string& text) { return text; }
  template <class T>
  static std::string encode(const T& value) {
    AuditMemory memory;
    memory.write(value);
    return std::string(crypto::as_text(memory.take()));
  }
  template <class T>
  static T decode(ByteView bytes) {
    T value{};
    if constexpr (std::same_as<T, std::string>) {
      value = crypto::as_text(bytes);
    } else {
      AuditMemory memory(bytes);
      memory(value);
    }
    return value;
  }

  Slot& load(const Key& key) const {
    const auto [slot, is_new] = slots_.try_emplace(encode(key));
    if (is_new && store_ != nullptr) {
      if (const auto stored = store_->get(id_, slot->first)) slot->second.value = decode<Value>(*stored);
    }
    return slot->second;
  }

  [[nodiscard]] std::vector<const typename Slots::value_type*> sorted_slots() const {
    std::vector<const typename Slots::value_type*> rows;
    for (const auto& row : slots_) rows.push_back(&row);
    std::ranges::sort(rows, {}, &Slots::value_type::first);
    return rows;
  }

  void write_out() {
    for (const auto& [key, slot] : slots_) {
      if (slot.is_dirty) slot.value ? store_->put(id_, key, encode(*slot.value)) : store_->remove(id_, key);
    }
    store_->commit();
    slots_.clear();
  }

  mutable Slots slots_;
  TableStore* store_ = nullptr;
  TableStore::Id id_ = 0;
};

struct NoValue {
  static void remember(AuditMemory&) {}
};
// Saved like a std::set.
template <class Key>
using AuditSet = AuditTable<Key, NoValue>;

}  // namespace circula::ledger
