#include "cli/shell/shell.h"

#include <boost/json.hpp>

#include "cli/shell/language_choice.h"
#include "cli/shell/passwords.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/private_file.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

constexpr std::string_view kDefaultHome = "./.circula";
constexpr std::size_t kPassphraseBytesMax = 4096;  // longer ones are a file given by mistake

std::string json_line(std::string_view schema, const boost::json::object& object) {
  boost::json::object out{{"schema", "circula." + std::string(schema) + "/1"}};
  out.insert(object.begin(), object.end());
  return boost::json::serialize(out) + "\n";
}

// Blames a home that was named but does not exist, which is then the real cause.
Error unless_home_is_missing(const std::string& given, Error problem) {
  if (!given.empty() && !exists(given))
    problem.detail = UserMessage("the home {} does not exist; correct --home or CIRCULA_HOME", given);
  return problem;
}

}  // namespace

Shell::Shell(Terminal& terminal, Environment environment, const Arguments& globals)
    : terminal_(terminal),
      environment_(std::move(environment)),
      globals_(globals),
      json_(globals.has("json")),
      language_(choose_language(globals.text("lang"), environment_).preferred) {}

std::string Shell::setting(std::string_view option, const std::string& variable) const {
  if (globals_.has(option)) return globals_.text(option);
  return environment_(variable).value_or("");
}

void Shell::answer(std::string_view schema, const boost::json::object& object, std::string_view text) {
  if (kept_answer_) {
    kept_answer_ = {object, std::string(text)};
  } else {
    terminal_.print(json_ ? json_line(schema, object) : text);
  }
}

Result<Shell::Answer> Shell::answer_of(const Command& command, const Arguments& arguments) {
  kept_answer_.emplace();
  const auto done = command.run(*this, arguments);
  Answer kept = *std::exchange(kept_answer_, std::nullopt);
  if (!done) return done.error();
  return kept;
}

bool Shell::tell(std::string_view schema, const boost::json::object& object, std::string_view text) {
  answer(schema, object, text);
  const auto written = terminal_.finish();
  if (written && !terminal_.reader_is_gone()) return true;
  const UserMessage why = written ? "standard output was closed" : written.error().detail;
  const UserMessage warning = UserMessage("{}. The command took effect; its output follows", why);
  if (json_) {
    boost::json::object out{{"warning", warning.text()}};
    out.insert(object.begin(), object.end());
    terminal_.complain(json_line(schema, out));
  } else {
    terminal_.complain(terminal_.coloured_err(tr("warning"), Colour::kYellow) + ": " + translated(warning) +
                       ":\n" + std::string(text));
  }
  return false;
}

std::string Shell::base_directory() const {
  const std::string given = setting("home", "CIRCULA_HOME");
  return given.empty() ? std::string(kDefaultHome) : given;
}

Result<Home> Shell::home() {
  if (!home_) {
    auto opened = open_home(base_directory(), setting("ctx", "CIRCULA_CTX"));
    if (!opened) return unless_home_is_missing(setting("home", "CIRCULA_HOME"), opened.error());
    home_ = std::move(*opened);
  }
  return *home_;
}

Result<std::string> Shell::url() {
  // Later errors would quote the URL, or a part of it.
  const auto without_credentials = [](const std::string& url) -> Result<std::string> {
    if (url.find('@') == std::string::npos && with_passwords_masked(url) == url) return url;
    return error(
        Code::E_USAGE,
        "a node's URL cannot contain a user name or password, because you sign in with your key; use "
        "the form http://HOST:PORT");
  };
  if (const std::string given = setting("url", "CIRCULA_URL"); !given.empty())
    return without_credentials(given);
  CIRCULA_TRY(auto opened, home());
  if (!opened.settings.url.empty()) return without_credentials(opened.settings.url);
  if (!opened.settings.oid.empty()) {
    return error(Code::E_USAGE,
                 UserMessage("this home has no node; a founder runs `{}`, and other members run `{}`",
                             next_command({"node", "join", "genesis.json"}),
                             next_command({"context", "set", "--node", "URL", "--chain", "CHAIN-ID",
                                           "--trust", "policy.txt"})));
  }
  return unless_home_is_missing(
      setting("home", "CIRCULA_HOME"),
      error(Code::E_USAGE,
            UserMessage("no node to connect to, because no context is selected in {}; change to the "
                        "directory where you ran `circula up`, or use --home DIR or --url URL",
                        base_directory())));
}

Result<std::string> Shell::operator_url() {
  if (std::string given = setting("url", "CIRCULA_OPERATOR_URL"); !given.empty()) return given;
  CIRCULA_TRY(auto opened, home());
  if (!opened.settings.operator_url.empty()) return opened.settings.operator_url;
  return error(Code::E_USAGE,
               "this command needs a node's operator listener; use --url, or the context of the exchange "
               "that runs the node");
}

Result<std::string> Shell::policy_path() {
  if (std::string given = setting("policy", "CIRCULA_POLICY"); !given.empty()) return given;
  CIRCULA_TRY(auto opened, home());
  if (!opened.settings.policy.empty()) return opened.resolve(opened.settings.policy);
  return error(Code::E_USAGE, "no trust policy is configured; use --policy FILE");
}

std::string Shell::next_command(std::vector<std::string> words) const {
  for (const std::string option : {"home", "ctx", "url", "policy"}) {
    if (globals_.has(option)) words.insert(words.end(), {"--" + option, globals_.text(option)});
  }
  return terminal_.command(words);
}

bool Shell::has_passphrase_source() const {
  return !setting("passphrase-file", "CIRCULA_PASSPHRASE_FILE").empty();
}

Result<std::string> Shell::known_passphrase() {
  if (passphrase_ || file_bytes(setting("passphrase-file", "CIRCULA_PASSPHRASE_FILE"))) return passphrase();
  return error(Code::E_KEY_FILE, "the key is encrypted; restart the service with --passphrase-file");
}

Result<std::string> Shell::new_passphrase() {
  if (passphrase_ || has_passphrase_source()) return passphrase();
  auto first = passphrase();
  if (!first) return first;
  auto second = terminal_.ask_secret(tr("Repeat the passphrase"));
  if (!second) return second;
  if (*first == *second) return first;
  passphrase_.reset();
  return error(Code::E_KEY_FILE, "the passphrases do not match, so no key was created");
}

Result<std::string> Shell::passphrase() {
  if (passphrase_) return *passphrase_;
  const std::string file = setting("passphrase-file", "CIRCULA_PASSPHRASE_FILE");
  Result<std::string> text = std::string{};
  if (file.empty()) {
    text = terminal_.ask_secret(tr("Key passphrase"));
  } else if (file == "-") {
    text = terminal_.read_stdin(kPassphraseBytesMax);
  } else {
    auto content = crypto::read_private_file(file, kPassphraseBytesMax);
    if (content) {
      text = std::move(*content);
    } else {
      text = error(Code::E_KEY_FILE, content.error().detail);
    }
  }
  if (!text) return text.error();
  while (!text->empty() && (text->back() == '\n' || text->back() == '\r')) text->pop_back();
  if (text->empty()) return error(Code::E_KEY_FILE, "the passphrase is empty");
  passphrase_ = *text;
  return *text;
}

std::string Shell::majority_handovers_text(std::span<const std::uint64_t> heights) const {
  std::string text;
  for (const std::uint64_t height : heights)
    text += tr(
        "{} The voter change at block {} was signed by a majority only, because no quorum was available.\n",
        terminal_.attention(), height);
  return text;
}

void Shell::report_new_voters(const std::string& policy_file, bool is_saved,
                              std::span<const std::uint64_t> majority_handovers) {
  if (json_) return;
  note(majority_handovers_text(majority_handovers) +
       (is_saved ? tr("The voters have changed; renewed {} from their proof", policy_file)
                 : tr("The voters have changed. To verify new proofs offline, update {} with `{}`",
                      policy_file, next_command({"policy", "renew"}))));
}

}  // namespace circula::cli
