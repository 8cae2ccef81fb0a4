#include "cli/summaries/consequences.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "node/messages/message_json.h"

namespace circula::cli {

std::string consequence_rows(api::DryRunRecordsItem dry_run, const SummarySource& source, std::size_t width) {
  std::string rows;
  for (const auto& hazard : dry_run.hazards()) {
    if (hazard.has_unless_served()) continue;
    const std::string text =
        tr("Hazard {}: {}.", code_text(hazard.name()), shown_sentence(translated(node::detail_at(hazard))));
    rows += "    " + advice_rows(text, {4, 6, width}) + "\n";
  }
  for (const auto& one : dry_run.consequences()) {
    const std::string kind = "kind." + one.kind(), code = "consequence." + one.code();
    if (!has_summary_phrase(kind) || !has_summary_phrase(code)) continue;
    const std::string text = summary_phrase(
        "labelled",
        {{"label", summary_phrase(kind)}, {"text", summary_phrase(code, object_at(one, "values"), source)}});
    rows += "    " + sentence_rows(text, {4, 6, width}) + "\n";
  }
  return rows.empty() ? rows : tr("  Predicted by the node, unverified:\n") + rows;
}

bool has_unusual_value(const boost::json::array& dry_runs) {
  return std::ranges::any_of(dry_runs, [](api::DryRunRecordsItem run) {
    return std::ranges::any_of(run.consequences(),
                               [](api::Consequence one) { return one.kind() == "unusual"; });
  });
}

}  // namespace circula::cli
