#include "cli/consortium/rules_upgrade.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <thread>

#include "cli/consortium/rules_readiness.h"
#include "cli/consortium/upgrade_signers.h"
#include "cli/shell/duration.h"
#include "cli/shell/time_option.h"
#include "cli/submit/quiet_submission.h"
#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

struct UpgradeRequest {
  Shell& shell;
  NodeClient& client;
  Names& names;
  const Home& home;
  Digest chain_id;
  bool is_scripted;
  std::uint64_t from_ms;  // 0: as soon as possible
  std::uint64_t timeout_ms;
  std::vector<std::string> signers;
  std::string directory;
};

// The reason why the command ends before the target is in force.
struct UpgradePause {
  boost::json::object fields;
  std::string text;
};
using UpgradeProgress = Result<std::optional<UpgradePause>>;

// One plan or resolution, from signing to activation.
class UpgradeStep {
 public:
  UpgradeStep(const UpgradeRequest& request, UpgradeVersions versions, UpgradeSigners signers,
              std::uint64_t lead_ms)
      : request_(request),
        versions_(versions),
        signers_(std::move(signers)),
        lead_ms_(lead_ms),
        path_(fmt::format("{}/rules-{}.json", request.directory, versions.to)) {}

  // `pending` is the upgrade that the node already has, if any.
  UpgradeProgress run(api::RulesAgreed pending) {
    CIRCULA_TRY(warn_of_recoveries());
    const std::uint64_t pending_from_ms = pending.from_ms();
    const bool has_expired =
        !versions_.is_resolution() && now_ms() >= pending_from_ms + signers_.council.open_ms;
    if (!pending.empty() && !has_expired) {
      if (pending.number() > versions_.to)
        return error(
            Code::E_STATE,
            UserMessage(
                "rules {} are already scheduled; replace that plan with `circula rules plan {} --from TIME`",
                pending.number(), versions_.to));
      versions_.to = static_cast<std::uint32_t>(pending.number());
      return activate(pending_from_ms);
    }

    for (std::uint64_t margin_ms = kFirstMarginMs;; margin_ms *= 4) {
      CIRCULA_TRY(auto draft, load_or_create(margin_ms));
      CIRCULA_TRY(const auto absent, sign_locally(draft));
      if (!absent.empty()) return ask_for_signatures(draft, absent);
      const auto submitted = draft.submit(request_.shell, request_.client, request_.home);
      if (submitted) return activate(draft.rules().from_ms());
      if (submitted.error().code != Code::E_TOO_SOON || margin_ms > kMailMarginMs) return submitted.error();
      CIRCULA_TRY(auto council, Council::now(request_.names));
      signers_.council = std::move(council);
    }
  }

 private:
  using Officers = UpgradeDraft::Officers;

  // A resolution is refused unless its activation time is still a full lead away when it executes. The margin covers
  // signing and submission, and grows if it was too short.
  static constexpr std::uint64_t kFirstMarginMs = 3'000;
  static constexpr std::uint64_t kMailMarginMs = 86'400'000;

  [[nodiscard]] std::uint64_t now_ms() const { return signers_.council.time_ms; }
  [[nodiscard]] Terminal& terminal() const { return request_.shell.terminal(); }
  [[nodiscard]] std::uint64_t deadline_ms(const UpgradeDraft& draft) const {
    return draft.deadline_ms(lead_ms_, signers_.council.open_ms);
  }
  [[nodiscard]] std::string describe(const Officers& officers) const {
    std::vector<std::string> oids;
    for (const auto& [key, oid] : officers) add_once(oids, oid);
    std::ranges::sort(oids);
    return names_text(request_.names, oids);
  }

  Result<void> warn_of_recoveries() const {
    CIRCULA_TRY(const auto status, api::as<api::Status>(request_.client.get("/v1/status")));
    for (const auto& item : status.findings()) {
      if (item.finding() != "key_recovery") continue;
      terminal().complain(tr("warning: the upgrade does not cancel this key recovery: {}\n",
                             shown_sentence(translated(node::detail_at(item, "text")))));
    }
    return {};
  }

  Result<UpgradeDraft> load_or_create(std::uint64_t margin_ms) const {
    if (exists(path_)) {
      CIRCULA_TRY(auto saved, UpgradeDraft::read(path_, request_.chain_id, versions_));
      if (now_ms() <= deadline_ms(saved)) return saved;
      terminal().note(tr("{} has expired, so its signatures must be collected again.", path_));
    }
    CIRCULA_TRY(const auto officers, signers_.choose(request_.names, {}, request_.signers));
    const bool is_local = std::ranges::all_of(
        officers, [&](const auto& officer) { return signers_.key_files.contains(officer.first); });
    const bool is_resolution = versions_.is_resolution();
    const std::uint64_t earliest_ms = now_ms() + lead_ms_, lifetime_ms = signers_.council.open_ms;
    const std::uint64_t latest_ms = (is_resolution ? earliest_ms : now_ms()) + lifetime_ms;
    if (request_.from_ms > latest_ms)
      return error(Code::E_TIME,
                   UserMessage("--from must be {} or earlier", ledger::format_time_ms(latest_ms)));
    std::uint64_t from_ms = std::max(request_.from_ms, earliest_ms);
    if (is_resolution && from_ms < earliest_ms + margin_ms) {
      // A scripted clock stands still during submission.
      const std::uint64_t local_ms = request_.is_scripted ? margin_ms - kFirstMarginMs : margin_ms;
      from_ms = std::max(from_ms, earliest_ms + (is_local ? local_ms : kMailMarginMs));
    }
    return UpgradeDraft(request_.chain_id, versions_, from_ms, officers, now_ms(), now_ms() + lifetime_ms);
  }

  Result<Officers> missing_officers(const UpgradeDraft& draft) const {
    if (!draft.resolution()) return signers_.choose(request_.names, draft.signatures(), request_.signers);
    CIRCULA_TRY(const auto required, draft.resolution()->required());
    Signatures complete;
    Officers absent;
    bool are_valid = true;
    for (const PublicKey& key : required) {
      complete[key] = {};
      const auto officer = signers_.officers.find(key);
      are_valid = are_valid && officer != signers_.officers.end();
      if (are_valid && !draft.signatures().contains(key)) absent.insert(*officer);
    }
    CIRCULA_TRY(const auto further, signers_.choose(request_.names, complete, request_.signers));
    if (are_valid && further.empty()) return absent;
    return error(
        Code::E_DRAFT,
        UserMessage(
            "the required signers have changed since {} was written; delete it and run the command again",
            path_));
  }

  // Returns the officers who have yet to sign.
  Result<Officers> sign_locally(UpgradeDraft& draft) {
    CIRCULA_TRY(const auto needed, missing_officers(draft));
    Officers local, absent;
    for (const auto& officer : needed)
      (signers_.key_files.contains(officer.first) ? local : absent).insert(officer);
    if (!is_confirmed_ && (!local.empty() || absent.empty())) {
      CIRCULA_TRY(const auto status, api::as<api::Status>(request_.client.get("/v1/status")));
      CIRCULA_TRY(
          confirm(tr("Upgrade to rules {} from {}.\nThis is irreversible, and every node needs circula {} or "
                     "newer.\n",
                     versions_.to, ledger::format_time_ms(draft.rules().from_ms()), draft.rules().program()) +
                  not_ready_text(terminal(), nodes_not_ready(status, draft.rules())) +
                  (local.empty() ? "" : tr("Signing as {}.\n", describe(local)))));
      is_confirmed_ = true;
    }
    for (const auto& [public_key, oid] : local) {
      CIRCULA_TRY(const auto key, open_key(request_.shell, signers_.key_files.at(public_key)));
      CIRCULA_TRY(draft.sign(key));
    }
    return absent;
  }

  Result<void> confirm(const std::string& summary) const {
    CIRCULA_TRY(const bool agreed, terminal().confirm(summary, tr("Continue the upgrade?")));
    if (!agreed) return declined("not signed");
    return {};
  }

  UpgradeProgress ask_for_signatures(const UpgradeDraft& draft, const Officers& absent) const {
    CIRCULA_TRY(write_text(path_, draft.text()));
    boost::json::array oids;
    for (const auto& [key, oid] : absent) oids.emplace_back(oid);
    return UpgradePause{{{"status", "signatures_required"},
                         {"draft", path_},
                         {"missing", std::move(oids)},
                         {"sign_by_ms", std::to_string(deadline_ms(draft))}},
                        tr("Rules {} require an officer's signature from each of: {}\n  {}\nReturn the "
                           "signed file to the same path, and run this command again by {}.\n",
                           versions_.to, describe(absent), terminal().command({"sign", path_}),
                           ledger::format_time_ms(deadline_ms(draft)))};
  }

  // Returns false unless this is a local cluster, where nobody else depends on the clock.
  Result<bool> advance_clock(std::uint64_t to_ms) const {
    const Cluster cluster = cluster_around(request_.home).value_or(Cluster());
    const auto exchange = std::ranges::find(cluster.members, "exchange", &ClusterMember::kind);
    if (exchange == cluster.members.end()) return false;
    CIRCULA_TRY(const auto home, open_home(cluster.home(exchange->name), ""));
    CIRCULA_TRY(confirm(tr("Advance the scripted clock to {}. Earlier deadlines will pass.\n",
                           ledger::format_time_ms(to_ms))));
    CIRCULA_TRY(auto client, NodeClient::make(request_.shell));
    client.use_keys_of(home);  // ordinary members cannot fetch the receipt
    for (std::uint64_t time_ms = now_ms(); time_ms < to_ms;) {
      time_ms = std::min(to_ms, time_ms + kClockStepMaxMs);
      CIRCULA_TRY(move_clock(request_.shell, client, home, request_.chain_id, time_ms));
    }
    return true;
  }

  UpgradeProgress activate(std::uint64_t from_ms) const {
    bool is_due = from_ms <= now_ms() + (request_.is_scripted ? 0 : request_.timeout_ms / 2);
    if (!is_due && request_.is_scripted && request_.from_ms == 0) {
      CIRCULA_TRY(const bool advanced, advance_clock(from_ms));
      is_due = advanced;
    }
    if (!is_due)
      return UpgradePause{{{"status", "scheduled"}, {"from_ms", std::to_string(from_ms)}},
                          tr("Rules {} are scheduled for {}. Run this command again after that time.\n",
                             versions_.to, ledger::format_time_ms(from_ms))};
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(request_.timeout_ms);
    while (true) {
      CIRCULA_TRY(const auto rules, api::as<api::Rules>(request_.client.get("/v1/rules")));
      if (rules.in_force() >= versions_.to) return std::nullopt;
      if (std::chrono::steady_clock::now() >= deadline)
        return error(Code::E_TIMEOUT, UserMessage("rules {} are approved but not yet in force; see `circula "
                                                  "rules` for the cause, then run this command again",
                                                  versions_.to));
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
  }

  const UpgradeRequest& request_;
  UpgradeVersions versions_;
  UpgradeSigners signers_;
  std::uint64_t lead_ms_;
  std::string path_;
  bool is_confirmed_ = false;
};

Result<int> upgrade_to_target(const UpgradeRequest& request, std::uint64_t target) {
  while (true) {
    CIRCULA_TRY(const auto rules, api::as<api::Rules>(request.client.get("/v1/rules")));
    const std::uint64_t in_force = std::max<std::uint64_t>(rules.in_force(), 1);
    boost::json::object result{{"in_force", in_force}, {"target", target}};
    if (in_force >= target) {
      result["status"] = "complete";
      request.shell.answer("rules_upgrade", result, tr("Rules {} are in force.\n", in_force));
      return 0;
    }
    CIRCULA_TRY(auto signers, UpgradeSigners::find(request.names, request.home));
    CIRCULA_TRY(const auto parameters, api::as<api::Parameters>(request.names.fields("config/parameters")));
    UpgradeVersions versions{static_cast<std::uint32_t>(in_force), static_cast<std::uint32_t>(target)};
    if (versions.is_resolution()) versions.to = versions.from + 1;
    UpgradeStep step(request, versions, std::move(signers), parameters.activation_lead_ms());
    CIRCULA_TRY(const auto pause, step.run(rules.agreed()));
    if (!pause) continue;
    result.insert(pause->fields.begin(), pause->fields.end());
    request.shell.answer("rules_upgrade", result, pause->text);
    return 0;
  }
}

// Returns the chain's id.
Result<Digest> check_upgrade_target(api::Status status, const Home& home, std::uint64_t target) {
  CIRCULA_TRY(check_rules_available(status, target));
  const auto rules = status.rules();
  if (target < rules.in_force())
    return error(Code::E_STATE, UserMessage("the chain uses rules {} and cannot return to rules {}",
                                            rules.in_force(), target));
  if (rules.known() < target)
    return error(Code::E_STATE,
                 UserMessage("node {} does not support rules {}; install the new binary on all nodes first",
                             status.node(), target));
  const auto chain_id = crypto::fixed_from_hex<Digest>(home.settings.chain_id);
  if (chain_id && home.settings.chain_id == status.chain_id()) return *chain_id;
  return error(Code::E_CHAIN,
               "this home does not belong to the node's chain; select a member's home with --ctx or --home");
}

}  // namespace

Result<int> upgrade_rules(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto target,
              parse_rules_number(arguments.text("NUMBER", std::to_string(ledger::kNewestRules))));
  CIRCULA_TRY(const auto from_s, time_option(arguments, "from"));
  if (from_s < 0) return error(Code::E_USAGE, "--from must not be before 1970 (UTC)");
  CIRCULA_TRY(const auto timeout_ms, parse_duration_ms(arguments.text("timeout", "2m")));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto status, api::as<api::Status>(client.get("/v1/status")));
  if (arguments.text("NUMBER").empty() && !status.rehearsal()) target = ledger::kProductionRules;
  CIRCULA_TRY(const auto chain_id, check_upgrade_target(status, home, target));
  Names names(client, home);
  std::vector<std::string> signers;
  for (const std::string& text : arguments.list("signer")) {
    CIRCULA_TRY(const auto oid, names.organisation(text));
    signers.push_back(oid);
  }
  const std::string directory = arguments.text("drafts");
  return upgrade_to_target({.shell = shell,
                            .client = client,
                            .names = names,
                            .home = home,
                            .chain_id = chain_id,
                            .is_scripted = status.clock() == "scripted",
                            .from_ms = static_cast<std::uint64_t>(from_s) * 1000,
                            .timeout_ms = timeout_ms,
                            .signers = signers,
                            .directory = directory.empty() ? "." : directory},
                           target);
}

}  // namespace circula::cli
