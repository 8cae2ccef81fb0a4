// Takes records to the limits of the rules. Dry runs locate each limit, so there is no table of limits to maintain.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "tests/ledger/market_draw.h"
#include "tests/search/inventory.h"

namespace circula::ledger::testing {

// A field of a body, or of a message within it.
struct BodyField {
  google::protobuf::Message* message;
  const google::protobuf::FieldDescriptor* descriptor;

  [[nodiscard]] bool is_set() const;
  [[nodiscard]] bool is_amount() const;
  // The accessors below apply to singular fields. Unsigned numbers wrap around.
  [[nodiscard]] bool is_number() const;
  [[nodiscard]] std::int64_t number() const;
  void set_number(std::int64_t value) const;
  [[nodiscard]] bool is_string() const;  // text or bytes
  [[nodiscard]] std::string string() const;
  void set_string(std::string value) const;
};
// Includes the fields that are not set.
[[nodiscard]] std::vector<BodyField> fields_of(google::protobuf::Message& body);

enum class Extreme : std::uint8_t { kAmount, kNumber, kText, kList };
inline constexpr Extreme kExtremes[] = {Extreme::kAmount, Extreme::kNumber, Extreme::kText, Extreme::kList};

// Whether the rules accept the record with this body.
using Accepts = std::function<bool(const std::string& body)>;

// Moves one field of an acceptable record to the furthest value that is still accepted. `only` restricts the choice of
// the field. Returns the field's kind, or nothing if the record is unchanged.
std::optional<Extreme> stretch(proto::Record& record, Draw& draw, const Inventory& inventory,
                               const Accepts& accepts, std::optional<Extreme> only = {});

// The n-th repetition has its own nonce and digests, and a version number that is higher by n.
[[nodiscard]] proto::Record repetition(proto::Record record, int n);

// The record and as many repetitions as the rules accept. Empty if they accept no repetition, or more than `most`.
[[nodiscard]] std::vector<proto::Record> repeat_to_limit(const Ledger& ledger, const proto::Record& record,
                                                         std::uint64_t time_ms, int most);
// Above the 1,000 largest amounts that fill an account, and the 1,024 versions of a product.
inline constexpr int kRepetitionsMax = 1'100;

}  // namespace circula::ledger::testing
