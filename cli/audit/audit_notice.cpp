#include "cli/audit/audit_notice.h"

#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstring>
#include <ranges>

#include "cli/audit/audit_text.h"
#include "cli/audit/turnover_text.h"
#include "client/text/language.h"
#include "ledger/storage/durable_file.h"

namespace circula::cli {

std::string news_text(const ledger::AuditReport& report) {
  constexpr std::size_t kNewsListedMax = 50;
  using Kind = ledger::AuditNews::Kind;
  if (report.news.empty()) return {};
  std::string text = tr("News from the audit of {} up to block {}\n", report.origin, report.height);
  for (const ledger::AuditNews& news : report.news | std::views::take(kNewsListedMax)) {
    const ledger::AuditFinding& one = news.finding;
    text += "- ";
    if (news.kind == Kind::kFinding) text += tr("Finding ({}): {}", one.rule, finding_sentence(one, report));
    if (news.kind == Kind::kObservation)
      text += tr("Observation ({}): {}", one.rule, finding_sentence(one, report));
    if (news.kind == Kind::kTurnover)
      text += tr("{}: the class \"{}\" rose from {} to {}, for the sales {}",
                 exchange_label(*report.turnover, news.exchange),
                 class_label(std::to_underlying(news.turnover_class)),
                 turnover_amount(news.before_minor, news.currency),
                 turnover_amount(news.now_minor, news.currency), months_text(*report.turnover));
    text += "\n";
  }
  if (report.news.size() > kNewsListedMax)
    text += tr("Further news: {} (see the audit report)\n", report.news.size() - kNewsListedMax);
  if (std::ranges::contains(report.news, Kind::kTurnover, &ledger::AuditNews::kind))
    text += tr("A class describes payments, not motives.\n");
  return text;
}

Result<void> send_notice(const std::string& program, std::string_view text) {
  const auto failed = [&](const UserMessage& cause) {
    return error(
        Code::E_UNAVAILABLE,
        UserMessage("the notice was not sent, so the next audit repeats it; {}: {}", program, cause));
  };
  // Unlike a pipe, a file neither blocks nor signals us if the program does not read it.
  const ledger::Descriptor input(ledger::system_disk(), memfd_create("notice", MFD_CLOEXEC));
  if (!input.is_open() || pwrite(input.number(), text.data(), text.size(), 0) != std::ssize(text))
    return failed(std::strerror(errno));
  posix_spawn_file_actions_t streams;
  posix_spawn_file_actions_init(&streams);
  posix_spawn_file_actions_adddup2(&streams, input.number(), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&streams, STDERR_FILENO, STDOUT_FILENO);
  std::string name = program;
  char* const words[] = {name.data(), nullptr};
  pid_t child = 0;
  const int refusal = posix_spawnp(&child, name.c_str(), &streams, nullptr, words, environ);
  posix_spawn_file_actions_destroy(&streams);
  if (refusal != 0) return failed(std::strerror(refusal));
  int status = 0;
  if (TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) < 0) return failed(std::strerror(errno));
  if (status == 0) return {};
  return failed(
      UserMessage("exit code {}", WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status)));
}

}  // namespace circula::cli
