#include "client/home/subprocess.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <system_error>
#include <thread>

#include "crypto/try.h"
#include "ledger/storage/durable_file.h"

namespace circula::cli {
namespace {

constexpr std::chrono::milliseconds kExitPollInterval{2};
constexpr std::chrono::seconds kTerminationGrace{2};  // lets a PIN prompt restore the terminal
constexpr int kPipeBytes = 64 * 1024;

ledger::Error start_error(const std::string& program, int number) {
  return ledger::error(ledger::Code::E_FILE,
                       UserMessage("cannot run {}: {}", program, std::generic_category().message(number)));
}

struct OutputPipe {
  ledger::Descriptor reader;
  ledger::Descriptor writer;
  std::string tail = {};

  // Empties the pipe without blocking.
  void drain() {
    std::array<char, kPipeBytes> buffer;
    const ssize_t count = ::read(reader.number(), buffer.data(), buffer.size());
    if (count > 0) tail.append(buffer.data(), static_cast<std::size_t>(count));
    if (tail.size() > kSubprocessOutputBytesMax) tail.erase(0, tail.size() - kSubprocessOutputBytesMax);
  }
};

ledger::Result<OutputPipe> open_output_pipe(const std::string& program) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return start_error(program, errno);
  OutputPipe opened{{ledger::system_disk(), ends[0]}, {ledger::system_disk(), ends[1]}};
  if (fcntl(ends[0], F_SETFL, O_NONBLOCK) != 0) return start_error(program, errno);
  return opened;
}

std::vector<std::string> environment_with(const SubprocessVariable& variable) {
  const std::string prefix = variable.name + "=";
  std::vector<std::string> entries;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    if (!std::string_view(*entry).starts_with(prefix)) entries.emplace_back(*entry);
  }
  if (!variable.value.empty()) entries.push_back(prefix + variable.value);
  return entries;
}

std::vector<char*> null_terminated(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

ledger::Result<pid_t> spawn_with_streams(std::vector<std::string>& words,
                                         std::vector<std::string> environment, int input, int output,
                                         int diagnostics) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&actions, diagnostics, STDERR_FILENO);
  posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  std::signal(SIGCHLD, SIG_DFL);  // an inherited SIG_IGN would discard the exit status
  pid_t child = 0;
  const int failed = posix_spawn(&child, words.front().c_str(), &actions, nullptr,
                                 null_terminated(words).data(), null_terminated(environment).data());
  posix_spawn_file_actions_destroy(&actions);
  if (failed != 0) return start_error(words.front(), failed);
  return child;
}

// Does not wait for end of file, because the program may have passed its pipes to a daemon.
std::optional<int> await_exit(pid_t child, OutputPipe& output, OutputPipe& diagnostics,
                              std::chrono::seconds timeout) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  while (true) {
    int status = 0;
    const bool has_exited = waitpid(child, &status, WNOHANG) == child;
    output.drain();
    diagnostics.drain();
    if (has_exited) return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    if (std::chrono::steady_clock::now() >= deadline) return std::nullopt;
    std::this_thread::sleep_for(kExitPollInterval);
  }
}

}  // namespace

std::optional<std::string> find_executable(const std::string& name) {
  const char* search_path = std::getenv("PATH");
  std::istringstream directories(search_path == nullptr ? "" : search_path);
  for (std::string directory; std::getline(directories, directory, ':');) {
    std::string path = directory + "/" + name;
    std::error_code ignored;
    if (directory.starts_with('/') && std::filesystem::is_regular_file(path, ignored) &&
        access(path.c_str(), X_OK) == 0)
      return path;
  }
  return std::nullopt;
}

ledger::Result<SubprocessResult> run_subprocess(std::vector<std::string> words,
                                                const SubprocessVariable& variable, crypto::ByteView input,
                                                std::chrono::seconds timeout) {
  // Unlike a pipe, a file cannot block the writer, and it has a size, which `openssl pkeyutl` requires.
  const ledger::Descriptor file(ledger::system_disk(), memfd_create("input", MFD_CLOEXEC));
  if (!file.is_open() ||
      (!input.empty() && pwrite(file.number(), input.data(), input.size(), 0) != std::ssize(input)))
    return start_error(words.front(), errno);
  CIRCULA_TRY(auto output, open_output_pipe(words.front()));
  CIRCULA_TRY(auto diagnostics, open_output_pipe(words.front()));
  CIRCULA_TRY(const pid_t child, spawn_with_streams(words, environment_with(variable), file.number(),
                                                    output.writer.number(), diagnostics.writer.number()));
  const auto status = await_exit(child, output, diagnostics, timeout);
  if (!status) {
    for (const int number : {SIGTERM, SIGKILL}) {
      kill(child, number);
      if (await_exit(child, output, diagnostics, kTerminationGrace)) break;
    }
  }
  return SubprocessResult{status, std::move(output.tail), std::move(diagnostics.tail)};
}

}  // namespace circula::cli
