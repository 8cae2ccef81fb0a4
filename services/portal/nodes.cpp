#include "services/portal/nodes.h"

#include <boost/json.hpp>

#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::cli::portal {

Error not_party() {
  return error(Code::E_NOT_PARTY,
               "this portal has no such object, or your organisation is not a party to it");
}

Error ledger_unreachable() { return error(Code::E_UNAVAILABLE, "the portal cannot reach the ledger"); }

Result<boost::json::object> Nodes::get(const std::string& target) {
  std::list<NodeClient> taken;
  {
    const node::Lock lock(mutex_);
    if (idle_.empty()) idle_.push_back(model_.for_service(timeout_));
    taken.splice(taken.end(), idle_, idle_.begin());
  }
  auto answer = taken.front().get(target, Freshness::kLatest);
  const node::Lock lock(mutex_);
  idle_.splice(idle_.begin(), taken);
  // Any chain's node answers on a public route, even if it does not accept the portal's key.
  if (answer && target.starts_with("/v1/readers")) answered_ms_ = node::mono_ms();
  if (!answer && (answer.error().code == Code::E_CHAIN || answer.error().code == Code::E_KEY_UNKNOWN))
    answered_ms_.reset();
  return answer;
}

void Nodes::remember(const std::string& target, Recent answer) {
  constexpr std::size_t kRecentBytesMax = std::size_t{8} << 20;
  const node::Lock lock(mutex_);
  if (const auto old = recent_.extract(target)) recent_bytes_ -= target.size() + old.mapped().answer.size();
  if (answer.answer.empty()) return;
  if (recent_bytes_ > kRecentBytesMax) {
    recent_.clear();
    recent_bytes_ = 0;
  }
  recent_bytes_ += target.size() + answer.answer.size();
  recent_[target] = std::move(answer);
}

std::optional<boost::json::object> Nodes::recent(const std::string& target) const {
  const node::Lock lock(mutex_);
  const auto found = recent_.find(target);
  if (found == recent_.end() || node::mono_ms() - found->second.asked_ms > cache_ms_) return std::nullopt;
  return boost::json::parse(found->second.answer).get_object();
}

Result<boost::json::object> Nodes::get_or_recent(const std::string& target) {
  const std::uint64_t asked_ms = node::mono_ms();
  auto answer = get(target);
  if (answer) remember(target, {boost::json::serialize(*answer), asked_ms});
  if (answer || answer.error().code == Code::E_REQUEST) return answer;
  if (answer.error().code == Code::E_NOT_PARTY || answer.error().code == Code::E_NOT_FOUND) {
    remember(target, {});
    return not_party();
  }
  if (auto last = recent(target)) return std::move(*last);
  node::log_event(node::LogLevel::kWarn, "ledger_unavailable", {{"reason", answer.error().detail.text()}});
  return ledger_unreachable();
}

bool Nodes::is_ready() const {
  const node::Lock lock(mutex_);
  return answered_ms_ && node::mono_ms() - *answered_ms_ <= cache_ms_;
}

}  // namespace circula::cli::portal
