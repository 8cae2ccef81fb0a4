#include "cli/read/history.h"

#include <boost/json.hpp>

#include "cli/display/fields_text.h"
#include "cli/documents/asked_document.h"
#include "cli/proofs/story_content.h"
#include "cli/read/asked_events.h"
#include "cli/read/history_answer.h"
#include "cli/shell/end_option.h"
#include "cli/shell/time_option.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/message_view.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

// Displays events with the names and id prefixes that the same source proves.
class EventsText {
 public:
  EventsText(HistorySource& source, const Aliases& aliases) : source_(source), aliases_(aliases) {}

  Result<std::string> of(boost::json::array& rows, const std::string& currency, std::size_t width) {
    const ledger::ObjectKindOf kind_of = [this](const ledger::ObjectId& id) {
      return checked(source_.title_id(crypto::to_hex(id.view()))).starts_with("as-")
                 ? ledger::ObjectKind::kAsset
                 : ledger::ObjectKind::kProduct;
    };
    const NameOf name_of = [this](const std::string& id) {
      const bool has_name = id.starts_with("as-") || id.starts_with("pd-") || ledger::check_oid(id);
      return described(id, has_name ? checked(latest_name(id)) : "", aliases_);
    };
    std::string text;
    for (boost::json::value& item : rows) {
      if (!item.is_object()) continue;
      boost::json::object& row = item.get_object();
      const api::HistoryRow event(row);
      std::string name = event.name().text;
      if (const auto effect = crypto::from_base64url(event.bytes())) {
        const boost::json::object view =
            ledger::effect_view(*effect, {.with_defaults = false, .kinds = {}, .kind_of = &kind_of});
        name = effect_term(view);
        row["fields"] = object_at(view, "fields");
      }
      text += tr("entry {}", event.index()) + "  " + event.time() + "  " + name + "\n" +
              fields_text(object_at(row, "fields"), width, 2, currency_named(row, currency), name_of);
      if (event.name() == "deposit corrected" && text_at(object_at(row, "fields"), "oid").empty())
        text += tr("  The deposit was reversed: the bank never received the funds.\n");
    }
    CIRCULA_TRY(status_);
    return text;
  }

 private:
  Result<std::string> latest_name(const std::string& id) {
    CIRCULA_TRY(const auto* history, source_.named(id));
    const auto names = history->names();
    return names.empty() ? std::string() : names.rbegin()->second;
  }

  std::string checked(Result<std::string> found) {
    if (found) return *std::move(found);
    if (found.error().code != Code::E_WITHHELD) status_ = found.error();
    return {};
  }

  HistorySource& source_;
  const Aliases& aliases_;
  Result<void> status_;
};

struct HistoryReader {
  Shell& shell;
  Names& names;
  const Aliases& aliases;
  const Arguments& arguments;
  std::string path;
  ledger::SubjectKey subject;

  [[nodiscard]] bool tells_story() const {
    return is_about_rights(path) && !arguments.has("from") && !arguments.has("to");
  }

  Result<HistoryAnswer> right(NodeHistories& source) const {
    CIRCULA_TRY(const auto story, story_from_node(source, subject));
    ProvenContent content = proven_content(story, aliases, shell.json());
    content.json["subject"] = path;
    content.json["as_of"] = arguments.text("as-of");
    return HistoryAnswer{"title", std::move(content.json), std::move(content.text)};
  }

  Result<HistoryAnswer> events(NodeHistories& source) const {
    auto rows = asked_events(source, subject, arguments);
    if (!rows) return explain_absence(rows.error(), path);
    HistoryAnswer answer{"history", {}, {}};
    if (tells_story()) {
      CIRCULA_TRY(const auto story, story_from_node(source, subject));
      ProvenContent content = proven_content(story, aliases, shell.json());
      answer = {"history", std::move(content.json), content.text + "\n"};
      CIRCULA_TRY(add_reported_restriction(names, path, answer));
    }
    CIRCULA_TRY(const auto* whole, source.history(subject));
    // Corrections of a deposit do not repeat its currency.
    const std::string currency =
        path.starts_with("deposit/") ? currency_named(whole->first()) : currency_in(path);
    CIRCULA_TRY(const auto text, EventsText(source, aliases).of(*rows, currency, shell.terminal().width()));
    answer.text += path + as_of_text(source.cutoff()) + "\n" + text;
    answer.json["subject"] = path;
    answer.json["count"] = rows->size();
    answer.json["rows"] = std::move(*rows);
    return answer;
  }
};

// Sets "to" to the first point after --through.
Result<Arguments> with_end_point(Arguments arguments) {
  constexpr std::string_view kHeight = "height:";
  if (!arguments.has("through")) return arguments;
  CIRCULA_TRY(const auto last, point_option(arguments, "through"));
  const auto height = crypto::u64_from_decimal(last.starts_with(kHeight) ? last.substr(kHeight.size()) : "");
  if (!height) return with_exclusive_end(std::move(arguments), "to");
  arguments.set("to", {fmt::format("{}{}", kHeight, *height + 1)});
  return arguments;
}

}  // namespace

Result<int> history(Shell& shell, const Arguments& typed) {
  CIRCULA_TRY(const auto arguments, with_end_point(typed));
  if (arguments.has("as-of") && (arguments.has("from") || arguments.has("to")))
    return error(Code::E_USAGE, "--as-of cannot be combined with --from or --through");
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto aliases, read_aliases(home));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(const auto path, subject_path(names, arguments.id("ID"), arguments.text("right")));
  if (wants_document(shell, arguments)) return history_document(shell, client, names, path, arguments);
  CIRCULA_TRY(const auto subject, subject_key(names, path));
  const HistoryReader reader{shell, names, aliases, arguments, path, subject};
  return answer_from_histories(shell, client, arguments, [&reader](NodeHistories& source) {
    return reader.tells_story() && reader.path.starts_with("right/") ? reader.right(source)
                                                                     : reader.events(source);
  });
}

}  // namespace circula::cli
