// node withhold: edits the list of texts that a node does not serve (docs/operations/withholding.md).
#include <fmt/format.h>

#include <boost/json.hpp>
#include <filesystem>
#include <map>

#include "cli/records/text_fields.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/nodes/subject_path.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/text.h"
#include "node/chain/config.h"
#include "node/chain/node_files.h"
#include "node/chain/withheld_list.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

using Withholdings = std::vector<node::Withholding>;
using TextsByField = std::map<std::string, std::string>;

constexpr std::size_t kOrderReferenceBytesMax = 200;

// The items of a list are numbered from 1: content.keywords.2.
void add_free_texts(const boost::json::value& value, const std::string& path, std::string_view name,
                    TextsByField& found) {
  if (const boost::json::object* fields = value.if_object()) {
    for (const auto& field : *fields)
      add_free_texts(field.value(), path + (path.empty() ? "" : ".") + field.key_c_str(), field.key(), found);
  } else if (const boost::json::array* items = value.if_array()) {
    for (std::size_t at = 0; at < items->size(); ++at)
      add_free_texts((*items)[at], fmt::format("{}.{}", path, at + 1), name, found);
  } else if (value.is_string() && value != "" && is_free_text(name)) {
    found[path] = value.get_string();
  }
}

// Of a record's body, a subject's current value, or its effects in one entry.
Result<TextsByField> free_texts(NodeClient& client, const std::string& subject, const Arguments& arguments) {
  TextsByField found;
  if (is_record_id(subject)) {
    CIRCULA_TRY(const auto record, client.get("/v1/records/" + subject));
    add_free_texts(object_at(record, "body"), "", "", found);
  } else if (arguments.has("entry")) {
    CIRCULA_TRY(const auto entry, arguments.number("entry"));
    CIRCULA_TRY(
        const auto rows,
        client.get_all(fmt::format("/v1/history/{}?from={}&to={}", subject, entry, entry + 1), "rows"));
    for (const boost::json::value& row : rows)
      add_free_texts(object_at(object_in(row), "fields"), "", "", found);
  } else {
    CIRCULA_TRY(const auto value, client.get("/v1/subjects/" + subject));
    add_free_texts(object_at(value, "fields"), "", "", found);
  }
  return found;
}

Result<std::string> chosen_text(const TextsByField& texts, const std::string& subject,
                                const std::string& field) {
  if (const auto found = texts.find(field); found != texts.end()) return found->second;
  std::vector<std::string> fields;
  for (const auto& [path, text] : texts) fields.push_back(path);
  if (fields.empty())
    return error(Code::E_USAGE, UserMessage("{} has no free text here; a listing's is in listing_details/ID, "
                                            "and a text in `circula history` needs the number of its --entry",
                                            subject));
  return error(Code::E_USAGE, UserMessage("FIELD must be one of the free texts of {}: {}", subject,
                                          fmt::to_string(fmt::join(fields, ", "))));
}

// A node replaces every equal string, so a keyword such as "final" would also remove a status.
Result<void> check_withholdable(NodeClient& client, const std::string& text) {
  CIRCULA_TRY(const auto vocabulary, client.get_text("/v1/openapi.json"));
  if (text.size() < node::kWithheldBytesMin || text.size() > node::kWithheldBytesMax ||
      text.find_first_not_of("0123456789abcdef") == std::string::npos || ledger::check_oid(text) ||
      ledger::parse_object_name(text) || vocabulary.find('"' + text + '"') != std::string::npos)
    return error(Code::E_USAGE, UserMessage("{} cannot be withheld, because it can also be an id, a number "
                                            "or a code; have its author change it",
                                            quoted_text(text)));
  return {};
}

Result<void> add_withholding(NodeClient& client, const node::NodeConfig& config, const std::string& subject,
                             const Arguments& arguments, Withholdings& list) {
  const std::string field = arguments.text("FIELD"), reference = arguments.text("reference");
  CIRCULA_TRY(const auto texts, free_texts(client, subject, arguments));
  CIRCULA_TRY(const auto text, chosen_text(texts, subject, field));
  if (reference.empty()) return error(Code::E_USAGE, "name the order that requires this with --reference");
  CIRCULA_TRY(ledger::check_plain_text(reference, kOrderReferenceBytesMax, "reference"));
  if (text == node::kWithheldMark)
    return error(Code::E_STATE,
                 "the node that was asked withholds this text already; copy its withheld.json, or ask "
                 "another node with --url");
  CIRCULA_TRY(check_withholdable(client, text));
  const node::Withholding added{
      text.size(), crypto::sha256(text), subject, field, reference, ledger::format_time_ms(node::wall_ms())};
  CIRCULA_TRY(const auto genesis, node::load_genesis(config.genesis));
  if (node::WithheldTexts({&added, 1}).occur_in(crypto::as_text(genesis.bytes())))
    return error(
        Code::E_USAGE,
        UserMessage("{} cannot be withheld, because it is in the genesis, which every verifier needs",
                    quoted_text(text)));
  client.context().note(tr("Withholding {}", quoted_text(text)));
  if (!node::WithheldTexts(list).has(text)) list.push_back(added);
  return {};
}

Result<void> edit_withholdings(Shell& shell, const node::NodeConfig& config, const Arguments& arguments,
                               Withholdings& list) {
  if (!arguments.has("SUBJECT")) return error(Code::E_USAGE, "name a SUBJECT and its FIELD, or use --list");
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home);
  std::string subject = arguments.id("SUBJECT");
  if (!is_record_id(subject)) {
    CIRCULA_TRY(const auto path, subject_path(names, subject, ""));
    CIRCULA_TRY(const auto found, client.get("/v1/subjects/" + path));
    subject = text_at(found, "kind") + "/" + text_at(found, "id");  // in full, however it was abbreviated
  }
  if (!arguments.has("undo")) return add_withholding(client, config, subject, arguments, list);
  const std::string field = arguments.text("FIELD");
  if (std::erase_if(list, [&](const auto& one) { return one.subject == subject && one.field == field; }) > 0)
    return {};
  return error(Code::E_NOT_FOUND,
               UserMessage("{} is not in the list; give the subject and the field as --list shows them",
                           quoted_text(subject + " " + field)));
}

Result<int> run_withhold(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--list", "--undo", "--reference"}));
  CIRCULA_TRY(at_most_one(arguments, {"--list", "--undo", "--entry"}));
  CIRCULA_TRY(at_most_one(arguments, {"--list", "SUBJECT"}));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto config, node::read_config(arguments.text("config", home.path("node/node.toml"))));
  const std::string file = config.withheld_file.string();
  CIRCULA_TRY(auto list, node::read_withholdings(file));
  std::string text;
  if (arguments.has("list")) {
    for (const node::Withholding& one : list)
      text += fmt::format("{} {}\n  {}  {}\n", ledger::shown_text(one.subject), ledger::shown_text(one.field),
                          ledger::shown_text(one.time), quoted_text(one.reference));
  } else {
    CIRCULA_TRY(edit_withholdings(shell, config, arguments, list));
    CIRCULA_TRY(write_text(file, pretty(node::withholdings_json(list))));
    // The node's user must be able to read what root wrote.
    namespace fs = std::filesystem;
    std::error_code failed;
    fs::permissions(file, fs::perms::group_read | fs::perms::others_read, fs::perm_options::add, failed);
    if (failed) return error(Code::E_FILE, UserMessage("cannot write to {}: {}", file, failed.message()));
    text =
        tr("The node applies the change within a minute, or at once on `systemctl reload circula`.\nEvery "
           "other node needs the same change.\n");
  }
  shell.answer("withheld", {{"file", file}, {"texts", node::withholdings_json(list)["texts"]}},
               tr("Withheld texts in {}: {}\n", file, list.size()) + text);
  return 0;
}

constexpr Option kWithholdOptions[] = {
    {"SUBJECT", "", "Object, subject or record that contains the text"},
    {"FIELD", "", "Field with the text, such as description.title; omit it to see the choices"},
    {"--reference", "TEXT", "Number or name of the order that requires this"},
    {"--entry", "N", "Take the text from this entry of the subject's history"},
    {"--undo", "", "Serve the text again", Take::kFlag},
    {"--list", "", "List the withheld texts", Take::kFlag},
    {"--config", "FILE", "Node configuration in TOML (default: node/node.toml in the home)"},
};

const Command kWithholdCommands[] = {
    {"node withhold", "Stop serving an unlawful text, without changing the chain", kWithholdOptions,
     &run_withhold, "--list --config D/1/node.toml",
     "Adds the text's digest to withheld.json, beside the configuration. Regulators and auditors still "
     "receive the text. See docs/operations/withholding.md."},
};

}  // namespace

std::span<const Command> withhold_commands() { return kWithholdCommands; }

}  // namespace circula::cli
