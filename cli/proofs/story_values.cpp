// sdk/js/src/documents/story_values.ts must produce the same values.
#include <array>
#include <boost/json.hpp>
#include <utility>

#include "cli/proofs/story_content.h"
#include "cli/proofs/story_rows.h"
#include "client/text/document_text.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

json::object party_values(const StoryPart& party) {
  json::object values;
  values["id"] = party.text;
  if (!party.name.empty()) values["name"] = party.name;
  if (!party.now.empty()) values["now"] = party.now;
  return values;
}

json::object story_part_values(const StoryPart& part) {
  constexpr std::array kNames{"text", "quoted", "code"};
  json::object values(3);
  if (part.form == StoryPart::Form::kParty) {
    values["party"] = party_values(part);
  } else {
    values[kNames.at(std::to_underlying(part.form))] = part.text;
  }
  if (!part.share.empty()) values["share"] = part.share;
  return values;
}

json::array story_rows_values(const std::vector<StoryRow>& rows) {
  json::array list;
  list.reserve(rows.size());
  for (const StoryRow& row : rows) {
    json::array parts;
    for (const StoryPart& part : row.parts)
      parts.emplace_back(story_part_values(part)).get_object()["more"] = &part != &row.parts.back();
    list.push_back(json::object{{"fact", row.fact}, {"label", row.label}, {"parts", std::move(parts)}});
  }
  return list;
}

}  // namespace

json::object story_values(const TitleStory& story, Language language) {
  const StoryRows rows(story, language);
  json::object values{{"object", party_values(rows.party(story.id))},
                      {"state", word(language, "story_states", story.state)},
                      {"open", story.cutoff.unreached},
                      {"has_data", story.has_data},
                      {"salted", story.is_salted},
                      {"over", story.certificate && story.state != "in_force"},
                      {"unproven", word(language, "story_notes", "unproven")}};
  if (story.right != 0) values["only"] = word(language, "rights", std::string(1, story.right));
  values["particulars"] = story_rows_values(rows.particulars());
  json::array rights, charges, history, others;
  for (const StoryRight& right : story.rights) {
    json::array holders;
    for (const auto& [oid, ppm] : right.holders())
      holders.push_back(story_part_values(rows.holder(oid, ppm)));
    rights.push_back(json::object{{"right", word(language, "rights", std::string(1, right.letter))},
                                  {"holders", holders}});
  }
  for (const StoryEvent& event : story.events) {
    history.push_back(json::object{{"day", day_text(event.time_ms)},
                                   {"minute", minute_text(event.time_ms)},
                                   {"entry", std::to_string(event.entry)},
                                   {"event", word(language, "story_events", event.kind)},
                                   {"rows", story_rows_values(rows.of(event.facts, event.entry))}});
    if (!event.id.empty()) history.back().get_object()["reference"] = event.id;
    if (event.is_open) charges.push_back(history.back());
  }
  for (const auto& [id, applicant] : story.others)
    others.push_back(json::object{{"other", party_values(rows.party(id))},
                                  {"applicant", party_values(rows.party(applicant))}});
  values["rights"] = std::move(rights);
  values["charges"] = std::move(charges);
  values["history"] = std::move(history);
  values["others"] = std::move(others);
  return values;
}

}  // namespace circula::cli
