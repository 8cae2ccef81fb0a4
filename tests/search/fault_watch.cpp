#include "tests/search/fault_watch.h"

#include <fmt/core.h>
#include <unistd.h>

#include <csignal>
#include <utility>

#include "crypto/encoding.h"
#include "ledger/recipients.h"
#include "ledger/restrictions.h"
#include "ledger/tasks.h"

namespace circula::ledger::testing {
namespace {

constexpr int kCrashSignals[] = {SIGABRT, SIGSEGV, SIGFPE, SIGILL};

std::set<std::string> watched_faults;
std::string crash_note;

void report_crash(int signal) {
  [[maybe_unused]] const auto written = write(STDERR_FILENO, crash_note.data(), crash_note.size());
  (void)std::signal(signal, SIG_DFL);
  (void)std::raise(signal);
}

void note_fault(std::string_view activity, std::string_view cause) {
  watched_faults.insert(fmt::format("{}: {}", activity, cause));
}

}  // namespace

FaultWatch::FaultWatch(std::uint64_t seed) : previous_(set_fault_listener(note_fault)) {
  watched_faults.clear();
  crash_note = fmt::format("Crashed with seed {}\n", seed);
  for (const int signal : kCrashSignals) (void)std::signal(signal, report_crash);
}

FaultWatch::~FaultWatch() {
  set_fault_listener(previous_);
  for (const int signal : kCrashSignals) (void)std::signal(signal, SIG_DFL);
}

std::set<std::string> FaultWatch::take() { return std::exchange(watched_faults, {}); }

void run_queries(const Ledger& ledger, std::span<const SubjectKey> keys, std::uint64_t time_ms,
                 const std::string& candidate) {
  std::vector<SubjectKey> saleable;
  std::optional<TracedTitle> title;
  for (const SubjectKey& key : keys) {
    const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1));
    const SubjectKind kind = kind_of(key);
    if (id && kind == SubjectKind::kAsset && !title) title = {*id};
    if (id && (kind == SubjectKind::kAsset || kind == SubjectKind::kProduct || kind == SubjectKind::kListing))
      saleable.push_back(key);
  }
  // A contained fault reaches the listener, so the results do not matter.
  (void)find_tasks(ledger.genesis(), ledger.reader(), time_ms, keys, candidate);
  (void)find_restrictions(ledger.genesis(), ledger.reader(), time_ms, saleable);
  if (title) (void)find_recipients(ledger.genesis(), ledger.reader(), time_ms, keys, *title);
}

}  // namespace circula::ledger::testing
