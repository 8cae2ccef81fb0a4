#include "cli/summaries/shown_draft.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/fields_text.h"
#include "cli/shell/problem.h"
#include "cli/summaries/consequences.h"
#include "cli/summaries/decision_view.h"
#include "cli/summaries/proposing_record.h"
#include "cli/summaries/sent_today.h"
#include "cli/summaries/state_notes.h"
#include "client/drafts/hazards.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"
#include "ledger/values/organisation_code.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

// Nothing when this would be the first today.
std::string sent_before(Shell& shell, const std::vector<ledger::proto::Record>& records) {
  const auto home = shell.home();
  if (!home) return {};
  for (const ledger::proto::Record& record : records) {
    if (const auto sent = find_sent_today(*home, record))
      return tr("An identical record succeeded at {} (record {}…). This would be a second one.",
                date_text(ledger::format_time_ms(sent->created_at_ms)), sent->id.substr(0, 16));
  }
  return {};
}

// The ledger refuses a transfer or pledge if the title changed after its creation time, which the drafter chooses.
std::string postdated_notice(const std::vector<ledger::proto::Record>& records, std::uint64_t now_ms) {
  constexpr std::uint64_t kClockErrorMs = 10'000;
  for (const ledger::proto::Record& record : records) {
    if (record.created_at_ms() > now_ms + kClockErrorMs)
      return tr(
          "This draft is dated {}, which is in the future. Changes to the title or deal before that time "
          "will not invalidate your signature. Ask for a new draft.",
          date_text(ledger::format_time_ms(record.created_at_ms())));
  }
  return {};
}

struct DraftWords {
  std::string rows;  // without the end of the last one, which the terminal adds; empty for a routine draft
  boost::json::array dry_runs;
};

DraftWords draft_words(Shell& shell, const Telling& telling, const DraftFile& draft) {
  const auto records = draft.decode();
  const auto is_routine = [](const auto& record) { return words_of(record, {}).routine; };
  if (!records) return {};
  const std::string before = sent_before(shell, *records);
  if (before.empty() && std::ranges::all_of(*records, is_routine)) return {};
  boost::json::array dry_runs = telling.predicted(draft);
  std::string rows = rows_of(*records, dry_runs, telling, shell.terminal().width());
  if (!before.empty()) rows += "  " + advice_rows(before, {2, 4, shell.terminal().width()}) + "\n";
  rows.pop_back();
  return {std::move(rows), std::move(dry_runs)};
}

// The usual question is answered by habit, so an unusual value gets one of its own. --yes answers both.
Result<bool> confirm_review(Terminal& terminal, const std::string& shown, const boost::json::array& dry_runs,
                            std::string_view question) {
  if (!terminal.has_person() || terminal.style().yes || !has_unusual_value(dry_runs))
    return terminal.confirm(shown, question);
  return terminal.ask_person(shown, tr("This has an unusual value. Have you checked it?")) &&
         terminal.ask_person("", question);
}

}  // namespace

std::string rows_of(const std::vector<ledger::proto::Record>& records, const boost::json::array& dry_runs,
                    const Telling& telling, std::size_t width) {
  std::string rows;
  for (std::size_t at = 0; at < records.size(); ++at) {
    const Summary summary = words_of(records[at], telling);
    if (summary.says.empty()) continue;
    rows += sentence_rows(summary.says + summary_phrase("stop"), {0, 2, width}) + "\n";
    if (const std::string notes = state_notes(summary, telling); !notes.empty())
      rows += "  " + sentence_rows(tr("Reported by the node, unverified: {}.", notes), {2, 4, width}) + "\n";
    if (at < dry_runs.size()) rows += consequence_rows(object_in(dry_runs[at]), telling, width);
  }
  if (telling.reported && dry_runs.empty() && !rows.empty())
    rows += "  " + sentence_rows(tr("The node did not predict the consequences."), {2, 4, width}) + "\n";
  return rows;
}

Informant::Informant(Shell& shell, const DraftFile& draft) : shell_(shell), draft_(draft) {
  if (auto home = shell.home()) home_ = std::move(*home);
  if (auto client = NodeClient::make(shell); client && client->get("/v1/clock")) {
    client_.emplace(std::move(*client));
    names_.emplace(*client_, home_);
  }
  telling_ = names_ ? telling_of(*names_) : offline_telling(shell, home_);
  telling_.proofs->add(draft);
}

std::string Informant::rows_of(const std::vector<ledger::proto::Record>& records) {
  const std::size_t width = shell_.terminal().width();
  dry_runs_ = telling_.predicted(draft_);
  std::string rows = cli::rows_of(records, dry_runs_, telling_, width) +
                     decided_rows(records, home_, client_ ? &*client_ : nullptr, width);
  const std::uint64_t now_ms = std::max(node::wall_ms(), names_ ? names_->time_ms() : 0);
  for (const std::string& notice : {telling_.proofs->notice(), postdated_notice(records, now_ms)}) {
    if (!notice.empty()) rows += "  " + sentence_rows(notice, {2, 4, width}) + "\n";
  }
  return rows;
}

std::string Informant::signed_fields(const ledger::proto::Record& record) const {
  const std::string heading = tr("All fields that a signature covers:\n");
  const std::size_t width = shell_.terminal().width();
  const boost::json::object view = record_view(record);
  if (output_language() == Language::kEnglish) return heading + text_view(view, width, 2);
  boost::json::object fields{{"record_type", record.type()}, {"type_version", record.version()}};
  for (const auto& [name, value] : view) {
    if (name != "type" && name != "version" && name != "name") fields[name] = value;
  }
  const auto with_alias = [alias_of = names_of(home_)](const std::string& id) {
    return ledger::check_oid(id) ? alias_of(id) : id;
  };
  return heading + fields_text(fields, width, 2, currency_named(view), with_alias);
}

Result<void> Informant::check_hazards() const {
  for (const boost::json::value& run : dry_runs_) {
    if (const auto safe = cli::check_hazards(shell_, object_in(run)); !safe)
      return with_names(safe.error(), telling_);
  }
  return {};
}

Result<bool> Informant::confirm(const std::string& shown, std::string_view question) {
  return confirm_review(shell_.terminal(), shown, dry_runs_, question);
}

std::string Informant::signer(const DraftFile& draft, const PublicKey& key) const {
  const std::string hex = crypto::to_hex(key.view());
  const SubjectState state = telling_.state("key/" + hex);
  std::string owner = text_at(state.fields, "oid");
  if (const auto hint = draft.oid_hints.find(key); owner.empty() && hint != draft.oid_hints.end())
    owner = hint->second;
  if (!ledger::check_oid(owner)) return tr("key {}", hex);
  std::string text = tr("{}, with the key {}…", telling_.organisation(owner), hex.substr(0, 16));
  if (state.unverified) return tr("{} (owner unverified)", text);
  // The usage distinguishes the people of one organisation.
  const auto is_owners = [&](const PublicKey& one) {
    return text_at(telling_.state("key/" + crypto::to_hex(one.view())).fields, "oid") == owner;
  };
  const auto required = draft.required();
  if (!required || std::ranges::count_if(*required, is_owners) < 2 || !state.fields.contains("usage"))
    return text;
  return text + " (" + summary_phrase("term", state.fields.at("usage")) + ")";
}

UserMessage signer_text(const DraftFile& draft, const PublicKey& key, const Telling& telling) {
  const LanguageScope english(Language::kEnglish);
  constexpr std::size_t kShown = 16;
  const std::string hex = crypto::to_hex(key.view());
  const auto hint = draft.oid_hints.find(key);
  if (hint == draft.oid_hints.end() || !ledger::check_oid(hint->second)) return UserMessage("key {}", hex);
  return UserMessage("{}, with the key {}…", telling.organisation(hint->second), hex.substr(0, kShown));
}

void note_words(Shell& shell, const Telling& telling, const DraftFile& draft) {
  if (shell.json()) return;  // a program reads stderr, too
  if (const std::string words = draft_words(shell, telling, draft).rows; !words.empty())
    shell.terminal().note(words);
}

Result<bool> confirm_words(Shell& shell, const Telling& telling, const DraftFile& draft,
                           std::string_view question) {
  if (!shell.terminal().has_person() && shell.json()) return false;
  const DraftWords words = draft_words(shell, telling, draft);
  if (words.rows.empty()) return false;
  if (!shell.terminal().has_person()) {
    shell.terminal().note(words.rows);
    return true;
  }
  CIRCULA_TRY(const bool agreed, confirm_review(shell.terminal(), words.rows, words.dry_runs, question));
  if (!agreed) return declined("nothing was sent");
  return true;
}

std::string signature_row(const Terminal& terminal, bool has_signed, const std::string& signer) {
  constexpr std::size_t kLabelColumns = 9;
  return (has_signed ? terminal.good() : terminal.attention()) + " " +
         align_left(has_signed ? tr("signed") : tr("missing"), kLabelColumns) + signer + "\n";
}

}  // namespace circula::cli
