// What every command works with: the terminal, the global options, the environment, the home.
//
// A setting comes from the option, else from CIRCULA_..., else from the context's settings, else it has its
// default.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/shell/command.h"
#include "cli/shell/problem.h"
#include "cli/shell/terminal.h"
#include "client/home/client_context.h"

namespace circula::cli {

using Environment = std::function<std::optional<std::string>(const std::string& name)>;

class Shell final : public ClientContext {
 public:
  Shell(Terminal& terminal, Environment environment, const Arguments& globals);

  [[nodiscard]] Terminal& terminal() { return terminal_; }
  [[nodiscard]] bool json() const { return json_; }
  [[nodiscard]] Language language() const { return language_; }

  // The answer: the object with --json, the text otherwise. `schema` names the object's form.
  void answer(std::string_view schema, const boost::json::object& object, std::string_view text);

  // Runs another command, and returns its answer instead of printing it.
  struct Answer {
    boost::json::object object;
    std::string text;
  };
  [[nodiscard]] Result<Answer> answer_of(const Command& command, const Arguments& arguments);

  // Prints an answer about what has happened and cannot be taken back. An answer that cannot be written goes to
  // stderr behind a warning, and changes no exit code: a command that seems to have failed is typed again.
  // Returns whether it arrived.
  [[nodiscard]] bool tell(std::string_view schema, const boost::json::object& object, std::string_view text);

  // The option, or the environment's variable.
  [[nodiscard]] std::string setting(std::string_view option, const std::string& variable) const;
  [[nodiscard]] Result<Home> home() override;
  // The directory that --home names, where contexts.json stands.
  [[nodiscard]] std::string base_directory() const;
  [[nodiscard]] Result<std::string> url() override;
  [[nodiscard]] Result<std::string> operator_url();
  [[nodiscard]] Result<std::string> policy_path() override;
  [[nodiscard]] bool allows_stale() const override { return globals_.has("allow-stale"); }
  [[nodiscard]] bool accepts_hazard(const std::string& name) const override {
    return std::ranges::count(globals_.list("accept-hazard"), name) != 0;
  }
  // The passphrase of key files, asked for once.
  [[nodiscard]] Result<std::string> passphrase() override;
  // The same for keys that are made now: typed twice, since nothing tells of a slip later.
  [[nodiscard]] Result<std::string> new_passphrase() override;
  // The passphrase, if it is available without asking.
  [[nodiscard]] Result<std::string> known_passphrase();
  [[nodiscard]] bool has_passphrase_source() const;
  // A command that comes next, to be pasted: in the home and context that this one was given.
  [[nodiscard]] std::string next_command(std::vector<std::string> words) const override;
  [[nodiscard]] bool shows_progress() const override { return terminal_.is_watched(); }
  void note(std::string_view line) override { terminal_.note(line); }
  void warn(std::string_view text) override { terminal_.complain(text); }
  void report_new_voters(const std::string& policy_file, bool is_saved,
                         std::span<const std::uint64_t> majority_handovers) override;
  [[nodiscard]] std::string majority_handovers_text(std::span<const std::uint64_t> heights) const;

 private:
  Terminal& terminal_;
  Environment environment_;
  const Arguments& globals_;
  bool json_;
  Language language_;
  std::optional<Home> home_;
  std::optional<std::string> passphrase_;
  std::optional<Answer> kept_answer_;  // during answer_of()
};

}  // namespace circula::cli
