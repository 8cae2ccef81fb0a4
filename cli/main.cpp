#include <fcntl.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <span>
#include <string>
#include <vector>

#include "cli/shell/passwords.h"
#include "cli/shell/program.h"
#include "cli/shell/tarball.h"
#include "crypto/ed25519.h"
#include "ledger/values/rule_fault.h"

namespace {

// Found by a path, it is called by this path again; found through PATH, by its name.
std::string called_as(const std::string& word) {
  return word.find('/') == std::string::npos ? "circula" : word;
}

// A stream that was closed (`>&-`) leaves its number to the next file that is opened, which may be an
// envelope: the answer would be written into it. In its place stands what refuses to be read or written.
void keep_standard_streams() {
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(number, F_GETFD) == -1) (void)open("/dev/null", number == STDIN_FILENO ? O_WRONLY : O_RDONLY);
  }
}

// Of the narrowest terminal among the outputs.
std::size_t terminal_columns() {
  std::size_t columns = circula::cli::Streams::kColumns;
  for (const int number : {STDOUT_FILENO, STDERR_FILENO}) {
    winsize size{};
    if (ioctl(number, TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
      columns = std::min<std::size_t>(columns, size.ws_col);
  }
  return columns;
}

// Other users can read a process's arguments, so the originals are left without passwords.
std::vector<std::string> take_arguments(std::span<char*> arguments) {
  std::vector<std::string> words(arguments.begin(), arguments.end());
  for (char* argument : arguments) std::ranges::copy(circula::cli::with_passwords_masked(argument), argument);
  return words;
}

// For tests, which would otherwise overlook a contained fault.
void abort_on_rule_fault(std::string_view activity, std::string_view cause) {
  std::cerr << "CIRCULA_ABORT_ON_RULE_FAULT: " << activity << ": " << cause << '\n';
  std::abort();
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> words = take_arguments({argv + std::min(argc, 1), argv + argc});
  keep_standard_streams();
  circula::cli::adapt_to_tarball();
  std::signal(SIGPIPE, SIG_IGN);
  if (auto ready = circula::crypto::init(); !ready) {
    std::cerr << "circula: " << ready.error().detail << '\n';
    return 9;
  }
  const circula::cli::Streams streams{std::cin,
                                      std::cout,
                                      std::cerr,
                                      isatty(STDIN_FILENO) == 1,
                                      isatty(STDOUT_FILENO) == 1,
                                      isatty(STDERR_FILENO) == 1,
                                      called_as(argc > 0 ? argv[0] : ""),
                                      terminal_columns()};
  const auto environment = [](const std::string& name) -> std::optional<std::string> {
    const char* value = std::getenv(name.c_str());
    return value == nullptr ? std::nullopt : std::optional<std::string>(value);
  };
  if (environment("CIRCULA_ABORT_ON_RULE_FAULT") == "1")
    circula::ledger::set_fault_listener(abort_on_rule_fault);
  return circula::cli::run_program(words, streams, environment);
}
