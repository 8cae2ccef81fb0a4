#include "cli/proofs/node_histories.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/time_option.h"
#include "client/nodes/subject_path.h"
#include "client/nodes/subjects.h"
#include "client/proofs/current_checkpoint.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/membership.h"

namespace circula::cli {

Result<ledger::BundleQuestion> history_question(const Arguments& arguments) {
  if (!arguments.has("as-of")) return ledger::BundleQuestion(ledger::AskHistory());
  CIRCULA_TRY(const auto bound, as_of_option(arguments));
  constexpr std::string_view kHeight = "height:";
  if (bound.text.starts_with(kHeight))
    return ledger::BundleQuestion(
        ledger::AskHistoryTo{crypto::u64_from_decimal(bound.text.substr(kHeight.size())).value()});
  const auto time = ledger::parse_time(bound.text);
  if (!time || *time <= 0)
    return error(Code::E_USAGE,
                 UserMessage("--as-of {} is too early; use a date from 1970 on", arguments.text("as-of")));
  return ledger::BundleQuestion(ledger::AskPeriod{0, ledger::ledger_ms(*time) + (bound.and_at ? 1 : 0)});
}

Result<SubjectHistory> NodeHistories::read(const ledger::SubjectKey& subject) {
  if (!policy_) return read_unverified(subject);
  CIRCULA_TRY(auto fetched, current_bundle(client_, subject, question_, *policy_));
  CIRCULA_TRY(fetched.verdict.result());
  proofs_.push_back(std::move(fetched.text));
  auto history = cut_at_block(*fetched.verdict.bundle, *fetched.verdict.facts);
  if (!heading_) heading_ = answer_from(std::move(fetched.verdict), {});
  return history;
}

std::string NodeHistories::rows_target(const ledger::SubjectKey& subject) const {
  std::string target = "/v1/history/" + subject + "?limit=1000";
  if (const auto* period = std::get_if<ledger::AskPeriod>(&question_))
    target += "&to=" + percent_encoded(ledger::format_time_ms(period->to_ms));
  if (const auto* up_to = std::get_if<ledger::AskHistoryTo>(&question_))
    target += "&at=height:" + std::to_string(up_to->height);
  return target;
}

Result<SubjectHistory> NodeHistories::read_unverified(const ledger::SubjectKey& subject) {
  if (!first_) {
    CIRCULA_TRY(const auto latest, client_.get("/v1/blocks/latest"));
    ledger::Bundle& reported = first_.emplace();
    reported.question = question_;
    reported.block.entry.height = number_at(latest, "height");
    reported.block.entry.time_ms = number_at(latest, "time_ms");
    CIRCULA_TRY(const auto voters, read_subject<ledger::proto::Configuration>(client_, "config/voters"));
    reported.block.entry.rules = static_cast<std::uint16_t>(ledger::rules_of(voters));
  }
  const auto rows = client_.get_all(rows_target(subject), "rows");
  if (!rows)
    return rows.error().code == Code::E_NOT_FOUND ? Result<SubjectHistory>(SubjectHistory()) : rows.error();
  SubjectHistory found{true};
  for (const boost::json::value& item : *rows) {
    const boost::json::object& row = object_in(item);
    // The bytes of an effect with a withheld text are replaced too.
    auto effect = crypto::from_base64url(text_at(row, "bytes"));
    found.events.push_back(
        {{number_at(row, "seq"), number_at(row, "index"), effect ? std::move(*effect) : crypto::Bytes()},
         number_at(row, "type"),
         object_at(row, "fields")});
  }
  return found;
}

Result<ledger::EntryProofs> NodeHistories::entries(const EntriesQuestion& question) {
  ledger::EntryProofs all;
  CIRCULA_TRY(
      each_proven_entries(client_, question, policy_, [&](ledger::EntryProofs proofs, std::string text) {
        all.entries.merge(proofs.entries);
        all.blocks.merge(proofs.blocks);
        proofs_.push_back(std::move(text));
        return Result<void>();
      }));
  return all;
}

Result<TitleStory> story_from_node(NodeHistories& source, const ledger::SubjectKey& subject) {
  CIRCULA_TRY(const auto home, source.client().context().home());
  const auto session = source.client().open_session();
  // Only a reader without a usable key continues as a visitor, who sees no prices.
  if (!session &&
      keys_for(home, std::vector<std::string>(std::begin(kRecordUsages), std::end(kRecordUsages))) &&
      session.error().code != Code::E_KEY_FILE && session.error().code != Code::E_KEY_UNKNOWN)
    return session.error();
  const std::string reader = session ? home.settings.oid : "";
  CIRCULA_TRY(auto story, title_story(source, subject));
  const auto is_reader = [&](const boost::json::value& holder) {
    return text_at(object_in(holder), "oid") == reader;
  };
  for (const StoryEvent& event : story.events) {
    if (event.kind != "transferred" || event.facts.contains("price_minor")) continue;
    if (text_at(event.facts, "from") == reader || std::ranges::any_of(array_at(event.facts, "to"), is_reader))
      return error(Code::E_PROOF,
                   UserMessage("the node hides the record of your transfer in entry {}; use another node",
                               event.entry));
  }
  return story;
}

}  // namespace circula::cli
