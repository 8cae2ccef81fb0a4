#include "node/runtime/fault_log.h"

#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <tuple>

#include "crypto/encoding.h"
#include "node/runtime/clock.h"

namespace circula::node {
namespace {

struct FaultHandlers {
  LogFormat format = LogFormat::kText;
  std::uint16_t node = 0;
  ledger::FaultListener previous_listener = nullptr;
  std::array<struct sigaction, NSIG> previous_actions{};
  std::atomic<std::uint64_t> next_fault_line_ms{0};
};
FaultHandlers fault_handlers;

struct RunningBlock {
  const ledger::Ledger* ledger = nullptr;
  std::uint64_t height = 0;
};
thread_local RunningBlock running_block;

// A critical event, formatted as by log_event(), for when memory, locks or the heap cannot be relied on.
class LastLine {
 public:
  explicit LastLine(std::string_view event) {
    namespace chrono = std::chrono;
    const auto now = chrono::floor<chrono::milliseconds>(chrono::system_clock::now());
    const chrono::sys_days day = chrono::floor<chrono::days>(now);
    const chrono::year_month_day date(day);
    const chrono::hh_mm_ss time(now - day);
    if (is_json_) put(R"({{"time":")");
    put("{}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", int{date.year()}, unsigned{date.month()},
        unsigned{date.day()}, time.hours().count(), time.minutes().count(), time.seconds().count(),
        time.subseconds().count());
    is_json_ ? put(R"(","level":"critical","event":"{}")", event) : put(R"( critical event={})", event);
    if (fault_handlers.node != 0) number("node", fault_handlers.node);
  }

  void number(std::string_view name, std::uint64_t value) {
    begin_field(name);
    put("{}", value);
  }
  void text(std::string_view name, std::string_view value) {
    constexpr std::size_t kTextBytesMax = 512;
    begin_field(name);
    put("\"");
    for (const char letter : value.substr(0, kTextBytesMax))
      put("{}", letter < ' ' || letter > '~' || letter == '"' || letter == '\\' ? '?' : letter);
    put("\"");
  }
  void digest(std::string_view name, const crypto::Digest& value) {
    begin_field(name);
    put("\"{:02x}\"", fmt::join(value.view(), ""));
  }
  // A blocked output must not keep the process alive.
  void write() {
    is_json_ ? put("}}\n") : put("\n");
    pollfd out{STDERR_FILENO, POLLOUT, 0};
    if (poll(&out, 1, 0) != 0) std::ignore = ::write(STDERR_FILENO, buffer_.data(), size_);
  }

 private:
  void begin_field(std::string_view name) { is_json_ ? put(R"(,"{}":)", name) : put(" {}=", name); }
  template <class... Values>
  void put(fmt::format_string<Values...> format, Values&&... values) {
    const std::size_t room = buffer_.size() - size_;
    size_ += std::min(
        room, fmt::format_to_n(buffer_.data() + size_, room, format, std::forward<Values>(values)...).size);
  }

  const bool is_json_ = fault_handlers.format == LogFormat::kJson;
  std::array<char, 2048> buffer_{};
  std::size_t size_ = 0;
};

void log_crash(int exit_code, std::string_view reason) {
  log_failed_execution(reason);
  LastLine line("node_stops");
  line.number("code", static_cast<std::uint64_t>(exit_code));
  line.text("reason", reason);
  line.write();
}

constexpr int kExitBySignal = 128;  // plus its number, as shells report it

// Passes the signal on, to a sanitizer or for a core dump.
void on_crash_signal(int number) {
  log_crash(kExitBySignal + number, sigdescr_np(number));
  (void)sigaction(number, &fault_handlers.previous_actions[static_cast<std::size_t>(number)], nullptr);
  (void)raise(number);
}

[[noreturn]] void on_uncaught_exception() {
  try {
    if (const std::exception_ptr thrown = std::current_exception()) std::rethrow_exception(thrown);
  } catch (const std::bad_alloc&) {
    const ledger::OutcomeRow& row = ledger::outcome_row(ledger::Code::E_OUT_OF_MEMORY);
    log_crash(row.exit_code, row.english);
    std::_Exit(row.exit_code);
  } catch (const std::exception& thrown) {
    log_crash(kExitBySignal + SIGABRT, thrown.what());
    (void)sigaction(SIGABRT, &fault_handlers.previous_actions[SIGABRT], nullptr);
  } catch (...) {  // NOLINT(bugprone-empty-catch): on_crash_signal() logs it
  }
  std::abort();
}

// Anybody can repeat a faulting request. One line a second leaves room in the event's limit for the faults of blocks.
void on_contained_fault(std::string_view activity, std::string_view cause) {
  constexpr std::uint64_t kIntervalMs = 1'000;
  const std::uint64_t now_ms = mono_ms();
  std::uint64_t next_ms = fault_handlers.next_fault_line_ms;
  if (running_block.ledger == nullptr && now_ms >= next_ms &&
      fault_handlers.next_fault_line_ms.compare_exchange_strong(next_ms, now_ms + kIntervalMs))
    log_event(LogLevel::kError, "rule_fault", {{"activity", activity}, {"cause", cause}});
  if (fault_handlers.previous_listener != nullptr) fault_handlers.previous_listener(activity, cause);
}

void log_rule_fault(std::uint64_t height, const ledger::ContainedFault& fault) {
  const ledger::EntryName& entry = fault.entry;
  if (entry.deadline) {
    log_event(LogLevel::kError, "rule_fault",
              {{"activity", "deadline"},
               {"block", height},
               {"entry", entry.log_index},
               {"rule", entry.deadline->rule},
               {"subject", entry.deadline->subject},
               {"cause", fault.cause}});
  } else if (entry.record_id) {
    log_event(LogLevel::kError, "rule_fault",
              {{"activity", "record"},
               {"block", height},
               {"entry", entry.log_index},
               {"record", crypto::to_hex(entry.record_id->view())},
               {"cause", fault.cause}});
  }
}

}  // namespace

void install_fault_handlers(LogFormat format, std::uint16_t node) {
  fault_handlers.format = format;
  fault_handlers.node = node;
  fault_handlers.previous_listener = ledger::set_fault_listener(on_contained_fault);
  std::set_terminate(on_uncaught_exception);
  struct sigaction action {};
  action.sa_handler = on_crash_signal;
  action.sa_flags = SA_ONSTACK;  // a sanitizer's stack, on which it reports stack overflows
  for (const int number : {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL})
    (void)sigaction(number, &action, &fault_handlers.previous_actions[static_cast<std::size_t>(number)]);
}

ledger::Result<ledger::ExecutedBlock> execute_logged(ledger::Ledger& ledger, const ledger::Block& block,
                                                     ledger::Stopwatch stopwatch) noexcept {
  running_block = {&ledger, block.frame.header.height};
  auto executed = ledger.execute(block, stopwatch);
  if (!executed) {
    log_failed_execution(executed.error().detail.text());
    return executed;
  }
  running_block = {};
  for (const ledger::ContainedFault& fault : executed->faults) log_rule_fault(executed->height, fault);
  return executed;
}

void log_failed_execution(std::string_view reason) {
  const RunningBlock block = std::exchange(running_block, {});
  if (block.ledger == nullptr) return;
  const ledger::EntryName& entry = block.ledger->current_entry();
  LastLine line("execution_failed");
  line.number("block", block.height);
  line.number("entry", entry.log_index);
  if (entry.record_id) line.digest("record", *entry.record_id);
  if (entry.deadline) {
    line.number("rule", entry.deadline->rule);
    line.text("subject", entry.deadline->subject);
  }
  line.text("reason", reason);
  line.write();
}

}  // namespace circula::node
