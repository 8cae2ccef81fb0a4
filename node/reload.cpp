#include "node/reload.h"

#include <fmt/core.h>

#include <utility>

#include "crypto/try.h"
#include "node/runtime/event_log.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

void keep(std::string_view what, const ledger::Error& reason) {
  log_event(LogLevel::kError, "not_reloaded", {{"what", what}, {"reason", reason.detail.text()}});
}

void note(std::string& changed, std::string_view what) {
  changed.append(changed.empty() ? "" : ", ").append(what);
}

}  // namespace

ledger::Result<std::optional<HttpTls>> read_certificate(const NodeConfig& config) {
  if (config.http_certificate.empty()) return std::nullopt;
  HttpTls tls;
  const std::pair<const std::string&, std::string&> files[] = {
      {config.http_certificate, tls.certificate_chain}, {config.http_private_key, tls.private_key}};
  for (const auto& [path, text] : files) {
    auto read = read_whole(path);
    if (!read)
      return ledger::error(ledger::Code::E_CONFIG,
                           path.empty() ? "http.certificate needs http.private_key" : unreadable_file(path));
    text = std::move(*read);
  }
  return tls;
}

Reload::Reload(std::filesystem::path config_file, NodeConfig config)
    : config_file_(std::move(config_file)), config_(std::move(config)) {
  if (auto tls = read_certificate(config_)) in_force_ = std::move(*tls);
}

ledger::Result<void> Reload::open() {
  CIRCULA_TRY(withheld_->reload(config_.withheld_file));
  if (config_.access_log.empty()) return {};
  access_log_ = std::make_shared<api::AccessLog>();
  return access_log_->open(config_.access_log);
}

void Reload::withheld_texts() {
  const auto changed = withheld_->reload(config_.withheld_file);
  if (!changed) return keep("withheld", changed.error());
  if (*changed) log_event(LogLevel::kInfo, "reloaded", {{"changed", "withheld"}});
}

bool Reload::renew_certificate(const Users& users) {
  auto tls = read_certificate(config_);
  if (tls && *tls == in_force_) {
    fault_ = {};
    return false;
  }
  const ledger::Result<void> renewed = tls ? users.certificate(**tls) : tls.error();
  if (renewed) {
    in_force_ = std::move(*tls);
    fault_ = {};
    return true;
  }
  // Once for each fault: it is tried again and again, and half of a renewal mends itself.
  if (std::exchange(fault_, renewed.error().detail) != renewed.error().detail)
    keep("certificate", renewed.error());
  return false;
}

void Reload::certificate(const Users& users) {
  if (renew_certificate(users)) log_event(LogLevel::kInfo, "reloaded", {{"changed", "certificate"}});
}

bool Reload::take_over(const NodeConfig& wanted, const Users& users, std::string& changed) {
  if (wanted.peers != config_.peers) {
    config_.peers = wanted.peers;
    users.peers(wanted.peers);
    note(changed, "peers");
  }
  if (wanted.ignored_voters != config_.ignored_voters) {
    config_.ignored_voters = wanted.ignored_voters;
    users.ignored_voters(wanted.ignored_voters);
    note(changed, "ignore_voters");
  }
  if (wanted.budget != config_.budget) {
    config_.budget = wanted.budget;
    users.budget(wanted.budget);
    note(changed, "budget");
  }
  if (!wanted.http_certificate.empty() && !config_.http_certificate.empty()) {
    config_.http_certificate = wanted.http_certificate;
    config_.http_private_key = wanted.http_private_key;
  }
  return wanted != config_;
}

void Reload::everything(const Users& users) {
  std::string changed;
  bool is_whole = true;
  const auto fails = [&is_whole](std::string_view what, const ledger::Error& reason) {
    keep(what, reason);
    is_whole = false;
  };
  // First of all, so that the new file has the rest.
  const auto moved = log_file_.reopen();
  if (!moved) fails("log", moved.error());
  if (moved && *moved) note(changed, "log");
  if (access_log_) {
    if (const auto opened = access_log_->open(config_.access_log); !opened)
      fails("log.access", opened.error());
  }
  const auto withheld = withheld_->reload(config_.withheld_file);
  if (!withheld) fails("withheld", withheld.error());
  if (withheld && *withheld) note(changed, "withheld");
  const auto wanted = read_config(config_file_);
  if (!wanted) fails("configuration", wanted.error());
  const bool needs_restart = wanted && take_over(*wanted, users, changed);
  fault_ = {};  // whoever asks hears it again
  if (renew_certificate(users)) note(changed, "certificate");
  is_whole = is_whole && fault_.empty();
  if (is_whole || !changed.empty())
    log_event(LogLevel::kInfo, "reloaded", {{"changed", changed.empty() ? "nothing" : changed}});
  if (needs_restart)
    log_event(LogLevel::kWarn, "needs_restart",
              {{"reason", fmt::format("{} has other changes, which take effect after a restart",
                                      config_file_.string())}});
}

}  // namespace circula::node
