#include "node/daemon.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/membership.h"
#include "ledger/officers.h"
#include "node/chain/first_start.h"
#include "node/finality/block_proof.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "node/runtime/fault_log.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::uint64_t kSkipIntervalMs = 10 * 60'000;  // however busy the others are, it also has to execute

int exit_code_of(const ledger::Error& failure) { return ledger::outcome_row(failure.code).exit_code; }

}  // namespace

Daemon::Daemon(const NodeConfig& config, std::string version, Beginning beginning, StorageDamage& damage)
    : config_(config),
      version_(std::move(version)),
      skips_ahead_(beginning.skips_ahead),
      on_far_behind_(std::move(beginning.on_far_behind)),
      on_state_damaged_(std::move(beginning.on_state_damaged)),
      damage_(damage) {}

Result<std::unique_ptr<Daemon>> Daemon::start(const NodeConfig& config, std::string version,
                                              Beginning beginning, StorageDamage& damage) {
  std::unique_ptr<Daemon> daemon(new Daemon(config, std::move(version), std::move(beginning), damage));
  if (auto opened = daemon->open(); !opened) return opened.error();
  return daemon;
}

Daemon::~Daemon() { stop(); }

void Daemon::end_process(int exit_code, const UserMessage& reason) {
  log_failed_execution(reason.text());  // a store can fail in the middle of a rule
  log_event(LogLevel::kCritical, "node_stops", {{"code", exit_code}, {"reason", reason.text()}});
  close_event_log();
  std::_Exit(exit_code);
}

Result<void> Daemon::open() {
  auto genesis = load_genesis(config_.genesis);
  if (!genesis) return genesis.error();
  genesis_ = std::move(*genesis);
  auto keys = load_node_keys(config_.keys_dir);
  if (!keys) return keys.error();
  keys_.emplace(std::move(*keys));
  if (auto read = read_invitations(); !read) return read;
  std::error_code failed;
  std::filesystem::create_directories(config_.data_dir, failed);
  if (failed)
    return error(Code::E_FILE,
                 UserMessage("cannot create {}: {}", config_.data_dir.string(), failed.message()));
  count_evidence();
  reserve_.emplace(ledger::system_disk(), config_.data_dir.string(), config_.reserve_bytes,
                   config_.resume_bytes);
  if (auto looked = reserve_->look(); !looked) return looked.error();
  if (!reserve_->writable()) log_disk();
  auto started = start_storage(*genesis_, {config_.data_dir.string(), ledger::system_disk(),
                                           [this](const std::string& name, ledger::StoreOptions options) {
                                             return open_storage(name, std::move(options));
                                           },
                                           [this](const auto& place, const auto& present) {
                                             return begin_with_snapshot(place, present);
                                           },
                                           skips_ahead_, told_to_stop, config_.subject_cache_bytes});
  if (!started) return started.error();
  rebuild_at_ms_ = 0;  // start_storage() has repaired any damage that it met
  if (skips_ahead_) may_skip_from_ms_ = mono_ms() + kSkipIntervalMs;
  storage_ = std::move(started->storage);
  if (auto known = check_identity(started->restored.members); !known) return known;
  if (auto own = storage_.store->claim_for(keys_->node.public_key()); !own) return own;
  store_ = storage_.store.get();
  ledger_ = storage_.ledger.get();
  read_rule_faults();
  start_replica(std::move(started->restored));
  // A founder that is no longer a voter would be one again on empty stores.
  if (replica_->raft() != nullptr || ledger::is_voter(genesis_->configuration(), config_.node_id)) {
    CIRCULA_TRY(record_first_start(config_, *genesis_));
  }
  return start_transport();
}

Result<std::unique_ptr<ledger::Storage>> Daemon::open_storage(const std::string& name,
                                                              ledger::StoreOptions options) {
  const ledger::Instance store = options.instance;
  options.on_read_failure = [this, store](const ledger::Error& failure) { on_read_failure(store, failure); };
  options.on_failure = [this, name, store, mends = options.notes_corruption](const ledger::Error& failure) {
    if (failure.code == Code::E_STORAGE_CORRUPT) damage_.report(store, failure);
    end_process(mends ? exit_code_of_state(failure) : exit_code_of(failure),
                UserMessage("{}/: {}", name, failure.detail));
  };
  auto opened = ledger::open_store(std::move(options));
  // A crash may leave past/ and ahead/ incomplete, which is not damage.
  if (!opened && opened.error().code == Code::E_STORAGE_CORRUPT && (name == "state" || name == "index"))
    damage_.report(store, opened.error());
  if (!opened) return opened.error();
  for (const ledger::TornTail& torn : (*opened)->torn_tails()) {
    log_event(LogLevel::kWarn, "torn_tail_cut",
              {{"file", name + "/" + torn.file},
               {"from", torn.file_bytes},
               {"to", torn.intact_bytes},
               {"copy", torn.copy}});
  }
  return std::unique_ptr<ledger::Storage>(std::move(*opened));
}

void Daemon::start_replica(Replica::Restored restored) {
  Replica::Options options;
  options.self = config_.node_id;
  options.program = version_;
  options.rules = ledger::kNewestRules;
  options.random = [](std::uint64_t bound) {
    std::uint8_t bytes[8];
    crypto::random_bytes(bytes);
    return crypto::Reader(bytes).u64be() % bound;
  };
  options.read_block = [this](std::uint64_t height) {
    auto block = store_->block(height);
    // Without it a follower that needs it would hear heartbeats for ever and nothing else.
    if (!block && block.error().code != ledger::Code::E_NOT_FOUND)
      end_process(exit_code_of(block.error()), UserMessage("chain/: {}", block.error().detail));
    return block;
  };
  options.prove_block = [this](std::uint64_t height, const FinalCheckpoint& covering) {
    return prove_block(ledger_->index(), *store_, height, covering);
  };
  options.judge_rules = [this](const ledger::proto::RulesInForce& rules, std::uint64_t time_ms) {
    return ledger::check_agreed_rules(*ledger_, rules, time_ms);
  };
  options.node_key = &keys_->node;
  options.finality_keys = {&keys_->cosigning, &keys_->log};
  {
    const Lock lock(published_);
    final_ = restored.finality.final_checkpoint;
  }
  final_reads_.published(restored.finality.final_checkpoint);
  log_size_ = restored.executed.log.size();
  state_keys_ = ledger_->state_keys();
  replica_.emplace(*genesis_, std::move(options), std::move(restored));
  replica_->set_read_only(!reserve_->writable());
  apply_ignored_voters(config_.ignored_voters);
  next_tick_ms_ = mono_ms();
  publish_status();
}

TransportOptions Daemon::transport_options() {
  TransportOptions options;
  options.self = config_.node_id;
  options.listen_address = config_.listen_peers.host;
  options.listen_port = config_.listen_peers.port;
  std::copy(keys_->transport.seed().begin(), keys_->transport.seed().end(), options.transport_seed.begin());
  options.chain_id = genesis_->chain_id();
  options.allow = [this](const crypto::PublicKey& key) -> std::optional<PeerId> {
    const Lock lock(members_mutex_);
    const auto found = members_by_key_.find(key);
    return found == members_by_key_.end() ? std::nullopt : std::optional(found->second);
  };
  return options;
}

Result<void> Daemon::start_transport() {
  PeerTransport::Callbacks callbacks;
  callbacks.on_frame = [this](ReceivedFrame frame) { on_frame(std::move(frame)); };
  callbacks.on_up = [this](PeerId peer) {
    replica_thread_->post([this, peer] {
      replica_->on_peer_up(peer);
      last_health_ms_ = 0;  // to be looked at now
    });
  };
  callbacks.on_down = [this](PeerId peer) {
    replica_thread_->post([this, peer] {
      replica_->on_peer_down(peer);
      last_health_ms_ = 0;  // to be looked at now
    });
  };

  // Consumers before producers: each worker exists before the one that posts to it runs.
  for (unsigned core = 0; core < std::max(1U, std::thread::hardware_concurrency()); ++core) {
    verifiers_.push_back(std::make_unique<Worker>("verifier"));
  }
  unverified_ = std::make_unique<Unverified>(verifiers_.size());
  disk_ = std::make_unique<Worker>("chain-writer");
  promises_ = std::make_unique<Worker>("promises");
  answers_ = std::make_unique<Worker>("answers");
  state_writer_ = std::make_unique<Worker>("state-writer");
  execution_ = std::make_unique<Worker>(
      "execution", [this] { flush_if_due(); }, std::chrono::milliseconds(250));
  watch_ = std::make_unique<Worker>(
      "watch",
      [this] {
        end_if_stuck();
        rebuild_if_due();
      },
      std::chrono::milliseconds(100));
  // Frames may come before there is a transport to answer with; they wait.
  replica_thread_ = std::make_unique<Worker>(
      "replica",
      [this] {
        if (started_) step();
      },
      std::chrono::milliseconds(10));
  if (auto begun = start_history(); !begun) return begun;
  auto transport = PeerTransport::start(transport_options(), std::move(callbacks));
  if (!transport) return transport.error();
  transport_ = std::move(*transport);
  started_ = true;  // whom to connect comes with the replica's first effects
  execution_->post([this] { read_ahead(); });
  start_scrub();
  return {};
}

void Daemon::stop() {
  if (stopping_.exchange(true)) return;
  if (replica_thread_ && transport_) {
    // Half a second is several round trips: enough for a follower that is up to date to take over.
    replica_thread_->post([this] { (void)replica_->hand_over(); });
    for (int wait = 0; wait < 50 && status().role == "leader"; ++wait) {
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }
  work_checks_.stop();
  if (transport_) transport_->stop();
  if (replica_thread_) replica_thread_->stop();
  for (const auto& verifier : verifiers_) verifier->stop();
  if (scrub_thread_) scrub_thread_->stop();
  if (history_) history_->stop();
  if (disk_) disk_->stop();
  if (promises_) {
    post_checkpoints();
    promises_->stop();
  }
  if (answers_) answers_->stop();
  if (execution_) {
    execution_->stop();
    state_writer_->stop();
    if (auto flushed = ledger_->flush(); !flushed)
      end_process(exit_code_of_state(flushed.error()), flushed.error().detail);
  }
  if (watch_) watch_->stop();
  // Who still waits is told now: the answer asks this node for its status.
  final_reads_ = {};
  submissions_ = {};
  latest_reads_ = {};
}

}  // namespace circula::node
