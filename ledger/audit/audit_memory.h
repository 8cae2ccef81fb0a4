// What an audit remembers from one run to the next, as bytes (audit_point.h). Each class names its members in one
// function, `remember()`, by which they are written and read, so that the two cannot differ.
#pragma once

#include <google/protobuf/message_lite.h>

#include <concepts>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "crypto/encoding.h"
#include "crypto/merkle.h"
#include "ledger/storage/storage.h"

namespace circula::ledger {

class TableStore;

class AuditMemory {
 public:
  using Sink = std::function<void(ByteView)>;

  // Writes; take() returns the bytes.
  AuditMemory() = default;
  // Writes to `sink` in pieces; drain() passes on the last one.
  explicit AuditMemory(Sink sink) : sink_(std::move(sink)) {}
  // Reads, and moves large tables to `tables`, if given.
  explicit AuditMemory(ByteView bytes, TableStore* tables = nullptr)
      : mode_(Mode::kRead), reader_(bytes), tables_(tables) {}
  // Only moves large tables to `tables`.
  explicit AuditMemory(TableStore& tables) : mode_(Mode::kSpill), tables_(&tables) {}

  template <class... T>
  void operator()(T&... values) {
    spills() ? (spill(values), ...) : (one(values), ...);
  }
  // REQUIRES: writes().
  template <class... T>
  void write(const T&... values) {
    (one(const_cast<T&>(values)), ...);
    if (written_.size() >= kPieceBytes) drain();
  }
  void drain() {
    if (!sink_) return;
    sink_(written_);
    written_.clear();
  }

  [[nodiscard]] bool writes() const { return mode_ == Mode::kWrite; }
  [[nodiscard]] bool reads() const { return mode_ == Mode::kRead; }
  [[nodiscard]] bool spills() const { return mode_ == Mode::kSpill; }
  [[nodiscard]] TableStore* tables() const { return tables_; }
  // False when the bytes have ended too early or say something impossible; what was read then is of no use.
  [[nodiscard]] bool good() const { return good_ && reader_.ok(); }
  [[nodiscard]] bool at_end() const { return reader_.remaining() == 0; }
  [[nodiscard]] Bytes take() { return std::move(written_); }

 private:
  enum class Mode : std::uint8_t { kWrite, kRead, kSpill };
  static constexpr std::size_t kPieceBytes = 1 << 20;

  template <class T>
  void spill(T& value) {
    if constexpr (requires { value.remember(*this); }) {
      value.remember(*this);
    } else if constexpr (requires { value.begin()->second.spill(tables_); }) {
      for (auto& table : value) table.second.spill(tables_);
    }
  }

  template <class T>
  void one(T& value) {
    if constexpr (requires { value.remember(*this); }) {
      value.remember(*this);
    } else if constexpr (std::derived_from<T, google::protobuf::MessageLite>) {
      std::string text = reads() ? std::string() : value.SerializeAsString();
      one(text);
      if (reads()) good_ = value.ParseFromString(text) && good_;
    } else if constexpr (std::same_as<T, crypto::CompactRange>) {
      Bytes bytes = reads() ? Bytes() : value.serialise();
      one(bytes);
      if (reads()) range(bytes, value);
    } else if constexpr (std::integral<T> || std::is_enum_v<T>) {
      // A character has a sign on some machines.
      using Plain = std::conditional_t<std::same_as<T, char>, unsigned char, T>;
      auto number = static_cast<std::uint64_t>(static_cast<Plain>(value));
      reads() ? (void)(number = reader_.u64be()) : crypto::put_u64be(written_, number);
      if (reads()) value = static_cast<T>(number);
    } else if constexpr (requires { T::kSize; }) {
      reads() ? (void)(value = reader_.fixed<T>()) : crypto::put_bytes(written_, value.view());
    } else if constexpr (std::same_as<T, std::string> || std::same_as<T, Bytes> ||
                         std::same_as<T, ByteView>) {
      std::uint64_t size = value.size();
      one(size);
      if (!reads()) return crypto::put_bytes(written_, value);
      const ByteView bytes = reader_.bytes(size);
      value = T(bytes.begin(), bytes.end());
    } else if constexpr (requires { value.has_value(); }) {
      bool there = value.has_value();
      one(there);
      if (reads() && there) value.emplace();
      if (there) one(*value);
    } else if constexpr (requires { value.first; }) {
      one(const_cast<std::remove_const_t<decltype(value.first)>&>(value.first));
      one(value.second);
    } else {
      items(value);
    }
  }

  template <class Container>
  void items(Container& container) {
    std::uint64_t count = container.size();
    one(count);
    if (!reads()) {
      for (const auto& item : container) write(item);
      return;
    }
    container.clear();
    for (; count > 0 && good(); --count) {
      if constexpr (requires { typename Container::mapped_type; }) {
        std::pair<typename Container::key_type, typename Container::mapped_type> item;
        one(item);
        container.insert(container.end(), std::move(item));
      } else {
        typename Container::value_type item{};
        one(item);
        container.insert(container.end(), std::move(item));
      }
    }
  }

  void range(const Bytes& bytes, crypto::CompactRange& value) {
    auto parsed = crypto::CompactRange::parse(bytes);
    good_ = parsed && good_;
    if (parsed) value = std::move(*parsed);
  }

  Mode mode_ = Mode::kWrite;
  Sink sink_;
  Bytes written_;
  crypto::Reader reader_{ByteView{}};
  TableStore* tables_ = nullptr;
  bool good_ = true;
};

}  // namespace circula::ledger
