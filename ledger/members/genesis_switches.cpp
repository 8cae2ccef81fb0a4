#include "ledger/members/genesis_switches.h"

#include <algorithm>

#include "ledger/members/terms.h"
#include "ledger/values/feature.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

const google::protobuf::FieldDescriptor* switch_field(const proto::RecordVersion& entry) {
  const auto* field = proto::Terms::descriptor()->FindFieldByNumber(static_cast<int>(entry.version()));
  const bool is_switch = field != nullptr && field->type() == google::protobuf::FieldDescriptor::TYPE_BOOL;
  return entry.type() == 0 && is_switch ? field : nullptr;
}

}  // namespace

bool is_genesis_switch(const proto::Genesis& genesis, const proto::RecordVersion& entry) {
  return has_feature(genesis.rules(), Feature::kTerms) && switch_field(entry) != nullptr;
}

void add_genesis_switch(proto::Genesis& genesis, const std::string& field) {
  genesis.add_active()->set_version(
      static_cast<std::uint32_t>(must(proto::Terms::descriptor()->FindFieldByName(field)).number()));
  std::ranges::sort(*genesis.mutable_active(), {},
                    [](const auto& entry) { return std::pair(entry.type(), entry.version()); });
}

proto::Terms genesis_terms(const proto::Genesis& genesis) {
  proto::Terms terms = default_terms();
  terms.set_in_force_since_s(static_cast<std::int64_t>(genesis.time_ms() / 1000));
  for (const proto::RecordVersion& entry : genesis.active()) {
    const auto* field = switch_field(entry);
    if (field == nullptr) continue;
    const auto* since = proto::Terms::descriptor()->FindFieldByName(field->name() + "_since_s");
    proto::Terms::GetReflection()->SetBool(&terms, field, true);
    proto::Terms::GetReflection()->SetInt64(&terms, since, terms.in_force_since_s());
  }
  return terms;
}

}  // namespace circula::ledger
