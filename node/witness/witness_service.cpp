#include "node/witness/witness_service.h"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

#include "ledger/storage/durable_file.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kWitnessIdleRoundMs = 1'000;  // after a round that had nothing to submit
constexpr std::uint64_t kWitnessSaveMs = 1'000;
constexpr std::chrono::milliseconds kWitnessTick{50};
constexpr std::chrono::milliseconds kWitnessTimeout{5'000};  // to connect, and again to respond
constexpr std::size_t kWitnessResponseBytesMax = std::size_t{64} * 1024;
constexpr unsigned kWitnessAttemptsMax = 3;  // in a round
constexpr std::size_t kWitnessWaitersMax = 4'096;

// Nodes that share a witness must not stay in step, or one of them could lose every race.
std::uint64_t round_jitter_ms() {
  std::uint8_t random = 0;
  crypto::random_bytes({&random, 1});
  return random;
}

}  // namespace

WitnessService::WitnessService(const std::vector<WitnessConfig>& witnesses, std::chrono::seconds interval,
                               Log log, std::filesystem::path file)
    : interval_ms_(static_cast<std::uint64_t>(interval.count()) * 1000),
      log_(std::move(log)),
      file_(std::move(file)) {
  for (const WitnessConfig& config : witnesses) add_witness(config);
  const auto tick = [this] {
    if (!is_running_) return;
    start_round_if_due();
    release_waiters();
  };
  worker_ = std::make_shared<Worker>("witnesses", tick, kWitnessTick);
  is_running_ = true;
}

void WitnessService::add_witness(const WitnessConfig& config) {
  const auto gauge = [&](const char* name, const char* help) -> prometheus::Gauge& {
    return prometheus::BuildGauge().Name(name).Help(help).Register(registry_).Add(
        {{"witness", config.key.name}});
  };
  // parse_witness() has checked the URL.
  auto client = HttpClient::make({config.server, kWitnessTimeout, kWitnessTimeout, kWitnessResponseBytesMax});
  Witness witness{
      std::make_shared<HttpClient>(std::move(client.value())), config.prefix + "/add-checkpoint",
      gauge("circula_witness_up", "1 if the last submission returned a valid cosignature."),
      gauge("circula_witness_log_size", "Size of the newest checkpoint that the witness has cosigned.")};
  auto& results =
      counter_family(registry_, "circula_witness_submissions_total", "Checkpoints submitted to the witness.");
  for (const char* result : kWitnessResultNames)
    witness.results.push_back(&results.Add({{"witness", config.key.name}, {"result", result}}));
  witnesses_.push_back(std::move(witness));
  keys_.push_back(config.key);
}

void WitnessService::stop() {
  if (!is_running_.exchange(false)) return;
  worker_->stop();
  save();
}

void WitnessService::start_round_if_due() {
  const auto is_awaited = [](const Witness& witness) {
    return witness.is_busy && witness.last_result != WitnessResult::kUnreachable;
  };
  if (std::ranges::any_of(witnesses_, is_awaited)) return;
  if (mono_ms() >= next_save_ms_) save();
  if (mono_ms() < next_round_ms_) return;
  const auto note = crypto::Note::parse(log_.final_note());
  if (!note) return;
  const auto checkpoint = crypto::Checkpoint::parse(note->text);
  if (!checkpoint) return;
  if (!is_loaded_) load(checkpoint->size);
  std::uint64_t pause_ms = kWitnessIdleRoundMs;
  for (std::size_t number = 0; number < witnesses_.size(); ++number) {
    const Witness& witness = witnesses_[number];
    const bool is_current =
        witness.last_result == WitnessResult::kCosigned && witness.old_size == checkpoint->size;
    if (witness.is_busy || is_current || mono_ms() < witness.backoff.until_ms()) continue;
    submit({number, *checkpoint, *note});
    pause_ms = interval_ms_;
  }
  next_round_ms_ = mono_ms() + pause_ms + round_jitter_ms();
}

void WitnessService::submit(const Submission& submission) {
  Witness& witness = witnesses_[submission.witness];
  const std::string& text = submission.final_note.text;
  // The final checkpoint has the log signature of an arbitrary voter, whose key the witness may not know.
  AddCheckpoint request{
      witness.old_size, {}, {text, {crypto::sign_note(text, submission.checkpoint.origin, log_.key)}}};
  if (witness.old_size > 0) {
    auto proof =
        crypto::prove_consistency(*log_.index.log_hashes(), witness.old_size, submission.checkpoint.size);
    if (!proof) return;  // the store reports its own read failures
    request.consistency = std::move(*proof);
  }
  witness.is_busy = true;
  std::thread([this, submission, request = std::move(request), client = witness.client, path = witness.path,
               key = keys_[submission.witness], worker = worker_] {
    const auto reply = client->post(path, "text/plain; charset=utf-8", request.body());
    const WitnessResponse response =
        request.interpret(reply, key, static_cast<std::int64_t>(wall_ms() / 1000));
    worker->post([this, submission, response] { on_response(submission, response); });
  }).detach();
}

void WitnessService::on_response(Submission submission, const WitnessResponse& response) {
  Witness& witness = witnesses_[submission.witness];
  const std::uint64_t size = submission.checkpoint.size;
  witness.is_busy = false;
  if (response.result == WitnessResult::kConflict && response.size <= size) {
    witness.old_size = response.size;
    if (++submission.attempt <= kWitnessAttemptsMax) return submit(submission);
  }
  if (response.result != WitnessResult::kCosigned)
    return report(submission.witness, response, witness.backoff.fail(mono_ms(), response.retry_after_s));
  witness.old_size = size;
  witness.backoff = {};
  notes_.add(size, submission.final_note, submission.witness, response.cosignature);
  witness.cosigned_size.Set(static_cast<double>(size));
  is_saved_ = false;
  report(submission.witness, response, 0);
}

void WitnessService::report(std::size_t number, const WitnessResponse& response, std::uint64_t delay_s) {
  Witness& witness = witnesses_[number];
  const auto result = static_cast<std::size_t>(response.result);
  const bool has_cosigned = response.result == WitnessResult::kCosigned;
  witness.up.Set(has_cosigned ? 1 : 0);
  witness.results[result]->Increment();
  if (std::exchange(witness.last_result, response.result) == response.result && response.retry_after_s == 0)
    return;
  if (has_cosigned) return log_event(LogLevel::kInfo, "witness_up", {{"witness", keys_[number].name}});
  log_event(response.result == WitnessResult::kInconsistent ? LogLevel::kError : LogLevel::kWarn,
            "witness_failed",
            {{"witness", keys_[number].name},
             {"result", kWitnessResultNames.at(result)},
             {"reason", response.reason},
             {"backoff_s", delay_s}});
}

void WitnessService::wait_for(std::uint64_t size, WitnessQuorum quorum, std::chrono::milliseconds timeout,
                              Done done) {
  {
    const Lock lock(waiters_mutex_);
    if (waiters_.size() < kWitnessWaitersMax) {
      waiters_.push_back(
          {size, quorum, mono_ms() + static_cast<std::uint64_t>(timeout.count()), std::move(done)});
      worker_->post([] {});  // ticks at once
      return;
    }
  }
  done(ledger::error(ledger::Code::E_QUOTA, "too many clients are waiting; retry later"));
}

void WitnessService::release_waiters() {
  std::list<Waiter> released;
  {
    const Lock lock(waiters_mutex_);
    const std::uint64_t now_ms = mono_ms();
    for (auto next = waiters_.begin(); next != waiters_.end();) {
      const auto waiter = next++;
      if (waiter->deadline_ms <= now_ms || notes_.newest(waiter->quorum) >= waiter->size)
        released.splice(released.end(), waiters_, waiter);
    }
  }
  for (const Waiter& waiter : released) {
    const std::uint64_t size = notes_.newest(waiter.quorum);
    size >= waiter.size ? waiter.done(notes_.note(size)) : waiter.done(timeout_error(waiter));
  }
}

ledger::Error WitnessService::timeout_error(const Waiter& waiter) const {
  std::vector<std::string> sizes;
  std::vector<std::uint64_t> due_ms;
  for (std::size_t number = 0; number < keys_.size(); ++number) {
    if (!waiter.quorum.among.test(number)) continue;
    sizes.push_back(fmt::format("{}: {}", keys_[number].name, cosigned_by(number)));
    due_ms.push_back(std::max(next_round_ms_, witnesses_[number].backoff.until_ms()));
  }
  std::ranges::sort(due_ms);
  const std::uint64_t now_ms = mono_ms();
  const std::uint64_t wait_s = (std::max(due_ms.at(waiter.quorum.threshold - 1), now_ms) - now_ms) / 1000 + 1;
  ledger::Error behind = ledger::error(
      ledger::Code::E_UNAVAILABLE,
      UserMessage("the proof requires {} of the witnesses to cosign log size {}, but they are "
                  "behind ({}); retry in {} s",
                  waiter.quorum.threshold, waiter.size, fmt::to_string(fmt::join(sizes, ", ")), wait_s));
  behind.retry_after_s = static_cast<std::uint32_t>(wait_s);
  return behind;
}

std::uint64_t WitnessService::cosigned_by(std::size_t witness) const {
  return notes_.newest({WitnessSet().set(witness), 1});
}

void WitnessService::load(std::uint64_t log_size) {
  notes_ = WitnessedNotes::parse(read_whole(file_).value_or(""), keys_, *log_.index.log_hashes(), log_size);
  for (std::size_t number = 0; number < witnesses_.size(); ++number) {
    Witness& witness = witnesses_[number];
    witness.old_size = cosigned_by(number);
    witness.cosigned_size.Set(static_cast<double>(witness.old_size));
  }
  is_loaded_ = true;
}

void WitnessService::save() {
  if (is_saved_) return;
  next_save_ms_ = mono_ms() + kWitnessSaveMs;
  const auto written =
      ledger::write_file_durably(ledger::system_disk(), file_.string(), crypto::as_bytes(notes_.serialise()));
  is_saved_ = written.has_value();
  if (!written)
    log_event(LogLevel::kWarn, "cosignatures_not_saved", {{"reason", written.error().detail.text()}});
}

}  // namespace circula::node
