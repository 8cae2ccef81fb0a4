#include "services/connector/gate.h"

#include <algorithm>
#include <thread>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/trade/monthly.h"
#include "node/runtime/clock.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kClaimantsMax = 1000;
constexpr std::size_t kCachedTokensMax = 4096;
constexpr std::size_t kLookupsMax = 500;
// One batch, so that a flood from one address delays others by one lookup.
constexpr std::size_t kLookupsPerClientMax = ledger::kEntitlementQuestionsMax;
constexpr std::chrono::milliseconds kLookupInterval{50};
constexpr std::uint64_t kIdleMs = 600'000;
constexpr std::uint64_t kProvingMsPerRefresh = 1000;
// Requests wait for their month to start, and leave some of the gateway's connections to others.
constexpr std::uint64_t kHoldMs = 20'000;
constexpr std::size_t kHeldMax = 900;
constexpr std::chrono::milliseconds kHeldRefreshInterval{250};

// A month cannot be started in advance. Until the seller's first count is proven, its hold is not pinned.
bool awaits_month(const Decision& decision) {
  const auto* first = decision.key ? decision.deal->milestone(1) : nullptr;
  if (first == nullptr || !ledger::is_metered(*first)) return false;
  if (decision.api) return decision.now_s() >= decision.api->end_s;
  return decision.api.error().code == Code::E_NOT_DELIVERED ||
         decision.api.error().code == Code::E_UNAVAILABLE;
}

std::map<std::string, Revocations> by_deal(const std::map<std::string, Seconds>& stored) {
  std::map<std::string, Revocations> deals;
  for (const auto& [id, before_s] : stored) {
    const std::size_t dot = id.find('.');
    deals[id.substr(0, dot)][dot == std::string::npos ? "" : id.substr(dot + 1)] = before_s;
  }
  return deals;
}

Error ledger_unreachable() { return error(Code::E_UNAVAILABLE, "the connector cannot reach the ledger"); }
Error connector_busy() {
  return error(Code::E_UNAVAILABLE, "the connector has too many new tokens to check");
}

}  // namespace

Gate::Gate(Site& site, const std::map<std::string, Seconds>& revocations)
    : site_(site),
      refreshing_judge_(site),
      admitting_judge_(site),
      revocations_(by_deal(revocations)),
      admitter_("admit"),
      refresher_(
          "refresh",
          [this] {
            refresh();
            release_held();
          },
          kPollInterval) {
  refresher_.post([] {});
}

void Gate::stop() {
  is_stopping_ = true;
  admitter_.stop();
  refresher_.stop();
}

Result<Token> Gate::verified(std::string_view text) {
  std::string key(text);
  {
    const node::Lock lock(mutex_);
    if (const auto known = tokens_.find(key); known != tokens_.end()) return known->second;
  }
  CIRCULA_TRY(auto token, verify_token(text, site_.chain_id));
  const node::Lock lock(mutex_);
  if (tokens_.size() == kCachedTokensMax) tokens_.clear();
  if (entries_.contains({token.subject, token.key})) tokens_.emplace(std::move(key), token);
  return token;
}

Result<void> Gate::check_unrevoked(const Token& token) const {
  if (site_.damaged_deals.contains(token.subject))
    return error(Code::E_UNAVAILABLE, "the connector's list of this deal's revoked keys is damaged");
  if (site_.named_keys.is_revoked(token)) return error(Code::E_SESSION, "the recipient has revoked this key");
  const auto revoked = revocations_.find(token.subject);
  if (revoked == revocations_.end()) return {};
  const Seconds before_s = revoked->second.before_s(crypto::to_hex(token.key.view()));
  if (token.issued_s >= before_s) return {};
  return error(Code::E_SESSION, UserMessage("the recipient has revoked all tokens made before {}",
                                            ledger::format_time(before_s)));
}

void Gate::admit(std::string_view text, Scope scope, const std::string& client, const Admitted& done) {
  const auto token = verified(text);
  Result<void> good = token ? check_usable(*token, scope, wall_seconds()) : token.error();
  std::shared_ptr<Entry> entry;
  if (good) {
    const node::Lock lock(mutex_);
    if (const auto known = entries_.find({token->subject, token->key}); known != entries_.end())
      entry = known->second;
    else
      good = enqueue(*token, client, done);
  }
  if (!good) return done(good.error());
  if (entry) hand_over({*token, std::move(entry)}, done);
}

// A month that cannot start delays only the requests of its first kHoldMs.
void Gate::hand_over(const Pass& pass, const Admitted& done) {
  {
    const node::Lock lock(mutex_);
    Entry& entry = *pass.entry;
    if (!awaits_month(*entry.decision))
      entry.hold_until_ms = 0;
    else if (entry.hold_until_ms == 0)
      entry.hold_until_ms = node::mono_ms() + kHoldMs;
    if (node::mono_ms() < entry.hold_until_ms && held_.size() < kHeldMax && !is_stopping_) {
      if (held_.empty()) refresher_.post([] { std::this_thread::sleep_for(kHeldRefreshInterval); });
      held_.emplace_back(pass, done);
      return;
    }
  }
  done(pass);
}

void Gate::release_held() {
  std::vector<std::pair<Pass, Admitted>> held;
  {
    const node::Lock lock(mutex_);
    held.swap(held_);
  }
  for (const auto& [pass, done] : held) hand_over(pass, done);
}

Result<void> Gate::enqueue(const Token& token, const std::string& client, const Admitted& done) {
  const Claimant claimant{token.subject, token.key};
  auto lookup = std::ranges::find(lookups_, claimant, &Lookup::claimant);
  if (lookup == lookups_.end()) {
    if (lookups_.size() == kLookupsMax || static_cast<std::size_t>(std::ranges::count(
                                              lookups_, client, &Lookup::client)) == kLookupsPerClientMax)
      return connector_busy();
    lookup = lookups_.insert(lookups_.end(), {claimant, client, {}});
    admitter_.post([this] { look_up(); });
  }
  lookup->waiting.emplace_back(token, done);
  return {};
}

Result<std::shared_ptr<Gate::Entry>> Gate::remember(const Claimant& claimant, const DecisionPtr& decision) {
  if (!decision->deal) return decision->key.error();
  if (entries_.size() == kClaimantsMax) {
    const auto oldest = std::ranges::min_element(entries_, {}, [](const auto& one) {
      return std::pair(one.second.use_count() > 1, one.second->used_ms);
    });
    if (oldest->second.use_count() > 1) return connector_busy();
    entries_.erase(oldest);
  }
  return entries_[claimant] = std::make_shared<Entry>(Entry{decision, node::mono_ms()});
}

// The lookups stay in the queue until they are answered, so that later requests join them.
void Gate::look_up() {
  std::vector<Question> questions;
  {
    const node::Lock lock(mutex_);
    for (std::size_t at = 0; at < std::min(lookups_.size(), ledger::kEntitlementQuestionsMax); ++at)
      questions.push_back({lookups_[at].claimant, nullptr});
  }
  if (questions.empty()) return;
  const auto next = std::chrono::steady_clock::now() + kLookupInterval;
  const auto decisions = admitting_judge_.decide(questions, UINT64_MAX);
  for (std::size_t at = 0; at < questions.size(); ++at) {
    Lookup lookup;
    Result<std::shared_ptr<Entry>> entry = ledger_unreachable();
    {
      const node::Lock lock(mutex_);
      lookup = std::move(lookups_.front());
      lookups_.pop_front();
      if (decisions) entry = remember(lookup.claimant, (*decisions)[at]);
    }
    for (const auto& [token, done] : lookup.waiting)
      entry ? hand_over({token, *entry}, done) : done(entry.error());
  }
  std::this_thread::sleep_until(next);
}

// Without entries it asks an empty question, which tells whether the connector is ready.
void Gate::refresh() {
  const std::uint64_t began_ms = node::mono_ms();
  std::vector<Question> questions;
  {
    const node::Lock lock(mutex_);
    std::erase_if(entries_, [&](const auto& one) {
      return one.second.use_count() == 1 && one.second->used_ms + kIdleMs < began_ms;
    });
    for (const auto& [claimant, entry] : entries_) questions.push_back({claimant, entry->decision});
  }
  std::span<const Question> rest = questions;
  do {
    const auto batch = rest.first(std::min(rest.size(), ledger::kEntitlementQuestionsMax));
    rest = rest.subspan(batch.size());
    const auto decisions = refreshing_judge_.decide(batch, began_ms + kProvingMsPerRefresh);
    site_.problems.report("refresh", ProblemKind::kLedger, "", decisions);
    if (!decisions) return;
    const node::Lock lock(mutex_);
    for (std::size_t at = 0; at < batch.size(); ++at) {
      const auto known = entries_.find(batch[at].claimant);
      if (known != entries_.end() && known->second->decision == batch[at].previous)
        known->second->decision = (*decisions)[at];
    }
  } while (!rest.empty());
  const node::Lock lock(mutex_);
  answered_ms_ = began_ms;
}

Result<DecisionPtr> Gate::check(const Pass& pass, Way way) {
  const std::uint64_t now_ms = node::mono_ms();
  DecisionPtr decision;
  {
    const node::Lock lock(mutex_);
    CIRCULA_TRY(check_unrevoked(pass.token));
    pass.entry->used_ms = now_ms;
    decision = pass.entry->decision;
  }
  if (now_ms > decision->asked_ms + site_.config.cache_seconds * 1000) return ledger_unreachable();
  const Result<ledger::Permission>& permission = (*decision).*way;
  if (!permission) return permission.error();
  if (decision->now_s() < permission->end_s) return decision;
  // The next month may already be funded.
  if (permission->units_max)
    return error(Code::E_NOT_DELIVERED, "the seller has not started to meter this month yet");
  return error(Code::E_LICENCE_INACTIVE,
               UserMessage("access ended at {}", ledger::format_time(permission->end_s)));
}

Result<Gate::Recipient> Gate::check_recipient(const Pass& pass) const {
  const node::Lock lock(mutex_);
  const Decision& decision = *pass.entry->decision;
  CIRCULA_TRY(Result<void>(decision.key));
  Recipient recipient{
      {{pass.token.subject, {}}},
      decision.is_system_key ? std::optional(crypto::to_hex(pass.token.key.view())) : std::nullopt};
  for (const std::string& id : decision.subscription) {
    if (ledger::parse_object_id(ledger::ObjectKind::kContract, id)) recipient.revoked[id];
  }
  for (auto& [id, revoked] : recipient.revoked) {
    if (const auto known = revocations_.find(id); known != revocations_.end()) revoked = known->second;
  }
  return recipient;
}

Result<Gate::Recipient> Gate::revoke(const Pass& pass) {
  const node::Lock saving(saving_mutex_);
  CIRCULA_TRY(auto recipient, check_recipient(pass));
  const std::string signer = recipient.only_signer.value_or("");
  for (auto& [subject, revoked] : recipient.revoked) {
    if (revoked.before_s(signer) >= pass.token.before_s) continue;
    const auto saved =
        site_.store.save_revocation(signer.empty() ? subject : subject + "." + signer, pass.token.before_s);
    site_.problems.report("revocations", ProblemKind::kDamagedStore, subject, saved);
    if (!saved) return error(Code::E_UNAVAILABLE, "the connector cannot store the revocation");
    revoked[signer] = pass.token.before_s;
    const node::Lock lock(mutex_);
    revocations_[subject] = revoked;
  }
  return recipient;
}

std::optional<std::uint64_t> Gate::ledger_age_ms() const {
  const node::Lock lock(mutex_);
  return answered_ms_ ? std::optional(node::mono_ms() - *answered_ms_) : std::nullopt;
}

std::size_t Gate::claimants() const {
  const node::Lock lock(mutex_);
  return entries_.size();
}

}  // namespace circula::cli::connector
