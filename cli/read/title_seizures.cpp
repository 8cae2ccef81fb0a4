#include "cli/read/title_seizures.h"

#include <boost/json.hpp>

#include "cli/display/subject_words.h"
#include "client/nodes/responses.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"

namespace circula::cli {
namespace {

std::string seizure_outcome(api::SeizureState fields, const StoryEvent& freeze) {
  if (const std::string code = fields.stopped_with(); !code.empty())
    return tr("stopped with {}", code_text(code));
  if (!freeze.is_open) return tr("will not be carried out, because its freeze was lifted");
  return tr("announced, with a notice period through {}", date_text(last_valid_text(fields.notice_ends_s())));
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
    for (const api::RelatedSubject seizure : *related) {
      const auto fields = seizure.fields<api::SeizureState>();
      if (fields.seized_at_s() != 0) continue;
      const auto seize = fields.seize();
      answer.reported += tr("Seizure {} of {} from {} by {}: {}.\n", code_text(seizure.id()),
                            share_text(seize.ppm()), names.described(seize.from()),
                            names.described(fields.regulator()), seizure_outcome(fields, freeze));
      seizures.push_back(seizure.json());
    }
  }
  if (was_frozen && seizures.empty())
    answer.reported += tr("No pending or stopped seizure is visible to you.\n");
  answer.json["unexecuted_seizures"] = std::move(seizures);
}

}  // namespace circula::cli
