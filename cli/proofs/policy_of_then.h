// Which trust policy judges a file. After a change of voters `policy renew` keeps the policy of before as
// FILE.until-SIZE: what earlier voters signed is judged by that, and by no other file.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/shell/shell.h"
#include "crypto/policy.h"

namespace circula::cli {

struct ChosenPolicy {
  crypto::Policy policy;
  std::string path;
  bool is_of_then = false;  // of earlier voters
};

// The one that is named, or the context's.
[[nodiscard]] Result<ChosenPolicy> chosen_policy(Shell& shell);

// Among `newest` and the policies kept beside it, the one that accepts the checkpoint and lists most of its signers;
// `newest` if none accepts it. An earlier policy applies only to checkpoints of its own time: voters that have left
// may still have their keys.
[[nodiscard]] ChosenPolicy policy_of_then(ChosenPolicy newest, std::string_view signed_checkpoint);

}  // namespace circula::cli
