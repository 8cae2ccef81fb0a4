#include "cli/display/reported_status.h"

#include <set>

#include "cli/display/subject_words.h"
#include "client/nodes/responses.h"
#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

std::string unverified_rows(const std::vector<std::string>& sentences, std::size_t width) {
  if (sentences.empty()) return {};
  std::string text = tr("Current status (reported by the node, unverified)\n");
  for (const std::string& sentence : sentences) text += "  " + sentence_rows(sentence, {2, 4, width}) + "\n";
  return text;
}

// The letter and holders of the first right that has any.
std::pair<char, std::string> reported_holders(Names& names, const std::string& id) {
  std::vector<std::string> holders;
  for (const char letter : {'H', 'U', 'O'}) {
    const auto right = api::as<api::RightState>(names.fields("right/" + id + "/" + letter));
    if (!right) continue;
    for (const auto& holder : right->holders()) {
      holders.push_back(names.described(holder.oid()) + " " + share_text(holder.ppm()));
    }
    if (!holders.empty()) return {letter, enumerated(holders)};
  }
  return {};
}

std::string reported_tenure(Names& names, const std::string& id, api::TitleState title) {
  const auto [letter, holders] = reported_holders(names, id);
  if (holders.empty()) return tr("This title has no holder yet.");
  if (title.lapsed()) return tr("This title has LAPSED. It was last held by {}.", holders);
  const auto subject =
      api::as<api::AssetState>(names.fields((id.starts_with("pd-") ? "product/" : "asset/") + id));
  if (!subject) return with_label(tr("Holders"), holders);
  if (subject->status() == "revoked")
    return tr("This title is no longer in force. It was last held by {}.", holders);
  return tr("{}: held by {} until {}.", right_heading(letter), holders,
            date_text(last_valid_text(subject->valid_to_s())));
}

// Silence would mean that nothing is frozen.
std::string unknown_freezes(const Error& failure) {
  return is_absence(failure) ? std::string() : tr("Freezes are unknown ({}).\n", ledger::name(failure.code));
}

struct OtherTitle {
  std::string id;
  std::string applicant;
};

// The titles in force today, except `id`, that cover data with one of these hexadecimal digests.
Result<std::vector<OtherTitle>> other_titles(Names& names, const std::string& id,
                                             const std::vector<std::string>& digests) {
  std::set<std::string> listed;
  for (const std::string& digest : digests) {
    if (digest.empty()) continue;
    const auto data = api::as<api::DataState>(names.fields("data/" + digest));
    if (!data && data.error().code != Code::E_NOT_FOUND) return data.error();
    if (!data) continue;  // nothing has been published yet
    for (const std::string& asset : data->assets()) {
      listed.emplace(asset);
    }
  }
  CIRCULA_TRY(const std::string whole_id, names.object(id));
  listed.erase(whole_id);
  const auto now_s = static_cast<std::int64_t>(names.time_ms() / 1000);
  std::vector<OtherTitle> others;
  for (const std::string& other : listed) {
    CIRCULA_TRY(const auto state, names.fields("asset/" + other));
    if (text_at(state, "status") == "certified" && now_s < signed_at(state, "valid_to_s"))
      others.push_back({other, text_at(state, "applicant")});
  }
  return others;
}

}  // namespace

std::string reported_title(Names& names, const std::string& id, std::size_t width) {
  const auto title = api::as<api::TitleState>(names.fields("title/" + id));
  if (!title) return unknown_freezes(title.error());
  if (title->empty()) return {};
  std::vector<std::string> sentences{reported_tenure(names, id, *title)};
  if (const auto others = other_titles(names, id, {title->data(), title->grouped()})) {
    for (const OtherTitle& other : *others)
      sentences.push_back(tr("Another title covers the same data: {}.", names.titled(other.id)));
  }
  for (const std::string& order : title->reg_orders()) {
    sentences.push_back(tr("This title is FROZEN by regulatory order {}.", code_text(order)));
  }
  return unverified_rows(sentences, width);
}

std::string reported_freezes(Names& names, const std::string& oid, std::size_t width) {
  const auto frozen = api::as<api::FrozenState>(names.fields("frozen/" + oid));
  if (!frozen) return unknown_freezes(frozen.error());
  std::vector<std::string> sentences;
  for (const auto& accounts : frozen->accounts()) {
    const std::string exchange = accounts.exchange(), currency = accounts.currency();
    sentences.push_back(tr("The funds of {} ({}, {}) are FROZEN by regulatory order {} of {}.",
                           names.described(oid),
                           exchange.empty() ? tr("all exchanges") : names.described(exchange),
                           currency.empty() ? tr("all currencies") : code_text(currency),
                           code_text(accounts.reg_order()), names.described(accounts.regulator())));
  }
  return unverified_rows(sentences, width);
}

std::string reported_share(api::ShareSubject share, std::size_t width) {
  if (share.standing() != "expired") return {};
  const std::string last_day = date_text(last_valid_text(share.fields().terms().to_s()));
  return unverified_rows({tr("This grant has EXPIRED. Its last valid day was {}.", last_day)}, width);
}

std::string add_timeline(NodeClient& client, boost::json::object& subject, std::string_view currency) {
  const auto timeline =
      api::as<api::Timeline>(client.get("/v1/timelines/" + api::Subject(subject).subject()));
  const auto unknown = [](const Error& cause) {
    return tr("The timeline is unknown ({}).\n", ledger::name(cause.code));
  };
  if (!timeline) return unknown(timeline.error());
  boost::json::array steps;
  std::vector<std::vector<std::string>> rows;
  for (const api::TimelineStep& step : timeline->steps()) {
    steps.push_back(step.json());
    std::string name = word_or(output_language(), "timeline", step.step(), code_text(step.step()));
    if (step.has_milestone()) name = with_remark(name, tr("milestone {}", step.milestone()));
    std::vector<std::string>& row = rows.emplace_back(std::vector{minute_text(step.time_ms()), name});
    if (step.has_reason()) row.push_back(quoted_text(step.reason()));
    if (!step.has_amount_minor()) continue;
    const auto amount_minor = step.amount_minor();  // the node may withhold it
    if (!amount_minor) return unknown(amount_minor.error());
    row.push_back(amount_text(*amount_minor, currency));
  }
  subject.emplace("timeline", std::move(steps));
  return tr("\nTimeline\n") + aligned_rows(rows);
}

}  // namespace circula::cli
