#include "cli/consortium/node_health.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/shell.h"
#include "client/nodes/node_client.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "node/messages/message_json.h"

namespace circula::cli {

std::string status_row(const std::string& label, const std::string& text) {
  constexpr std::size_t kLabelColumns = 12;
  return align_left(label, kLabelColumns) + text + "\n";
}

std::string findings_text(Terminal& terminal, const boost::json::object& status) {
  const std::size_t width = terminal.width();
  std::string text;
  for (const boost::json::value& item : array_at(status, "findings")) {
    const boost::json::object& finding = object_in(item);
    text += terminal.attention() + " " +
            sentence_rows(translated(node::detail_at(finding, "text")), {2, 2, width}) + "\n    " +
            sentence_rows(translated(node::detail_at(finding, "remedy", "remedy_message")), {4, 4, width}) +
            "\n";
    // Not folded: it is to be copied.
    if (finding.contains("command")) text += "      " + shown_sentence(text_at(finding, "command")) + "\n";
  }
  return text;
}

std::string summary_text(Terminal& terminal, const boost::json::object& status) {
  if (!status.contains("summary")) return {};
  const boost::json::object& summary = object_at(status, "summary");
  const std::string state = text_at(summary, "state");
  const char* language = output_language() == Language::kChinese ? "zh" : "en";
  return (state == "running"                         ? terminal.good()
          : state == "at_risk" || state == "unknown" ? terminal.attention()
                                                     : terminal.bad()) +
         " " + sentence_rows(text_at(summary, language), {2, 2, terminal.width()}) + "\n";
}

std::string survives_text(const boost::json::object& status) {
  if (!status.contains("survives")) return {};
  return status_row(tr("failures"),
                    shown_sentence(translated_report(text_at(object_at(status, "survives"), "text"))));
}

bool does_not_count(const boost::json::object& status, std::uint64_t node) {
  return std::ranges::any_of(array_at(status, "findings"), [node](const boost::json::value& item) {
    const boost::json::object& finding = object_in(item);
    return text_at(finding, "finding") == "does_not_count" && number_at(finding, "node_id") == node;
  });
}

}  // namespace circula::cli
