// A row while it is planned: its checked values, and the operations that all kinds share.
//
// Planners continue after a problem, so that all problems are reported at once. plan_row() then discards the step.
#pragma once

#include <boost/json.hpp>

#include "ledger/format/canonical.h"
#include "ledger/format/subject_key.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/feature.h"
#include "ledger/values/object_id.h"
#include "node/imports/plan.h"

namespace circula::node::imports {

namespace proto = ledger::proto;

struct RecordVersion {
  std::uint32_t type, version = 1;
};

class Row {
 public:
  Row(const PlanRequest& its_request, const Facts& its_facts, const boost::json::object& cells);

  template <class Fields>
  [[nodiscard]] std::optional<Fields> read(const ledger::SubjectKey& key) const {
    const auto bytes = facts(key);
    Fields fields;
    if (!bytes || !fields.ParseFromString(*bytes)) return std::nullopt;
    return fields;
  }
  // The id of the object that has taken a unique/ key.
  [[nodiscard]] std::optional<ledger::ObjectId> taken_by(const ledger::SubjectKey& key) const;
  [[nodiscard]] std::uint32_t rules() const { return rules_; }
  [[nodiscard]] bool has_feature(ledger::Feature feature) const {
    return ledger::has_feature(rules_, feature);
  }
  [[nodiscard]] std::int64_t now_s() const { return static_cast<std::int64_t>(request.now_ms / 1000); }

  // Null if the cell is absent, empty or invalid.
  [[nodiscard]] const boost::json::value* value(std::string_view column) const;
  [[nodiscard]] bool has_column(std::string_view column) const { return cells_.contains(column); }
  [[nodiscard]] std::string text(std::string_view column, const std::string& otherwise = {}) const;
  // The unchecked text of any cell, such as an organisation's name.
  [[nodiscard]] std::string raw_text(std::string_view column) const;
  // The items of a fact that is a list.
  [[nodiscard]] std::vector<std::string> listed(std::string_view prefix, const std::string& rest) const;
  // Reports an empty cell.
  bool require(const std::string& column);
  // In minor units.
  [[nodiscard]] std::optional<std::int64_t> amount(const std::string& column, const std::string& currency);
  // Reports an organisation that is not a member or lacks the role, and then returns an empty text. The code
  // decides: a name that differs from the member's is only noted.
  [[nodiscard]] std::string member(const std::string& column, const std::string& otherwise,
                                   proto::OrgKind role = proto::ORG_KIND_UNSPECIFIED);
  // The column `owner`, which defaults to the caller unless that is an institution.
  [[nodiscard]] std::string owner();
  // The column `exchange`, which defaults to the exchange that admitted the member.
  [[nodiscard]] std::string exchange_of(const std::string& oid);

  // Applies the columns that fill `part`. A new message also gets their defaults, and must have the required ones.
  void fill(std::string_view part, google::protobuf::Message& message, bool is_new);
  // Reports each of these columns whose field differs.
  void check_unchanged(const google::protobuf::Message& before, const google::protobuf::Message& after,
                       std::initializer_list<std::string_view> columns);

  void report(const std::string& column, const std::string& problem, const std::string& given = {},
              const std::string& detail = {});
  void report(Problem problem);
  // Tells the user how a cell was read.
  void note(Problem change);
  void identify(ledger::ObjectKind kind, const ledger::ObjectId& id);
  void wait(std::string reason) { plan.waiting = std::move(reason); }
  Step& send(std::string stage, std::string party, RecordVersion record,
             const google::protobuf::Message& body);

  const PlanRequest& request;
  const Facts& facts;
  RowPlan plan;

 private:
  [[nodiscard]] bool has_problem(std::string_view column) const;
  void compare_names(const std::string& column, const std::string& oid, const std::string& name);

  const boost::json::object& cells_;
  std::uint32_t rules_ = 1;
  boost::json::object values_;
};

[[nodiscard]] inline bool is_same(const google::protobuf::Message& left,
                                  const google::protobuf::Message& right) {
  return ledger::canonical_text(left) == ledger::canonical_text(right);
}

[[nodiscard]] proto::DataDigest text_digest(std::string_view text);

void plan_entry(Row& row);
void plan_member(Row& row);
void plan_asset(Row& row);
void plan_product(Row& row);
void plan_deposit(Row& row);

}  // namespace circula::node::imports
