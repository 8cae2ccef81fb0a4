#include "cli/read/title_seizures.h"

#include <boost/json.hpp>

#include "cli/display/subject_words.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"

namespace circula::cli {
namespace {

std::string seizure_outcome(const boost::json::object& fields, const StoryEvent& freeze) {
  if (const std::string code = text_at(fields, "stopped_with"); !code.empty())
    return tr("stopped with {}", code_text(code));
  if (!freeze.is_open) return tr("will not be carried out, because its freeze was lifted");
  return tr("announced, with a notice period through {}",
            date_text(last_valid_text(signed_at(fields, "notice_ends_s"))));
}

}  // namespace

void add_reported_seizures(Names& names, const TitleStory& story, HistoryAnswer& answer) {
  mark_unverified(answer, "unexecuted_seizures");
  boost::json::array seizures;
  bool was_frozen = false;
  for (const StoryEvent& freeze : story.events) {
    if ((freeze.kind != "frozen" && freeze.kind != "recalled") || freeze.facts.contains("source")) continue;
    was_frozen = true;
    const auto related =
        names.client().get_all("/v1/related?kind=seizure&to=reg_order/" + freeze.id, "subjects");
    // The proven answer does not depend on the node's views.
    if (!related) {
      answer.reported += tr("Pending seizures are unavailable ({}).\n", ledger::name(related.error().code));
      return;
    }
    for (const boost::json::value& seizure : *related) {
      const boost::json::object& fields = object_at(object_in(seizure), "fields");
      if (signed_at(fields, "seized_at_s") != 0) continue;
      const boost::json::object& seize = object_at(fields, "seize");
      answer.reported +=
          tr("Seizure {} of {} from {} by {}: {}.\n", code_text(text_at(object_in(seizure), "id")),
             share_text(number_at(seize, "ppm")), names.described(text_at(seize, "from")),
             names.described(text_at(fields, "regulator")), seizure_outcome(fields, freeze));
      seizures.push_back(seizure);
    }
  }
  if (was_frozen && seizures.empty())
    answer.reported += tr("No pending or stopped seizure is visible to you.\n");
  answer.json["unexecuted_seizures"] = std::move(seizures);
}

}  // namespace circula::cli
