#include "node/health/finding.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

namespace circula::node {
namespace {

constexpr std::uint64_t kDayMs = 24ULL * 3600 * 1000;
constexpr std::uint64_t kWarnDays = 30;            // to renew a certificate or to order a disk
constexpr std::int64_t kClockToleranceMs = 3'000;  // voters hold back blocks that are 5 s ahead

using Peer = NodeStatus::Peer;

bool votes(const Peer& peer) { return peer.role == "voter"; }

UserMessage days_text(std::uint64_t ms) {
  const std::uint64_t days = ms / kDayMs;
  return days == 0 ? "less than a day" : days == 1 ? "a day" : UserMessage("{} days", days);
}

// As far as it is known; a member that says nothing has at least executed what it cosigned.
std::optional<std::uint64_t> height_of(const Peer& peer) {
  if (peer.condition) return std::max(peer.condition->executed_height, peer.cosigned_height);
  return peer.cosigned_height == 0 ? std::nullopt : std::optional(peer.cosigned_height);
}

bool is_behind(const Peer& peer, const Expectation& expected) {
  const std::optional<std::uint64_t> height = height_of(peer);
  return height && *height < expected.height;
}

bool counts(const Peer& peer, const Expectation& expected) {
  const Condition said = peer.condition.value_or(Condition{});
  return peer.up && !peer.is_ignored && !peer.has_forgotten && !said.in_doubt && !said.read_only &&
         !is_behind(peer, expected);
}

// Against the middle one of the other voters' clocks; of two in the middle the one that is nearer, so that
// of three voters only the wrong one is named.
std::int64_t clock_ahead_ms(const Peer& peer, const std::vector<Peer>& peers) {
  std::vector<std::int64_t> others;
  for (const Peer& other : peers) {
    if (other.node_id != peer.node_id && votes(other) && other.up && other.clock_ahead_ms)
      others.push_back(*other.clock_ahead_ms);
  }
  if (others.empty() || !peer.clock_ahead_ms) return 0;
  std::ranges::sort(others);
  const std::int64_t lower = *peer.clock_ahead_ms - others[(others.size() - 1) / 2];
  const std::int64_t upper = *peer.clock_ahead_ms - others[others.size() / 2];
  return std::abs(lower) < std::abs(upper) ? lower : upper;
}

// The rules that its program lacks: those to which the chain goes over, or that most nodes have. 0: none.
std::uint32_t lacks_rules(const Peer& peer, const NodeStatus& status) {
  if (status.agreed_rules && status.agreed_rules->rules.number() > peer.rules)
    return status.agreed_rules->rules.number();
  std::vector<std::uint32_t> known;
  for (const Peer& other : status.peers) {
    if (other.up) known.push_back(other.rules);
  }
  std::ranges::sort(known);
  const std::uint32_t most = known.empty() ? 0 : known[(known.size() - 1) / 2];
  return most > peer.rules ? most : 0;
}

UserMessage unreachable(const Peer& peer) {
  const UserMessage fact = peer.address.empty()
                               ? UserMessage("node {} is unreachable", peer.node_id)
                               : UserMessage("node {} is unreachable at {}", peer.node_id, peer.address);
  return peer.why_unreachable.empty() ? fact : UserMessage("{}: {}", fact, peer.why_unreachable);
}

// One failed connection serves as the example.
Finding isolation(const NodeStatus& status) {
  UserMessage text = UserMessage("node {} has no contact with any voter", status.node_id);
  const auto failed = std::ranges::find_if(
      status.peers, [](const Peer& peer) { return !peer.up && !peer.why_unreachable.empty(); });
  if (failed != status.peers.end()) text = text.followed_by(unreachable(*failed));
  return {.kind = FindingKind::kIsolated,
          .node = status.node_id,
          .text = std::move(text),
          .remedy = "check its network, and ask another node whether it is still a member",
          .command = "circula voter list --url URL"};
}

class Judge {
 public:
  Judge(const NodeStatus& status, const Expectation& expected, const Margin& margin)
      : status_(status), expected_(expected), can_replace_(std::min(margin.ordering, margin.finality) >= 0) {}

  [[nodiscard]] std::vector<Finding> findings() {
    for (const Peer& peer : status_.peers) {
      look_at_standing(peer);
      if (!peer.up) {
        add(peer, FindingKind::kUnreachable, unreachable(peer),
            votes(peer) ? UserMessage("start it; if its disk is lost, {}", replace()) : "start it",
            "systemctl start circula");
        continue;
      }
      look_at_progress(peer);
      look_at_certificate(peer);
      look_at_disk(peer);
      look_at_stores(peer);
    }
    std::ranges::stable_sort(found_, {}, &Finding::kind);
    return std::move(found_);
  }

 private:
  void add(const Peer& peer, FindingKind kind, UserMessage text, UserMessage remedy, std::string command = {},
           std::uint64_t until_ms = 0) {
    found_.push_back({.kind = kind,
                      .node = peer.node_id,
                      .text = std::move(text),
                      .remedy = std::move(remedy),
                      .command = std::move(command),
                      .until_ms = until_ms});
  }

  // A replacement is a record: it has to become final.
  [[nodiscard]] UserMessage replace() const {
    return can_replace_ ? "replace it with a new node (docs/operations/runbook.md)"
                        : "follow docs/operations/runbook.md: too few voters are left to replace it";
  }
  [[nodiscard]] std::string replacement(const Peer& peer) const {
    if (!can_replace_) return {};
    return "circula voter replace " + std::to_string(peer.node_id) + " NEW.invite.json";
  }

  void look_at_standing(const Peer& peer) {
    if (!votes(peer)) return;
    if (peer.is_ignored)
      add(peer, FindingKind::kVoterIgnored,
          UserMessage("node {} is ignored: node {} lists it in ignore_voters", peer.node_id, status_.node_id),
          "remove it from the voters (docs/operations/runbook.md), or delete the setting",
          fmt::format("circula voter remove {}", peer.node_id));
    if (!peer.has_forgotten) {
      if (peer.up && peer.condition && peer.condition->in_doubt)
        add(peer, FindingKind::kDoesNotCount,
            UserMessage("node {} cannot vote yet: too few voters have confirmed its state-loss check",
                        peer.node_id),
            "start the other voters");
      return;
    }
    add(peer, FindingKind::kDoesNotCount,
        UserMessage("node {} lost durable state and can no longer vote", peer.node_id), replace(),
        replacement(peer));
  }

  void look_at_progress(const Peer& peer) {
    if (is_behind(peer, expected_))
      add(peer, FindingKind::kBehind,
          UserMessage("node {} is behind: it has executed block {} of {}", peer.node_id, *height_of(peer),
                      expected_.height),
          "wait for it to catch up; if it does not, check its log and disk");
    if (const std::int64_t ahead_ms = clock_ahead_ms(peer, status_.peers);
        std::abs(ahead_ms) > kClockToleranceMs)
      add(peer, FindingKind::kClockOff,
          ahead_ms > 0 ? UserMessage("node {}'s clock is {} s ahead of the other voters", peer.node_id,
                                     ahead_ms / 1000)
                       : UserMessage("node {}'s clock is {} s behind the other voters", peer.node_id,
                                     -ahead_ms / 1000),
          "synchronise its clock with NTP", "timedatectl set-ntp true");
    if (const std::uint32_t rules = lacks_rules(peer, status_); rules != 0)
      add(peer, FindingKind::kProgramTooOld,
          UserMessage("node {}'s version is too old: it lacks rules {}", peer.node_id, rules),
          "install the version that the other nodes run, and restart it");
  }

  void look_at_certificate(const Peer& peer) {
    const std::uint64_t ends_ms = peer.condition ? peer.condition->certificate_ends_ms : 0;
    if (ends_ms == 0 || ends_ms > expected_.wall_ms + kWarnDays * kDayMs) return;
    const UserMessage remedy =
        "renew the files of http.certificate and http.private_key; the node reloads them without a restart";
    if (ends_ms <= expected_.wall_ms) {
      add(peer, FindingKind::kCertificateEnded,
          UserMessage("node {}'s HTTPS certificate has expired: clients cannot connect", peer.node_id),
          remedy);
    } else {
      add(peer, FindingKind::kCertificateEnds,
          UserMessage("node {}'s HTTPS certificate expires in {}", peer.node_id,
                      days_text(ends_ms - expected_.wall_ms)),
          remedy, {}, ends_ms);
    }
  }

  void look_at_disk(const Peer& peer) {
    if (!peer.condition) return;
    const std::uint64_t full_ms = peer.condition->disk_full_ms;
    if (peer.condition->read_only) {
      add(peer, FindingKind::kDiskFull,
          UserMessage("node {}'s free disk space is below the reserve: it is not accepting new blocks",
                      peer.node_id),
          "free up space under its data_dir; the node resumes automatically");
    } else if (peer.condition->disk_low) {
      add(peer, FindingKind::kDiskLow,
          UserMessage(
              "node {}'s free disk space is close to the reserve, below which it stops accepting blocks",
              peer.node_id),
          "free up space under its data_dir");
    } else if (full_ms != 0 && full_ms < expected_.wall_ms + kWarnDays * kDayMs) {
      add(peer, FindingKind::kDiskFullSoon,
          UserMessage("node {}'s disk is expected to be full in {}", peer.node_id,
                      days_text(std::max(full_ms, expected_.wall_ms) - expected_.wall_ms)),
          "free up space under its data_dir, or move it to a larger disk", {}, full_ms);
    }
  }

  void look_at_stores(const Peer& peer) {
    if (!peer.condition) return;
    if (peer.condition->chain_damaged)
      add(peer, FindingKind::kChainDamaged,
          UserMessage("node {}'s copy of the chain is damaged", peer.node_id),
          UserMessage("check its disk and {}", replace()), votes(peer) ? replacement(peer) : "");
    if (peer.condition->store_rebuilt)
      add(peer, FindingKind::kStoreRebuilt,
          UserMessage("node {} had to rebuild a damaged store in the last 24 hours", peer.node_id),
          "check its disk; the log event storage_damaged has the details");
  }

  const NodeStatus& status_;
  const Expectation& expected_;
  const bool can_replace_;
  std::vector<Finding> found_;
};

UserMessage voters_text(int number) {
  return number == 1 ? "one more voter" : UserMessage("{} more voters", number);
}

Margin margin_of(const NodeStatus& status, const Expectation& expected) {
  int counting = 0;
  int voters = 0;
  std::string missing;
  for (const Peer& peer : status.peers) {
    if (!votes(peer)) continue;
    ++voters;
    if (counts(peer, expected)) {
      ++counting;
    } else {
      missing += (missing.empty() ? "" : ", ") + std::to_string(peer.node_id);
    }
  }
  Margin margin{counting - (voters / 2 + 1), counting - static_cast<int>(expected.finality_quorum), {}};
  const int least = std::min(margin.ordering, margin.finality);
  if (margin.ordering < 0) {
    margin.text = UserMessage("ordering has stopped and requires {}", voters_text(-margin.ordering));
  } else if (margin.finality < 0) {
    margin.text = UserMessage("finality has stopped and requires {}", voters_text(-margin.finality));
  } else if (least == 0) {
    margin.text = margin.ordering == 0 ? "one more voter failure would stop the chain"
                                       : "one more voter failure would stop finality";
  } else {
    margin.text = UserMessage("tolerates the failure of {}", voters_text(least));
  }
  if (!missing.empty())
    margin.text = margin.text.followed_by(least > 0 ? UserMessage("unavailable: node {}", missing)
                                                    : UserMessage("fix first: node {}", missing));
  return margin;
}

}  // namespace

std::string_view word_of(FindingKind kind) {
  switch (kind) {
    case FindingKind::kKeyRecovery:
      return "key_recovery";
    case FindingKind::kRuleFault:
      return "rule_fault";
    case FindingKind::kIsolated:
      return "isolated";
    case FindingKind::kVoterIgnored:
      return "voter_ignored";
    case FindingKind::kDoesNotCount:
      return "does_not_count";
    case FindingKind::kDiskFull:
      return "disk_full";
    case FindingKind::kUnreachable:
      return "unreachable";
    case FindingKind::kBehind:
      return "behind";
    case FindingKind::kCertificateEnded:
      return "certificate_ended";
    case FindingKind::kChainDamaged:
      return "chain_damaged";
    case FindingKind::kStoreRebuilt:
      return "store_rebuilt";
    case FindingKind::kDiskLow:
      return "disk_low";
    case FindingKind::kDiskFullSoon:
      return "disk_full_soon";
    case FindingKind::kCertificateEnds:
      return "certificate_ends";
    case FindingKind::kClockOff:
      return "clock_off";
    case FindingKind::kProgramTooOld:
      return "program_too_old";
    case FindingKind::kBudgetLow:
      return "budget_low";
    case FindingKind::kCalendarEnds:
      return "calendar_ends";
  }
  return "unknown";
}

bool can_assess_chain(const NodeStatus& status) {
  // Nobody talks to a node that has left, and only its host to a guest: they do not see how the others are.
  if (status.role == "left" || status.role == "guest" || status.is_isolated) return false;
  return status.role != "learner" ||
         std::ranges::any_of(status.peers, [](const Peer& peer) { return votes(peer) && peer.up; });
}

Health judge_health(const NodeStatus& status, const Expectation& expected) {
  if (status.is_isolated) return {{isolation(status)}, {}};
  if (!can_assess_chain(status)) return {};
  Margin margin = margin_of(status, expected);
  return {Judge(status, expected, margin).findings(), std::move(margin)};
}

}  // namespace circula::node
