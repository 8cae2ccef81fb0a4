#include "cli/read/history.h"

#include <algorithm>
#include <boost/json.hpp>
#include <optional>

#include "cli/display/fields_text.h"
#include "cli/display/reported_status.h"
#include "cli/documents/asked_document.h"
#include "cli/read/asked_events.h"
#include "cli/read/held_rights.h"
#include "cli/read/title_restriction.h"
#include "cli/shell/end_option.h"
#include "client/nodes/names.h"
#include "client/nodes/subject_path.h"
#include "client/proofs/proven_answer.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/message_view.h"

namespace circula::cli {
namespace {

// Whom a command asks, and by what it judges the answers.
struct HistoryReader {
  Shell& shell;
  NodeClient& client;
  Names& names;
  const Arguments& arguments;
  const std::optional<crypto::Policy>& policy;

  [[nodiscard]] Result<AskedEvents> events(const std::string& path) const {
    return asked_events(client, names, path, arguments, policy);
  }
  // Proven when the events beside it are.
  [[nodiscard]] Result<std::optional<Certificate>> certificate(const std::string& path,
                                                               const AskedEvents& events) const {
    return certificate_of(client, names, path, arguments, events.checked ? policy : std::nullopt);
  }
};

std::string standing_text(const std::optional<Certificate>& certificate, Names& names) {
  return certificate ? certificate->text(names_for_people(names)) + "\n"
                     : tr("No certificate has been issued.\n");
}

Result<void> answer_right(const HistoryReader& reader, const std::string& path, const AskedEvents& events) {
  CIRCULA_TRY(auto certificate, reader.certificate(path, events));
  CIRCULA_TRY(auto history, events.history());
  CIRCULA_TRY(auto right, held_right(reader.names, events.rows, history, certificate));
  CIRCULA_TRY(auto as_of, as_of_text(reader.names, reader.arguments));
  boost::json::object answer{
      {"subject", path}, {"as_of", reader.arguments.text("as-of")}, {"proven_by", events.proven_by}};
  if (certificate) answer["certificate"] = certificate->json();
  answer.insert(right.json.begin(), right.json.end());
  const std::string object = path.substr(path.find('/') + 1, path.rfind('/') - path.find('/') - 1);
  reader.shell.answer("title", answer,
                      as_sentence(right_text(path.back(), names_for_people(reader.names)(object))) + as_of +
                          "\n" + standing_text(certificate, reader.names) + right.text + events.proof);
  return {};
}

// All three rights to an asset or a product, behind what happened to it.
Result<void> add_rights(const HistoryReader& reader, const std::string& path, const AskedEvents& of_object,
                        boost::json::object& answer, std::string& text) {
  const std::string id = path.substr(path.find('/') + 1);
  CIRCULA_TRY(auto certificate, reader.certificate(path, of_object));
  text += standing_text(certificate, reader.names);
  if (!certificate) return {};
  answer["certificate"] = certificate->json();
  boost::json::array rights;
  for (const char letter : {'H', 'U', 'O'}) {
    CIRCULA_TRY(auto events, reader.events("right/" + id + "/" + letter));
    CIRCULA_TRY(auto history, events.history());
    CIRCULA_TRY(auto right, held_right(reader.names, events.rows, history, certificate));
    right.json["right"] = std::string(1, letter);
    rights.push_back(std::move(right.json));
    text += right_heading(letter) + "\n" + right.text;
  }
  answer["rights"] = std::move(rights);
  return {};
}

Result<void> answer_events(const HistoryReader& reader, const std::string& path, AskedEvents events) {
  const ledger::ObjectKindOf kind_of = kind_of_sold(reader.client);
  CIRCULA_TRY(auto as_of, as_of_text(reader.names, reader.arguments));
  std::string text = path + as_of + "\n";
  std::string currency = currency_in(path);
  // Corrections of a deposit do not repeat it.
  if (path.starts_with("deposit/")) {
    if (const auto deposit = reader.names.fields(path)) currency = currency_named(*deposit);
  }
  for (boost::json::value& item : events.rows) {
    if (!item.is_object()) continue;
    boost::json::object& row = item.get_object();
    std::string name = text_at(row, "name");
    // What an event says is read here, out of the bytes that are proven.
    if (const auto effect = crypto::from_base64url(text_at(row, "bytes"))) {
      const boost::json::object view =
          ledger::effect_view(*effect, {.with_defaults = false, .kinds = {}, .kind_of = &kind_of});
      name = effect_term(view);
      row["name"] = text_at(view, "name");
      row["fields"] = object_at(view, "fields");
    }
    text += tr("entry {}", text_at(row, "index")) + "  " + text_at(row, "time") + "  " + name + "\n" +
            fields_text(object_at(row, "fields"), reader.shell.terminal().width(), 2,
                        currency_named(row, currency), names_for_people(reader.names));
    if (text_at(row, "name") == "deposit corrected" && text_at(object_at(row, "fields"), "oid").empty())
      text += tr("  The deposit was reversed: the bank never received the funds.\n");
  }
  boost::json::object answer{
      {"subject", path}, {"count", events.rows.size()}, {"proven_by", events.proven_by}};
  if (is_about_rights(path) && !path.starts_with("right/") && !reader.arguments.has("from") &&
      !reader.arguments.has("to")) {
    CIRCULA_TRY(add_rights(reader, path, events, answer, text));
    if (!reader.arguments.has("as-of"))
      text += reported_title(reader.names, path.substr(path.find('/') + 1), reader.shell.terminal().width());
    CIRCULA_TRY(const auto restriction, add_restriction(reader.client, reader.names, path, answer));
    text += restriction;
  }
  answer["rows"] = std::move(events.rows);
  reader.shell.answer("history", answer, text + events.proof);
  return {};
}

}  // namespace

Result<int> history(Shell& shell, const Arguments& typed) {
  CIRCULA_TRY(const auto arguments, with_exclusive_end(typed, "--to"));
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(auto path, subject_path(names, arguments.id("ID"), arguments.text("right")));
  if (wants_document(shell, arguments)) return history_document(shell, client, names, path, arguments);
  CIRCULA_TRY(auto policy, policy_if_named(shell));
  const HistoryReader reader{shell, client, names, arguments, policy};
  auto events = reader.events(path);
  if (!events) return explain_absence(events.error(), path);
  note_last_day(shell, typed, "--to");
  const Result<void> checked = events->checked;
  const bool is_title = path.starts_with("right/") && !arguments.has("from") && !arguments.has("to");
  const auto answered =
      is_title ? answer_right(reader, path, *events) : answer_events(reader, path, std::move(*events));
  if (!answered) return answered.error();
  if (!checked) return checked.error();
  return 0;
}

}  // namespace circula::cli
