#include "node/run_node.h"

#include <fcntl.h>
#include <google/protobuf/stubs/logging.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/sm2.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"
#include "node/api/api.h"
#include "node/api/operator_token.h"
#include "node/chain/node_check.h"
#include "node/daemon.h"
#include "node/http/certificate_end.h"
#include "node/http/http_server.h"
#include "node/reload.h"
#include "node/runtime/allocator.h"
#include "node/runtime/clock.h"
#include "node/runtime/descriptor_limit.h"
#include "node/runtime/event_log.h"
#include "node/runtime/fault_log.h"
#include "node/runtime/whole_file.h"
#include "node/witness/witness_service.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr rlim_t kDescriptorsWanted = 4096;
constexpr rlim_t kDescriptorsMin = 1024;  // the default of a login on Debian
// For the databases, which open fewer than 550, and for other nodes.
constexpr rlim_t kOwnDescriptors = 600;

// Clients that hold open all that they may have must not keep the node from its own files.
constexpr HttpLimits http_limits(rlim_t descriptors) {
  HttpLimits limits;
  if (descriptors < kDescriptorsWanted) limits.connections = limits.streams = descriptors / 8;
  return limits;
}
static_assert(http_limits(kDescriptorsWanted).descriptors() + kOwnDescriptors <= kDescriptorsWanted);
static_assert(http_limits(kDescriptorsMin).descriptors() + kOwnDescriptors <= kDescriptorsMin);

Result<std::unique_ptr<HttpServer>> serve_http(const NodeConfig& config, const crypto::Digest& chain_id,
                                               api::Api& interface, const PageFiles& pages) {
  HttpOptions options;
  options.public_listener = {config.listen_http.host, config.listen_http.port};
  options.operator_listener = HttpListener{config.listen_operator.host, config.listen_operator.port};
  options.hosts = config.http_hosts;
  options.origin = config.http_origin;
  options.address_header = config.http_address_header;
  options.page_connections = config.http_portals;
  options.chain_id = crypto::to_hex(chain_id.view());
  const rlim_t descriptors = raise_descriptor_limit(kDescriptorsWanted);
  options.limits = http_limits(descriptors);
  if (descriptors < kDescriptorsWanted) {
    log_event(LogLevel::kWarn, "few_descriptors",
              {{"limit", descriptors}, {"http_connections", options.limits.connections}});
  }
  auto tls = read_certificate(config);
  if (!tls) return tls.error();
  options.tls = std::move(*tls);
  options.authenticate = [&interface](std::string_view token) { return interface.authenticate(token); };
  options.page = [&pages](const Request& request) { return answer_page(pages, request); };
  auto routes = interface.routes();
  if (!routes) return routes.error();
  return HttpServer::start(std::move(options), std::move(*routes));
}

std::unique_ptr<WitnessService> start_witnesses(const NodeConfig& config, const Daemon& daemon) {
  if (config.witnesses.empty()) return nullptr;
  const auto final_note = [&daemon]() -> std::string {
    const FinalCheckpoint checkpoint = daemon.final_checkpoint();
    if (daemon.lacks_before() != 0 || daemon.status().log_size < checkpoint.size) return {};
    // A peer that forwards a checkpoint can append lines, even in a witness's name.
    const auto note = ledger::strip_note(api::current_policy(daemon), checkpoint.note);
    return note ? *note : std::string();
  };
  return std::make_unique<WitnessService>(config.witnesses, std::chrono::seconds(config.witness_interval_s),
                                          WitnessService::Log{daemon.index(), daemon.log_key(), final_note},
                                          config.data_dir / "witnessed.json");
}

int fail(const ledger::Error& problem) {
  std::fprintf(stderr, "error[%s]: %s%s%s\n", std::string(ledger::name(problem.code)).c_str(),
               problem.field.c_str(), problem.field.empty() ? "" : ": ", problem.detail.text().c_str());
  return ledger::outcome_row(problem.code).exit_code;
}

// Raised by the daemon for itself: stop, and start again within this process. Installing a snapshot thus
// reuses the startup code, and never replaces the state of a running replica.
constexpr int kRestartSignal = SIGUSR1;
enum class Restart : std::uint8_t { kNo, kToSkipAhead, kToRebuild };

// How often the certificate and the withheld texts are checked for changes.
constexpr timespec kLookAgain{60, 0};

// A process that somebody started at a terminal has one until that is closed.
bool has_terminal() {
  const int terminal = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC);
  if (terminal < 0) return false;
  close(terminal);
  return true;
}

struct Signals {
  sigset_t awaited;
  bool ends_with_terminal;  // SIGHUP then says that it was closed
};

// Answers with the signal that ends the node, and meanwhile reloads.
int wait_for_end(const Signals& signals, const std::atomic<Restart>& restart, Reload& files,
                 const Reload::Users& users) {
  for (;;) {
    const int number = sigtimedwait(&signals.awaited, nullptr, &kLookAgain);
    if (number < 0) {
      if (errno != EAGAIN) continue;
      files.certificate(users);
      files.withheld_texts();
    } else if (number == SIGHUP && !(signals.ends_with_terminal && !has_terminal())) {
      files.everything(users);
    } else if (number != kRestartSignal || restart != Restart::kNo) {
      return number;
    }
  }
}

// What the node is started with, whenever that is.
struct Program {
  const std::string& version;
  const PageFiles& pages;
  std::string_view words;
};

// Until a signal; returns whether to start again, or the error that kept it from starting. An exception ends the
// process, as on the node's other threads.
Result<Restart> serve(Reload& files, const Program& program, const Signals& signals, StorageDamage& damage,
                      bool skips_ahead) noexcept {
  const NodeConfig& config = files.config();
  std::atomic<Restart> restart = Restart::kNo;  // read after the signal, or it was somebody else's
  const auto restarting = [&restart](Restart purpose) {
    return [&restart, purpose] {
      restart = purpose;
      (void)kill(getpid(), kRestartSignal);
    };
  };
  auto daemon = Daemon::start(
      config, program.version,
      {skips_ahead, restarting(Restart::kToSkipAhead), restarting(Restart::kToRebuild)}, damage);
  if (!daemon) return told_to_stop() ? Result<Restart>(Restart::kNo) : daemon.error();

  api::ApiOptions options;
  CIRCULA_TRY(options.operator_token, api::renew_operator_token(config.data_dir));
  const auto witnesses = start_witnesses(config, **daemon);
  options.witnesses = witnesses.get();
  options.words = program.words;
  options.version = program.version;
  options.genesis_file = read_whole(config.genesis).value_or("");
  options.now_ms = [] { return wall_ms(); };
  options.random = [](std::span<std::uint8_t> out) { crypto::random_bytes(out); };
  options.has_views = config.has_views;
  options.portals = config.http_portals;
  options.fees_ppm = config.fees_ppm;
  options.filing_number = config.http_filing_number;
  options.withheld = files.withheld();
  options.access_log = files.access_log();
  options.views_directory = (config.data_dir / "views").string();
  options.on_views_damaged = [&damage](const ledger::Error& failure) {
    damage.report(ledger::Instance::kViews, failure);
  };
  api::Api interface(**daemon, std::move(options));
  auto server = serve_http(config, (*daemon)->genesis().chain_id(), interface, program.pages);
  if (!server) return server.error();
  if (!config.http_certificate.empty())
    (*daemon)->set_certificate_end(certificate_end_ms(read_whole(config.http_certificate).value_or("")));

  const HostPort inner{config.listen_operator.host, (*server)->operator_port()};
  const HostPort peers{config.listen_peers.host, (*daemon)->peer_port()};
  std::printf("ready http=%s operator=http://%s peers=%s\n", (*server)->origin().c_str(),
              inner.text().c_str(), peers.text().c_str());
  std::fflush(stdout);
  log_event(LogLevel::kInfo, "node_ready",
            {{"http", (*server)->origin()}, {"chain", (*daemon)->genesis().fingerprint()}});

  const int signal_number =
      wait_for_end(signals, restart, files,
                   {[&](const HttpTls& tls) {
                      auto renewed = (*server)->renew_certificate(tls);
                      if (renewed) (*daemon)->set_certificate_end(certificate_end_ms(tls.certificate_chain));
                      return renewed;
                    },
                    [&](std::vector<PeerConfig> listed) { (*daemon)->use_addresses(std::move(listed)); },
                    [&](std::set<std::uint16_t> listed) { (*daemon)->ignore_voters(std::move(listed)); },
                    [&](BudgetConfig limits) { (*daemon)->budgets().configure(std::move(limits)); }});
  log_event(LogLevel::kInfo, "node_stopping", {{"signal", signal_number}});
  (*server)->stop();
  if (witnesses) witnesses->stop();
  (*daemon)->stop();
  return signal_number == kRestartSignal ? restart.load() : Restart::kNo;
}

}  // namespace

int run_node(const std::filesystem::path& config_file, const std::string& version, const PageFiles& pages,
             std::string_view words) {
  // Blocked before any thread starts, so that only sigtimedwait above sees them.
  const auto is_ignored = [](int number) {
    struct sigaction present {};
    (void)sigaction(number, nullptr, &present);
    return present.sa_handler == SIG_IGN;
  };
  Signals signals{{}, !is_ignored(SIGHUP) && has_terminal()};  // `nohup` ignores it
  sigemptyset(&signals.awaited);
  sigaddset(&signals.awaited, kRestartSignal);
  sigaddset(&signals.awaited, SIGHUP);
  for (const int number : {SIGTERM, SIGINT}) {
    // As scripts want it: a blocked signal would come all the same.
    if (!is_ignored(number)) sigaddset(&signals.awaited, number);
  }
  pthread_sigmask(SIG_BLOCK, &signals.awaited, nullptr);
  std::signal(SIGPIPE, SIG_IGN);

  if (const rlim_t limit = raise_descriptor_limit(kDescriptorsWanted); limit < kDescriptorsMin)
    return fail(error(Code::E_FILE, UserMessage("the limit on open files is {}, and a node requires at least "
                                                "{}: raise it with `ulimit -n` or LimitNOFILE",
                                                limit, kDescriptorsMin)));
  if (auto ready = crypto::init(); !ready) return fail(error(Code::E_UNAVAILABLE, ready.error().detail));
  if (auto ready = crypto::test_sm2(); !ready) return fail(error(Code::E_UNAVAILABLE, ready.error().detail));
  const ConfigReading reading = read_whole_config(config_file);
  const NodeConfig& config = reading.config;
  set_up_event_log(config.log_format, config.log_level, config.node_id);
  install_fault_handlers(config.log_format, config.node_id);
  release_memory_in_background();
  const NodeCheck checked = check_node(reading);
  for (const UserMessage& warning : checked.warnings)
    log_event(LogLevel::kWarn, "configuration", {{"warning", warning.text()}});
  for (const ledger::Error& fault : checked.faults) (void)fail(fault);
  if (!checked.faults.empty()) return ledger::outcome_row(checked.faults.front().code).exit_code;
  // Protobuf would write a line of its own for every malformed text that a peer sends.
  google::protobuf::SetLogHandler(nullptr);
  Reload files(config_file, config);
  if (const auto opened = files.open(); !opened) return fail(opened.error());
  StorageDamage damage(config.data_dir / "damage");
  auto ended = serve(files, {version, pages, words}, signals, damage, false);
  while (ended && *ended != Restart::kNo)
    ended = serve(files, {version, pages, words}, signals, damage, *ended == Restart::kToSkipAhead);
  const int exit_code = ended ? 0 : fail(ended.error());
  if (config.witnesses.empty()) return exit_code;
  // A request to a witness may still be running, and exit handlers would free OpenSSL's state under it.
  close_event_log();
  std::_Exit(exit_code);
}

}  // namespace circula::node
