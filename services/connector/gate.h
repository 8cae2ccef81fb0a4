// Admits or refuses tokens from cached decisions, which one thread refreshes while they are in use.
//
// Invariants
//  1. a decision admits nobody after its end, nor once it is older than Config::cache_seconds;
//  2. only proven recipients occupy the cache, and the lookups for new tokens never delay a refresh;
//  3. a revocation is durable before it is confirmed.
// Thread rule: any thread. Only revoke() blocks.
#pragma once

#include <atomic>
#include <deque>
#include <unordered_map>

#include "node/runtime/worker.h"
#include "services/connector/judge.h"
#include "services/connector/token.h"

namespace circula::cli::connector {

class Gate {
  struct Entry {
    DecisionPtr decision;
    std::uint64_t used_ms = 0;
    std::uint64_t hold_until_ms = 0;  // 0 unless a request has waited for the current month to start
  };

 public:
  // An admitted token. Its decision is refreshed for as long as the pass exists.
  struct Pass {
    Token token;
    std::shared_ptr<Entry> entry;
  };
  using Admitted = std::function<void(const Result<Pass>&)>;
  using Way = Result<ledger::Permission> Decision::*;

  Gate(Site& site, const std::map<std::string, Seconds>& revocations);

  // Calls back at once, or on another thread after a lookup or the start of a metered month. `client` is the address
  // that shares a limit of lookups.
  void admit(std::string_view token, Scope scope, const std::string& client, const Admitted& done);
  // The current decision, if it allows `way` now.
  [[nodiscard]] Result<DecisionPtr> check(const Pass& pass, Way way);
  struct Recipient {
    std::map<std::string, Revocations>
        revoked;  // for the token's deal, and the other contracts of its subscription
    std::optional<std::string> only_signer;  // a system key, which affects only its own tokens
  };
  // For the management of tokens, which only restricts, and so works during a freeze or an outage.
  [[nodiscard]] Result<Recipient> check_recipient(const Pass& pass) const;
  [[nodiscard]] Result<Recipient> revoke(const Pass& pass);

  // Since a node last answered; nothing before the first answer.
  [[nodiscard]] std::optional<std::uint64_t> ledger_age_ms() const;
  [[nodiscard]] std::size_t claimants() const;
  void stop();

 private:
  struct Lookup {
    Claimant claimant;
    std::string client;
    std::vector<std::pair<Token, Admitted>> waiting;
  };

  [[nodiscard]] Result<Token> verified(std::string_view text);
  [[nodiscard]] Result<void> check_unrevoked(const Token& token) const CIRCULA_REQUIRES(mutex_);
  [[nodiscard]] Result<void> enqueue(const Token& token, const std::string& client, const Admitted& done)
      CIRCULA_REQUIRES(mutex_);
  [[nodiscard]] Result<std::shared_ptr<Entry>> remember(const Claimant& claimant, const DecisionPtr& decision)
      CIRCULA_REQUIRES(mutex_);
  void hand_over(const Pass& pass, const Admitted& done);
  void release_held();
  void look_up();
  void refresh();

  Site& site_;
  Judge refreshing_judge_, admitting_judge_;
  node::Mutex saving_mutex_;  // one revocation at a time
  mutable node::Mutex mutex_;
  std::unordered_map<std::string, Token> tokens_ CIRCULA_GUARDED_BY(mutex_);
  std::map<Claimant, std::shared_ptr<Entry>> entries_ CIRCULA_GUARDED_BY(mutex_);
  std::deque<Lookup> lookups_ CIRCULA_GUARDED_BY(mutex_);
  std::vector<std::pair<Pass, Admitted>> held_ CIRCULA_GUARDED_BY(mutex_);
  std::map<std::string, Revocations> revocations_ CIRCULA_GUARDED_BY(mutex_);
  std::optional<std::uint64_t> answered_ms_ CIRCULA_GUARDED_BY(mutex_);
  std::atomic<bool> is_stopping_ = false;
  node::Worker admitter_, refresher_;
};

}  // namespace circula::cli::connector
