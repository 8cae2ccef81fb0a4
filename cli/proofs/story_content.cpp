#include "cli/proofs/story_content.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/proofs/proven_pledges.h"
#include "cli/proofs/story_rows.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/json_fields.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

std::string renamed_text(const std::string& id, const std::string& name, const std::string& now) {
  return tr("{} (now {})", described(id, name, {}), quoted_text(now));
}

std::string holders_words(const ledger::HolderShares& holders, const NameOf& name_of) {
  std::vector<std::string> items;
  for (const auto& [oid, ppm] : holders)
    items.push_back(holders.size() == 1 ? name_of(oid) : name_of(oid) + " " + share_text(ppm));
  return enumerated(items);
}

// "This title is held by @a 70%, @b 30% until 2031-06-30."
std::string headline(const TitleStory& story, const NameOf& name_of) {
  if (!story.certificate) return tr("This title has no holder: no certificate has been issued.");
  if (story.rights.empty()) return tr("This title includes no rights.");
  const StoryRight& first = story.rights.front();
  const std::string holders = holders_words(first.holders(), name_of);
  const std::string until = date_text(last_valid_text(story.certificate->state.valid_to_s()));
  if (story.state == "lapsed")
    return tr("This title LAPSED after {}. It was last held by {}.", until, holders);
  if (story.state != "in_force")
    return tr("This title is no longer in force. It was last held by {}.", holders);
  const bool differ = std::ranges::any_of(
      story.rights, [&](const StoryRight& one) { return one.holders() != first.holders(); });
  if (!differ && story.right == 0) return tr("This title is held by {} until {}.", holders, until);
  return tr("{}: held by {} until {}.", right_heading(first.letter), holders, until) +
         (differ ? tr("\nThe holders or shares differ between its rights; see below.") : "");
}

std::string freezes_text(const TitleStory& story, const NameOf& name_of) {
  std::string text;
  for (const StoryEvent& event : story.events) {
    if (!event.is_open || (event.kind != "frozen" && event.kind != "recalled")) continue;
    const std::string regulator = name_of(text_at(event.facts, "by")),
                      source = text_at(event.facts, "source");
    text += source.empty() ? tr("This title is FROZEN by regulatory order {} of {}.\n", event.id, regulator)
                           : tr("This title is FROZEN through its source {} by regulatory order {} of {}.\n",
                                name_of(source), event.id, regulator);
    if (event.kind == "recalled") text += tr("The order is a recall: licensees must erase the data.\n");
  }
  return text;
}

std::string others_text(const TitleStory& story, const NameOf& name_of) {
  if (!story.has_data) return {};
  std::string text = story.others.empty() ? tr("No other title currently covers the same data.\n")
                     : story.others.size() == 1
                         ? tr("1 other title currently covers the same data:\n")
                         : tr("{} other titles currently cover the same data:\n", story.others.size());
  for (const auto& [id, applicant] : story.others)
    text += tr("  {}, applicant {}\n", name_of(id), name_of(applicant));
  if (story.is_salted)
    text += tr("The data's digest is salted and cannot be compared, so other titles may exist.\n");
  return text;
}

std::string story_part_text(const StoryPart& part, const NameOf& name_of) {
  switch (part.form) {
    case StoryPart::Form::kText:
      return part.text;
    case StoryPart::Form::kQuoted:
      return quoted_text(part.text);
    case StoryPart::Form::kCode:
      return code_text(part.text);
    case StoryPart::Form::kParty:
      break;
  }
  std::string party = part.now.empty() ? name_of(part.text) : renamed_text(part.text, part.name, part.now);
  return part.share.empty() ? party : party + " " + part.share;
}

// Digests and record ids would double the length. The JSON and the extract have them.
std::string rows_text(const std::vector<StoryRow>& rows, std::size_t margin, const NameOf& name_of) {
  std::string text;
  for (const StoryRow& row : rows) {
    if (row.fact.ends_with("record") || row.fact == "document") continue;
    std::vector<std::string> parts;
    for (const StoryPart& part : row.parts) parts.push_back(story_part_text(part, name_of));
    text.append(margin, ' ').append(with_label(row.label, enumerated(parts))).append("\n");
  }
  return text;
}

std::string events_text(const TitleStory& story, const StoryRows& rows, bool only_open,
                        const NameOf& name_of) {
  std::string text;
  for (const StoryEvent& event : story.events) {
    if (only_open && !event.is_open) continue;
    const std::string name = word(output_language(), "story_events", event.kind) +
                             (event.id.empty() ? "" : " " + code_text(event.id));
    text += "  " + minute_text(event.time_ms) + "  " + with_remark(name, tr("entry {}", event.entry)) + "\n" +
            rows_text(rows.of(event.facts, event.entry), 4, name_of);
  }
  return text.empty() ? "  " + term_text("none") + "\n" : text;
}

std::string story_text(const TitleStory& story, const NameOf& name_of, const std::string& pledges) {
  const StoryRows rows(story, output_language());
  std::string text = freezes_text(story, name_of) + headline(story, name_of) + "\n";
  if (story.certificate) text += story.certificate->text(name_of) + "\n";
  std::vector<StoryRow> notes = rows.particulars();
  // The others are in the sentences above.
  std::erase_if(notes,
                [](const StoryRow& row) { return row.parts.front().form != StoryPart::Form::kQuoted; });
  text += rows_text(notes, 0, name_of) + others_text(story, name_of) + pledges;
  for (const StoryRight& right : story.rights)
    text += right_heading(right.letter) + "\n" +
            (story.state == "in_force" ? tr("  Holders\n") : tr("  Last holders\n")) +
            holders_text(right.holders(), name_of);
  return text + tr("Freezes, objections, pledges, licences and requests in force\n") +
         events_text(story, rows, true, name_of) + tr("Title history\n") +
         events_text(story, rows, false, name_of);
}

json::array holders_json(const ledger::HolderShares& shares, const Aliases& aliases) {
  json::array list;
  for (const auto& [oid, ppm] : shares) {
    const auto alias = std::ranges::find(aliases, oid, &Aliases::value_type::second);
    list.push_back(json::object{
        {"oid", oid}, {"name", alias == aliases.end() ? oid : "@" + alias->first}, {"ppm", ppm}});
  }
  return list;
}

json::object right_json(const TitleStory& story, const StoryRight& right, const Aliases& aliases) {
  json::array lines;
  for (const ledger::TitleLine& line : right.lines) {
    const ledger::ProvenEntry& entry = story.entries.at(line.log_index);
    json::object change{{"seq", std::to_string(line.seq)},
                        {"entry", std::to_string(line.log_index)},
                        {"time", ledger::format_time_ms(entry.time_ms)},
                        {"record", entry.record_id ? crypto::to_hex(entry.record_id->view()) : ""},
                        {"step", ledger::to_string(line.step)},
                        {"ppm", line.ppm},
                        {"to", holders_json(line.to, aliases)},
                        {"after", holders_json(line.after, aliases)}};
    if (!line.from.empty()) change["from"] = line.from;
    if (!line.certificate.empty()) change["certificate"] = line.certificate;
    lines.push_back(std::move(change));
  }
  return {{"holders", holders_json(right.holders(), aliases)},
          {"lines", std::move(lines)},
          {"right", std::string(1, right.letter)}};
}

json::object story_json(const TitleStory& story, const Aliases& aliases) {
  json::object answer{
      {"title", story.id},
      {"as_of", story.cutoff.height ? "height:" + std::to_string(*story.cutoff.height)
                                    : ledger::format_time_ms(story.cutoff.before_ms.value_or(story.time_ms))},
      {"status", story.state},
      {"state", story.register_entry}};
  if (story.certificate) answer["certificate"] = story.certificate->json();
  json::array rights, others, history, unverified;
  for (const StoryRight& right : story.rights) rights.push_back(right_json(story, right, aliases));
  if (story.right != 0) {
    const json::object only =
        rights.empty() ? right_json(story, {story.right, {}}, aliases) : object_in(rights.front());
    answer.insert(only.begin(), only.end());
  }
  for (const auto& [id, applicant] : story.others) others.emplace_back(id);
  for (const StoryEvent& event : story.events) {
    json::object one{{"entry", std::to_string(event.entry)},
                     {"time", ledger::format_time_ms(event.time_ms)},
                     {"event", event.kind}};
    if (!event.id.empty()) one["id"] = event.id;
    if (event.is_open) one["in_force"] = true;
    one.insert(event.facts.begin(), event.facts.end());
    if (one.contains("undisclosed")) unverified.emplace_back("history." + std::to_string(history.size()));
    history.push_back(std::move(one));
  }
  answer["rights"] = std::move(rights);
  answer["other_titles"] = std::move(others);
  answer["history"] = std::move(history);
  answer["names"] = json::value_from(story.names);
  answer["unverified"] = std::move(unverified);
  return answer;
}

}  // namespace

std::string described(const std::string& id, const std::string& name, const Aliases& aliases) {
  const auto alias = std::ranges::find(aliases, id, &Aliases::value_type::second);
  if (alias != aliases.end()) return "@" + shown_sentence(alias->first);
  return name.empty() ? code_text(short_id(id)) : quoted_text(name) + " (" + code_text(short_id(id)) + ")";
}

std::string as_of_text(const Cutoff& cutoff) {
  if (cutoff.unreached) return tr("  as of this checkpoint (the ledger has not reached the requested date)");
  if (!cutoff.is_dated()) return {};
  return tr("  as of {}", date_text(cutoff.height ? "height:" + std::to_string(*cutoff.height)
                                                  : cutoff_text(*cutoff.before_ms)));
}

ProvenContent proven_content(const TitleStory& story, const Aliases& aliases, bool as_json) {
  const auto describe = [&](const std::string& id) {
    const auto name = story.names.find(id);
    if (const auto changes = story.name_changes.find(id);
        changes != story.name_changes.end() && changes->second.rbegin()->second != name->second)
      return renamed_text(id, name->second, changes->second.rbegin()->second);
    return described(id, name == story.names.end() ? "" : name->second, aliases);
  };
  std::map<std::string, std::string> descriptions;
  const NameOf name_of = [&](const std::string& id) {
    const auto [known, is_new] = descriptions.try_emplace(id);
    if (is_new) known->second = describe(id);
    return known->second;
  };
  const std::string about =
      story.right == 0 ? name_of(story.id) : as_sentence(right_text(story.right, name_of(story.id)));
  ProvenContent content;
  if (as_json) content.json = story_json(story, aliases);
  const std::string pledges = add_pledges(story.pledges, name_of, content.json);
  if (!as_json) content.text = about + as_of_text(story.cutoff) + "\n" + story_text(story, name_of, pledges);
  return content;
}

}  // namespace circula::cli
