#include "cli/shell/terminal.h"

#include <gtest/gtest.h>

#include <cerrno>
#include <sstream>
#include <streambuf>
#include <thread>

#include "cli/shell/shell.h"
#include "client/home/progress_notes.h"

namespace circula::cli::testing {
namespace {

TEST(ProgressNotes, reach_a_terminal_after_two_seconds_and_never_a_log) {
  std::istringstream in;
  std::ostringstream out, screen, log;
  Terminal watched{Streams{.in = in, .out = out, .err = screen, .err_is_terminal = true}};
  Terminal logged{Streams{in, out, log}};
  const auto no_variables = [](const std::string&) { return std::nullopt; };
  const Arguments globals;
  Shell person(watched, no_variables, globals), script(logged, no_variables, globals);
  std::array notes{ProgressNotes(person), ProgressNotes(script)};
  std::this_thread::sleep_for(std::chrono::milliseconds(2'010));
  for (ProgressNotes& one : notes) one.tell([] { return "halfway"; });
  EXPECT_EQ(screen.str(), "halfway\n");
  EXPECT_EQ(log.str(), "");
}

// Every write fails like one to a pipe (or a disk) in the state that errno names.
class BrokenBuffer : public std::streambuf {
 public:
  explicit BrokenBuffer(int number) : number_(number) {}

 private:
  std::streamsize xsputn(const char*, std::streamsize) override {
    errno = number_;
    return 0;
  }
  int_type overflow(int_type) override {
    errno = number_;
    return traits_type::eof();
  }
  int number_;
};

int finish_after(int failure) {
  std::istringstream in;
  std::ostringstream err;
  BrokenBuffer buffer(failure);
  std::ostream out(&buffer);
  Terminal terminal(Streams{in, out, err});
  terminal.print("first\n");
  terminal.print("second\n");
  const auto finished = terminal.finish();
  return finished ? 0 : static_cast<int>(finished.error().code);
}

// `circula show ... | head` was an error of the environment.
TEST(Terminal, lets_the_reader_of_a_pipe_go) { EXPECT_EQ(finish_after(EPIPE), 0); }

TEST(Terminal, tells_of_a_full_disk) {
  EXPECT_EQ(finish_after(ENOSPC), static_cast<int>(ledger::Code::E_FILE));
}

TEST(Terminal, suggests_commands_that_can_be_pasted) {
  std::istringstream in;
  std::ostringstream out, err;
  Streams streams{in, out, err};
  EXPECT_EQ(Terminal(streams).command({"verify", "a/b.json"}), "circula verify a/b.json");
  streams.program = "build/my release/circula";
  EXPECT_EQ(Terminal(streams).command({"verify", "it's $HOME", ""}),
            "'build/my release/circula' verify 'it'\\''s $HOME' ''");
}

// What is signed is shown whenever somebody is asked. Where nobody can be, --quiet keeps stderr for the
// error.
TEST(Terminal, shows_what_a_question_is_about) {
  const auto said = [](bool by_a_person) {
    std::istringstream in("y\n");
    std::ostringstream out;
    std::ostringstream err;
    Streams streams{in, out, err};
    streams.in_is_terminal = by_a_person;
    Terminal terminal(streams);
    terminal.set_style({.quiet = true});
    EXPECT_EQ(terminal.confirm("all of O to vendor-b", "Sign this?").has_value(), by_a_person);
    return err.str();
  };
  EXPECT_NE(said(true).find("all of O to vendor-b"), std::string::npos);
  EXPECT_EQ(said(false), "");
}

TEST(Terminal, asks_only_a_person_again_about_what_was_typed) {
  const auto agreed = [](bool by_a_person) {
    std::istringstream in("n\n");
    std::ostringstream out;
    std::ostringstream err;
    Streams streams{in, out, err};
    streams.in_is_terminal = by_a_person;
    const bool yes = Terminal(streams).confirm_typed("node 3 leaves", "Agree to this?").value();
    EXPECT_NE(err.str().find("node 3 leaves"), std::string::npos) << err.str();
    return yes;
  };
  EXPECT_FALSE(agreed(true));
  EXPECT_TRUE(agreed(false));
}

}  // namespace
}  // namespace circula::cli::testing
