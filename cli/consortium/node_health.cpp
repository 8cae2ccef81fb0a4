#include "cli/consortium/node_health.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/shell.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "node/messages/message_json.h"

namespace circula::cli {

std::string status_row(const std::string& label, const std::string& text) {
  constexpr std::size_t kLabelColumns = 12;
  return align_left(label, kLabelColumns) + text + "\n";
}

std::string findings_text(Terminal& terminal, api::Status status) {
  const std::size_t width = terminal.width();
  std::string text;
  for (const auto& finding : status.findings()) {
    text += terminal.attention() + " " +
            sentence_rows(translated(node::detail_at(finding, "text")), {2, 2, width}) + "\n    " +
            sentence_rows(translated(node::detail_at(finding, "remedy", "remedy_message")), {4, 4, width}) +
            "\n";
    // Not folded: it is to be copied.
    if (finding.has_command()) text += "      " + shown_sentence(finding.command()) + "\n";
  }
  return text;
}

std::string summary_text(Terminal& terminal, api::Status status) {
  const auto summary = status.summary();
  const auto state = summary.state();
  const char* language = output_language() == Language::kChinese ? "zh" : "en";
  return (state == "running"                         ? terminal.good()
          : state == "at_risk" || state == "unknown" ? terminal.attention()
                                                     : terminal.bad()) +
         " " + sentence_rows(text_at(summary, language), {2, 2, terminal.width()}) + "\n";
}

std::string survives_text(api::Status status) {
  if (!status.has_survives()) return {};
  return status_row(tr("failures"), shown_sentence(translated_report(status.survives().text())));
}

bool does_not_count(api::Status status, std::uint64_t node) {
  return std::ranges::any_of(status.findings(), [node](api::Finding item) {
    const auto finding = item;
    return finding.finding() == "does_not_count" && finding.node_id() == node;
  });
}

}  // namespace circula::cli
