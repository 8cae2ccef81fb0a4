#include "cli/read/find_command.h"

#include <fmt/ranges.h>

#include <boost/json.hpp>
#include <map>
#include <ranges>

#include "cli/shell/command.h"
#include "client/files/data_digest_file.h"
#include "client/nodes/names.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

constexpr std::uint64_t kShownDefault = 20;

using Restricted = std::map<std::string, std::string>;  // a word for each subject that cannot be sold

// A stored status such as "listed" does not change with a freeze.
Result<Restricted> restricted_among(NodeClient& client, const api::Found& answer) {
  constexpr std::size_t kSubjectsPerRequest = 25;
  std::vector<std::string> subjects;
  for (const auto& row : answer.found()) {
    if (row.kind() == "asset" || row.kind() == "product" || row.kind() == "listing")
      subjects.push_back(row.subject());
  }
  Restricted restricted;
  for (const auto some : subjects | std::views::chunk(kSubjectsPerRequest)) {
    CIRCULA_TRY(
        const auto response,
        api::as<api::Restrictions>(client.get(fmt::format("/v1/restrictions?of={}", fmt::join(some, ",")))));
    for (const auto& one : response.restrictions())
      restricted[one.subject()] = one.freeze().empty() ? tr("SALES BLOCKED") : tr("FROZEN");
  }
  return restricted;
}

// "Bus GPS"  as-7k2m4q
//     certified as FJ-2023-000042-C, of "River"
std::string found_rows(Names& names, api::FoundObject row, const Restricted& restricted) {
  const std::string kind = row.kind(), id = shown_sentence(row.id());
  if (kind == "record") return tr("record {}\n", id);
  const auto with_alias = [&](const std::string& oid) {
    const std::string name = quoted_text(row.name()), alias = names.display(oid);
    return alias == oid ? name : with_remark(name, alias);
  };
  if (kind == "org") {
    std::string former;
    for (const std::string& name : row.former_names()) former += tr("    formerly {}\n", quoted_text(name));
    return with_alias(id) + "  " + id + "\n" + former;
  }
  std::string text;
  if (const std::string title = row.title(); !title.empty()) text = quoted_text(title) + "  ";
  text +=
      (kind == "asset" || kind == "product" ? "" : term_text(kind, "subjects") + " ") + short_id(id) + "\n";
  const std::string status = row.status();
  std::string more =
      term_text(output_language() == Language::kChinese ? term_word_key("status", status) : status);
  if (const auto mark = restricted.find(row.subject()); mark != restricted.end()) more += "  " + mark->second;
  if (const std::string number = row.certificate(); !number.empty())
    more += tr("  certificate {}", code_text(number));
  if (!row.name().empty()) more += "  " + with_alias(row.oid());
  return status.empty() ? text : text + "    " + more + "\n";
}

// What is looked for: the words, or the digest of a file.
Result<std::string> question_of(const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"WORDS", "--file"}));
  if (arguments.has("file")) {
    const auto digest = plain_digest(arguments.text("file"));
    return digest ? Result<std::string>(crypto::to_hex(digest->view())) : digest.error();
  }
  std::string words;
  for (const std::string& word : arguments.list("WORDS")) words += (words.empty() ? "" : " ") + word;
  if (words.empty())
    return error(Code::E_USAGE, "nothing to search for; specify words, a number or --file FILE");
  return words;
}

}  // namespace

Result<int> find(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto limit, arguments.number("limit", kShownDefault));
  CIRCULA_TRY(const auto question, question_of(arguments));
  const std::string kinds = arguments.has("kind") ? "&kind=" + percent_encoded(arguments.text("kind")) : "";
  CIRCULA_TRY(auto answer, api::as<api::Found>(client.get("/v1/search?q=" + percent_encoded(question) +
                                                          kinds + "&limit=" + std::to_string(limit))));
  CIRCULA_TRY(const auto home, shell.home());
  Names names(client, home);
  CIRCULA_TRY(const auto restricted, shell.json() ? Restricted() : restricted_among(client, answer));
  std::string text;
  for (const auto& row : answer.found()) text += found_rows(names, row, restricted);
  if (text.empty()) {
    text = arguments.has("file")
               ? tr("No title matches this file. Titles with salted digests cannot be found this way.\n")
               : tr("No public name matches all the words. Try fewer or shorter words.\n");
  }
  if (answer.has_next())
    text += tr("More results are available: add a word, or use `--limit {}`.\n", 10 * limit);
  shell.answer("found", answer, text);
  return 0;
}

}  // namespace circula::cli
