// What is wrong with this node and the others: looked at every second, logged, and told to the others.

#include "ledger/members/faults.h"
#include "ledger/state/parameters.h"
#include "node/daemon.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kHealthMs = 1'000;

// As it is written in node.toml; empty for who is not dialled.
std::string address_text(const std::string& host, std::uint16_t port) {
  if (host.empty()) return {};
  const bool is_bare_ipv6 = host.front() != '[' && host.find(':') != std::string::npos;
  return (is_bare_ipv6 ? "[" + host + "]" : host) + ":" + std::to_string(port);
}

}  // namespace

void Daemon::log_disk() const {
  log_event(LogLevel::kWarn, reserve_->writable() ? "disk_writable" : "disk_read_only",
            {{"free_bytes", reserve_->free_bytes()}, {"reserve_bytes", config_.reserve_bytes}});
}

void Daemon::look_at_links() {
  std::map<PeerId, Link> links;
  for (PeerStatus& peer : transport_->peers())
    links[peer.address.id] = {address_text(peer.address.host, peer.address.port),
                              std::move(peer.why_unreachable)};
  if (const auto own = address_of(config_.node_id))
    links[config_.node_id] = {address_text(own->host, own->port), {}};
  const Lock lock(published_);
  links_ = std::move(links);
}

// on_read_failure() handles a failed read.
void Daemon::read_rule_faults() {
  const auto subject = ledger_->subject(ledger::faults_key());
  if (!subject || !*subject) return;
  const Lock lock(published_);
  (void)rule_faults_.ParseFromString((*subject)->fields);
}

std::optional<Finding> Daemon::rule_fault_finding(const NodeStatus& status) const {
  constexpr std::uint64_t kReportedMs = 7ULL * 24 * 3600 * 1000;
  const bool is_scripted = genesis_->message().clock() == ledger::proto::CLOCK_SCRIPTED;
  const std::uint64_t now_ms =
      is_scripted ? status.ledger_time_ms : wall_ms();  // an idle chain's time stands still
  const Lock lock(published_);
  if (rule_faults_.count() == 0 || now_ms >= rule_faults_.time_ms() + kReportedMs) return std::nullopt;
  return Finding{.kind = FindingKind::kRuleFault,
                 .node = status.node_id,
                 .text = UserMessage("a bug in a rule failed log entry {}; such entries on this chain: {}",
                                     rule_faults_.entry(), rule_faults_.count()),
                 .remedy = "report the log event rule_fault to the developers (docs/operations/runbook.md)",
                 .command = {}};
}

std::optional<Finding> Daemon::calendar_finding(const NodeStatus& status) const {
  const auto subject = ledger_->subject(ledger::config_key("parameters"));
  ledger::proto::Parameters parameters;
  if (!subject || !*subject || !parameters.ParseFromString((*subject)->fields)) return std::nullopt;
  const bool is_scripted = genesis_->message().clock() == ledger::proto::CLOCK_SCRIPTED;
  const auto year = ledger::year_without_holidays(
      parameters, static_cast<ledger::Seconds>((is_scripted ? status.ledger_time_ms : wall_ms()) / 1000));
  if (!year) return std::nullopt;
  return Finding{.kind = FindingKind::kCalendarEnds,
                 .node = status.node_id,
                 .text = UserMessage("the chain has no holidays for {}", *year),
                 .remedy = "propose them as soon as the State Council has announced them",
                 .command = "circula decide holidays " + std::to_string(*year) + " DATES"};
}

void Daemon::watch_health(std::uint64_t now_ms) {
  constexpr std::uint64_t kCalendarMs = 10'000;
  if (now_ms < last_health_ms_ + kHealthMs) return;
  last_health_ms_ = now_ms;
  disk_forecast_.look(reserve_->free_bytes(), now_ms);
  const auto full_in_ms = disk_forecast_.full_in_ms(config_.reserve_bytes);
  Condition own;
  own.disk_low = reserve_->free_bytes() / 2 < config_.resume_bytes;
  own.disk_full_ms = full_in_ms ? wall_ms() + *full_in_ms : 0;
  own.certificate_ends_ms = certificate_ends_ms_;
  own.chain_damaged = damage_.is_chain_damaged();
  own.store_rebuilt = damage_.was_store_rebuilt();
  replica_->set_condition(own);

  look_at_links();
  const NodeStatus now = status();
  std::vector<Finding> watched = key_recoveries_.findings(now);
  if (auto fault = rule_fault_finding(now)) watched.push_back(std::move(*fault));
  if (now_ms >= next_calendar_ms_) {
    next_calendar_ms_ = now_ms + kCalendarMs;
    calendar_finding_ = calendar_finding(now);
  }
  if (calendar_finding_) watched.push_back(*calendar_finding_);
  if (auto low = budget_watch_.look(budgets_, now.node_id, now_ms)) watched.push_back(std::move(*low));
  const HealthWatch::News news = health_watch_.look(
      now, ledger::finality_quorum(now.voters, genesis_->message().parameters().finality_extra()), now_ms,
      wall_ms(), watched);
  for (const Finding& finding : news.said) {
    log_event(LogLevel::kWarn, "finding_begins",
              {{"finding", word_of(finding.kind)},
               {"about", finding.node},
               {"text", finding.text.text()},
               {"remedy", finding.remedy.text()},
               {"command", finding.command}});
  }
  for (const Finding& finding : news.ended)
    log_event(LogLevel::kInfo, "finding_ends", {{"finding", word_of(finding.kind)}, {"about", finding.node}});
  const Lock lock(published_);
  health_ = health_watch_.health();
}

}  // namespace circula::node
