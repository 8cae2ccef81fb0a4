// Turnover by class: divides every settled amount of a period by following the money (docs/reference/turnover.md).
//
// Invariants: 1. the parts of a sale add up to its gross amount; 2. the result depends only on the log and the question.
// Pure functions; any thread.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {

enum class TurnoverClass : std::uint8_t {
  kRefunded,
  kReported,
  kWithinGroup,
  kPaidBack,
  kTwoWay,
  kCircular,
  kIndirect,
  kRemaining,
};
inline constexpr std::array<std::string_view, 8> kTurnoverClasses = {
    "refunded", "reported", "within_group", "paid_back", "two_way", "circular", "indirect", "remaining"};

// Of the net arcs on cycles, in one currency. The solver's time grows faster than their number.
inline constexpr std::size_t kCycleArcsMax = 250'000;

struct TurnoverQuestion {
  std::optional<Period> from = {},
                        to = {};         // months; by default, the 12 that end with that of the last entry
  std::optional<std::uint64_t> at = {};  // a log size; by default, the final entries
  std::vector<std::vector<std::string>> affiliates =
      {};  // the codes under each label of the regulator's list
  std::string affiliates_sha256 = {};
  std::string regulator = {};  // keeps only the sales that it covers
};

using GroupId = std::uint32_t;
using GroupPair = std::pair<GroupId, GroupId>;  // payer and payee

// Connected sets of organisations.
class Groups {
 public:
  Groups() = default;
  // `members` is in ascending order. The codes in each of `links` are connected, also through non-members.
  Groups(const std::vector<std::string>& members, const std::vector<std::vector<std::string>>& links);

  [[nodiscard]] bool contains(const std::string& member) const { return ids_.contains(member); }
  [[nodiscard]] GroupId of(const std::string& member) const { return ids_.at(member); }
  // The smallest code in the group.
  [[nodiscard]] const std::string& code(GroupId group) const { return codes_[group]; }
  [[nodiscard]] std::size_t size(GroupId group) const { return sizes_[group]; }

 private:
  std::unordered_map<std::string, GroupId> ids_;
  std::vector<std::string> codes_;
  std::vector<std::size_t> sizes_;
};

struct ClassifiedSale {
  struct Part {
    TurnoverClass kind;
    GroupId payee;  // the seller's group, for a refund or a reported deal
    std::int64_t minor;
  };
  std::uint64_t entry = 0;
  Seconds time_s = 0;
  ObjectId event{}, product{};
  std::string currency = {}, exchange = {}, seller = {}, buyer = {};
  std::int64_t gross_minor = 0, refunded_minor = 0;
  std::vector<std::pair<std::string, std::int64_t>> lines = {};  // by payee, less refunds
  bool is_covered = true;                                        // by the question's regulator
  std::vector<Part> parts = {};                                  // the result

  [[nodiscard]] std::int64_t amount(TurnoverClass kind) const;
};

// A guarantee's top-up can return money, but is not turnover.
struct PostedTopUp {
  std::uint64_t entry = 0;
  std::string currency, payer, payee;
  std::int64_t minor = 0;
};

// The payments from one group to another.
struct TurnoverArc {
  std::int64_t minor = 0, circular_minor = 0, indirect_minor = 0;
  bool is_covered = true;  // it consists only of sales that the question's regulator covers
};
using TurnoverArcs = std::map<GroupPair, TurnoverArc>;

struct TurnoverRow {
  std::uint64_t sales = 0;
  Wide gross_minor = 0;  // reported deals can exceed 64 bits
  std::array<Wide, kTurnoverClasses.size()> minor{};
};
using TurnoverRows = std::map<std::pair<std::string, std::string>, TurnoverRow>;  // by currency and code

struct Turnover {
  std::string from, to;  // months
  std::uint64_t log_size = 0;
  std::string regulator, affiliates_sha256, deals_sha256;
  Groups groups;
  std::vector<ClassifiedSale> sales;         // by entry and event
  std::map<std::string, TurnoverArcs> arcs;  // by currency
  TurnoverRows exchanges, sellers;
  std::unordered_map<std::string, std::string> names;  // of all members, by code
};

// Classifies `turnover.sales`, drops those that are not covered, and fills in the arcs, rows and digest.
// E_LIMIT beyond `cycle_arcs_max`, or if one group pays another more than kAmountMax.
[[nodiscard]] Result<void> classify(Turnover& turnover, const std::vector<PostedTopUp>& top_ups,
                                    std::size_t cycle_arcs_max = kCycleArcsMax);

// One row for each sale. `deals_sha256` is its digest.
[[nodiscard]] std::string turnover_csv(const Turnover& turnover);

}  // namespace circula::ledger
