// The operations of the rule book, named by record type, version and oneof members: "GOVERN 2 propose bank".
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/families.h"
#include "ledger/format/envelope.h"

namespace circula::ledger::testing {

struct RecordOperation {
  const RecordType* type;
  std::vector<const google::protobuf::FieldDescriptor*> path;  // oneof members, starting in the body
};
[[nodiscard]] const std::map<std::string, RecordOperation>& record_operations();

// Null if the type is unknown or the body is not canonical.
[[nodiscard]] std::unique_ptr<google::protobuf::Message> parse_body(const proto::Record& record);
// Empty in the same cases.
[[nodiscard]] std::string operation_of(const proto::Record& record);

}  // namespace circula::ledger::testing
