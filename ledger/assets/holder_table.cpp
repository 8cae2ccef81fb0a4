#include "ledger/assets/holder_table.h"

#include "ledger/assets/rights.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/format/subject.h"

namespace circula::ledger {

std::int64_t HolderTable::sum_ppm() const {
  std::int64_t sum = 0;
  for (const auto& [oid, ppm] : ppm_by_oid_) sum += static_cast<std::int64_t>(ppm);
  return sum;
}

Result<void> HolderTable::open(const std::string& fields) {
  proto::RightOpened opened;
  if (!opened.ParseFromString(fields)) return proof_error("cannot parse the initial holders");
  if (!ppm_by_oid_.empty()) return proof_error("the initial holders are recorded twice");
  for (const proto::Holder& holder : opened.holders()) ppm_by_oid_[holder.oid()] += holder.ppm();
  return {};
}

template <class Move>
Result<void> HolderTable::move(const std::string& fields) {
  Move move;
  if (!move.ParseFromString(fields)) return proof_error("cannot parse a transfer or surrender");
  const auto from = ppm_by_oid_.find(move.from());
  if (from == ppm_by_oid_.end() || from->second < move.ppm()) {
    return proof_error(UserMessage("{} transfers {} ppm, more than it holds", move.from(), move.ppm()));
  }
  from->second -= move.ppm();
  if (from->second == 0) ppm_by_oid_.erase(from);
  std::uint64_t taken = 0;
  for (const proto::Holder& holder : move.to()) {
    ppm_by_oid_[holder.oid()] += holder.ppm();
    taken += holder.ppm();
  }
  if (taken != move.ppm()) {
    return proof_error(UserMessage("{} ppm are transferred, but {} ppm are received", move.ppm(), taken));
  }
  return {};
}

Result<void> HolderTable::apply(ByteView effect) {
  const auto decoded = decode_effect(effect);
  if (!decoded) return proof_error("cannot parse an effect in the chain of title");
  switch (decoded->type) {
    case kEffectRightOpened:
      return open(decoded->fields);
    case kEffectRightTransferred:
      return move<proto::RightTransferred>(decoded->fields);
    case kEffectRightEnforced:
      return move<proto::RightEnforced>(decoded->fields);
    case kEffectRightSeized:
      return move<proto::RightSeized>(decoded->fields);
    case kEffectRightSurrendered:
      return move<proto::RightSurrendered>(decoded->fields);
    default:
      return proof_error(UserMessage("unexpected effect type {} in the chain of title", decoded->type));
  }
}

}  // namespace circula::ledger
