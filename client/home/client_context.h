// What the client needs from the program that uses it: a command's Shell, or a ServiceContext.
//
// Thread rule: any thread, if the derived class allows it.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "client/home/home.h"
#include "client/home/seen_checkpoints.h"
#include "client/result.h"
#include "crypto/policy.h"
#include "node/runtime/mutex.h"

namespace circula::cli {

class ClientContext {
 public:
  virtual ~ClientContext() = default;

  [[nodiscard]] virtual Result<Home> home() = 0;
  // Of one or more nodes, separated by commas. E_USAGE if none is configured.
  [[nodiscard]] virtual Result<std::string> url() = 0;
  [[nodiscard]] virtual Result<std::string> policy_path() = 0;
  // Whether the user accepts state that may be outdated.
  [[nodiscard]] virtual bool allows_stale() const { return false; }
  // Whether the user has named this hazard as a deliberate exception.
  [[nodiscard]] virtual bool accepts_hazard(const std::string& /*name*/) const { return false; }
  // The passphrase of existing key files, and of new ones.
  [[nodiscard]] virtual Result<std::string> passphrase() = 0;
  [[nodiscard]] virtual Result<std::string> new_passphrase() { return passphrase(); }
  // A command to suggest, for this home.
  [[nodiscard]] virtual std::string next_command(std::vector<std::string> words) const = 0;
  [[nodiscard]] virtual bool shows_progress() const { return false; }
  virtual void note(std::string_view line) = 0;
  virtual void warn(std::string_view text) = 0;
  // `majority_handovers`: the heights of the changes that lacked a quorum.
  virtual void report_new_voters(const std::string& policy_file, bool is_saved,
                                 std::span<const std::uint64_t> majority_handovers) = 0;

  [[nodiscard]] Result<crypto::Policy> trust_policy();
  [[nodiscard]] Result<std::string> policy_text();
  // Uses this text in place of the policy's file, until that file changes.
  [[nodiscard]] Result<void> override_policy(std::string text);
  [[nodiscard]] SeenCheckpoints& seen_checkpoints() { return seen_checkpoints_; }

 private:
  SeenCheckpoints seen_checkpoints_;
  node::Mutex mutex_;
  std::string overridden_policy_ CIRCULA_GUARDED_BY(mutex_), policy_override_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli
