#include "cli/sale/party.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdlib>

#include "cli/records/record_kind.h"
#include "client/proofs/proven_answer.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

std::optional<std::string> process_variable(const std::string& name) {
  const char* value = std::getenv(name.c_str());
  return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

struct ContextShell {
  ContextShell(Terminal& terminal, Arguments its_globals)
      : globals(std::move(its_globals)), shell(terminal, &process_variable, globals) {}

  Arguments globals;
  Shell shell;
};

Result<std::unique_ptr<Party>> open_party(Shell& shell) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(policy_if_named(shell));
  CIRCULA_TRY(client.open_session());  // lists omit private subjects without one
  return std::make_unique<Party>(shell, std::move(home), std::move(client));
}

Result<const RecordKind*> kind_at(std::string_view path) {
  for (const KindGroup& group : record_kinds()) {
    const auto found = std::ranges::find(group.kinds, path, &RecordKind::path);
    if (found != group.kinds.end()) return &*found;
  }
  return error(Code::E_TYPE, path);
}

}  // namespace

Result<RecordInput> Party::record(std::string_view kind, const Arguments& arguments) {
  CIRCULA_TRY(const auto* found, kind_at(kind));
  return make_record(shell, names, *found, arguments);
}

Result<void> Party::check_options(std::string_view kind, const Arguments& arguments,
                                  std::initializer_list<std::string_view> options) {
  CIRCULA_TRY(const auto* found, kind_at(kind));
  for (const Field& field : found->fields) {
    if (std::ranges::count(options, argument_name(field)) == 0 || !arguments.has(argument_name(field)))
      continue;
    const auto* filled = find_field(*found, field.fills);
    CIRCULA_TRY(field_value(field, filled == nullptr ? nullptr : filled->enum_type(), arguments, names));
  }
  return {};
}

Result<std::vector<std::unique_ptr<Party>>> open_parties(Shell& shell, const Arguments& arguments) {
  std::vector<std::unique_ptr<Party>> parties;
  CIRCULA_TRY(auto own, open_party(shell));
  parties.push_back(std::move(own));
  CIRCULA_TRY(const auto url, shell.url());
  for (const std::string& name : arguments.list("with")) {
    if (name.empty() || name.starts_with('@'))
      return error(
          Code::E_USAGE,
          UserMessage("--with requires the names of contexts, not {}; `circula context list` prints them",
                      quoted_text(name)));
    const auto context = std::make_shared<ContextShell>(shell.terminal(), arguments);
    context->globals.set("home", {shell.base_directory()});
    context->globals.set("ctx", {name});
    context->globals.set("url", {url});
    CIRCULA_TRY(const auto home, context->shell.home());
    if (home.settings.chain_id != parties.front()->home.settings.chain_id)
      return error(
          Code::E_CHAIN,
          UserMessage("the context {} belongs to another chain; remove it from --with", quoted_text(name)));
    CIRCULA_TRY(auto party, open_party(context->shell));
    party->context = context;
    parties.push_back(std::move(party));
  }
  return parties;
}

Arguments record_arguments(std::initializer_list<std::pair<std::string_view, std::string>> values) {
  Arguments arguments;
  for (const auto& [name, value] : values) {
    if (!value.empty()) arguments.set(std::string(name), {value});
  }
  return arguments;
}

}  // namespace circula::cli
