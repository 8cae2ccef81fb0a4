#include "cli/consortium/decisions.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/consortium/member_plan.h"
#include "cli/summaries/proposing_record.h"
#include "client/drafts/drafting.h"
#include "client/nodes/responses.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/typed_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_view.h"
#include "ledger/members/govern.pb.h"
#include "ledger/values/calendar.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using Status = Decision::Status;

constexpr std::size_t kIdDigits = 32;

void describe(const proto::MemberChange& change, const Council& council, const NameOf& name,
              Decision& decision) {
  decision.version = 1;
  decision.text = decision_text(change, name);
  const auto next = ledger::changed_members(council.members, change, council.finality_extra);
  if (next) {
    decision.text.meaning =
        tr("Before: {}. After: {}.", translated(quorums_text(council.members, council.finality_extra)),
           translated(quorums_text(*next, council.finality_extra)));
    decision.demand = demand_of(council, ledger::difference(council.members, *next), change.silent());
  }
}

void describe(const proto::Proposal& proposal, const Council& council, const NameOf& name,
              Decision& decision) {
  decision.version = 2;
  decision.text = decision_text(proposal, name);
  decision.demand = demand_of(council, proposal);
}

const proto::MemberChange& proposed(const proto::DecisionState& state) { return state.members(); }
const proto::Proposal& proposed(const proto::ResolutionState& state) { return state.proposal(); }

Status status_of(proto::DecisionStatus status, std::uint64_t proposed_at_ms, const Council& council) {
  if (status == proto::DECISION_STATUS_ENACTED) return Status::kEnacted;
  if (status == proto::DECISION_STATUS_VETOED) return Status::kVetoed;
  return council.time_ms >= proposed_at_ms + council.open_ms ? Status::kExpired : Status::kOpen;
}

template <class State>
Result<void> add_decisions(NodeClient& client, const std::string& kind, const Council& council,
                           const NameOf& name, std::vector<Decision>& decisions) {
  auto list = client.get_all("/v1/subjects?prefix=" + kind + "/&view=1&limit=1000", "subjects");
  // A program of before rules 2 knows no such subjects.
  if (!list && list.error().code == Code::E_REQUEST && kind == "resolution") return {};
  if (!list) return list.error();
  for (const api::ListedSubject row : *list) {
    State state;
    CIRCULA_TRY(ledger::message_from_json(object_at(row, "fields"), state));
    Decision& decision = decisions.emplace_back();
    const std::string key = row.subject();
    decision.id = key.substr(key.find('/') + 1);
    decision.status = status_of(state.status(), state.proposed_at_ms(), council);
    decision.why = UserMessage(quoted_text(state.reason()));
    decision.vetoed_by = state.vetoed_by();
    decision.proposed_by = state.proposed_by();
    decision.proposed_at_ms = state.proposed_at_ms();
    decision.window_ends_ms = state.window_ends_ms();
    decision.agreed.assign(state.agreed().begin(), state.agreed().end());
    describe(proposed(state), council, name, decision);
  }
  return {};
}

template <class Body>
std::string enact_body(const std::string& id) {
  Body body;
  const auto bytes = crypto::fixed_from_hex<ledger::ShortId>(id);
  if (bytes) body.mutable_enact()->set_decision(std::string(bytes->text()));
  const ledger::Bytes encoded = ledger::serialise_canonical(body);
  return std::string(crypto::as_text(encoded));
}

// What would become of the decision if somebody carried it out now. Nothing is signed for that.
Result<boost::json::object> try_to_enact(NodeClient& client, Names& names, const Council& council,
                                         const Decision& decision) {
  constexpr std::uint32_t kGovern = 37;
  constexpr std::uint64_t kHourMs = 3'600'000;
  CIRCULA_TRY(auto status, api::as<api::Status>(client.get("/v1/status")));
  auto chain = crypto::fixed_from_hex<Digest>(status.chain_id(), "chain id");
  if (!chain) return error(Code::E_FORMAT, "the node returned no valid chain id");
  CIRCULA_TRY(auto proposer, api::as<api::OrgState>(names.fields("org/" + decision.proposed_by)));
  std::string officer;
  for (const auto& key : proposer.officers()) {
    if (officer.empty() || key.not_after_s() == 0) officer = key.public_key();
  }
  const auto author = crypto::fixed_from_hex<PublicKey>(officer, "officer");
  if (!author) return error(Code::E_FORMAT, UserMessage("{} has no officer key", decision.proposed_by));
  proto::Record record;
  record.set_author(std::string(author->text()));
  record.set_created_at_ms(council.time_ms);
  record.set_expires_at_ms(council.time_ms + kHourMs);
  record.set_nonce(std::string(crypto::random_fixed<ledger::ShortId>().text()));
  record.set_type(kGovern);
  record.set_version(decision.version);
  record.set_body(decision.version == 1 ? enact_body<proto::Govern>(decision.id)
                                        : enact_body<proto::Resolution>(decision.id));
  DraftFile draft;
  draft.chain_id = *chain;
  draft.records = {ledger::serialise_canonical(record)};
  return dry_run(client, draft);
}

std::string_view status_text(Status status) {
  constexpr std::string_view kTexts[] = {"open", "enacted", "vetoed", "expired", "outdated"};
  return kTexts[static_cast<std::size_t>(status)];
}

UserMessage when_text(const Decision& decision, const Council& council, Names& names) {
  UserMessage when = earliest_text(names, council, decision.demand, decision.agreed, decision.window_ends_ms);
  if (when != "at once") return when;
  return UserMessage("now: run `circula decide enact {}`", decision.id.substr(0, 8));
}

}  // namespace

Result<std::vector<Decision>> all_decisions(NodeClient& client, const Council& council, const NameOf& name) {
  std::vector<Decision> all;
  CIRCULA_TRY(add_decisions<proto::DecisionState>(client, "decision", council, name, all));
  CIRCULA_TRY(add_decisions<proto::ResolutionState>(client, "resolution", council, name, all));
  std::ranges::stable_sort(all, {}, &Decision::proposed_at_ms);
  return all;
}

Result<Decision> find_decision(NodeClient& client, const Council& council, const NameOf& name,
                               const std::string& text) {
  constexpr std::size_t kDigitsMin = 6;
  const std::string pasted = pasted_id(text);
  // `submit` shows what a record has made as an object's id.
  const auto object = ledger::parse_object_name(pasted);
  const std::string id = object ? crypto::to_hex(object->id.view()) : pasted.substr(0, kIdDigits);
  const bool is_hex =
      std::ranges::all_of(id, [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); });
  const bool is_short_name = pasted.starts_with("rs-") && pasted.substr(3).size() >= kDigitsMin;
  if (!is_short_name && (id.size() < kDigitsMin || !is_hex))
    return error(Code::E_USAGE, UserMessage("invalid decision id \"{}\"; use at least the first {} digits of "
                                            "an id from `circula decide list`",
                                            text, kDigitsMin));
  CIRCULA_TRY(auto all, all_decisions(client, council, name));
  std::vector<Decision*> found;
  for (Decision& decision : all) {
    const auto bytes = crypto::fixed_from_hex<ledger::ObjectId>(decision.id);
    if (decision.id.starts_with(id) ||
        (bytes && ledger::object_text(ledger::ObjectKind::kResolution, *bytes).starts_with(pasted)))
      found.push_back(&decision);
  }
  if (found.size() == 1) return std::move(*found.front());
  if (found.empty())
    return error(Code::E_NOT_FOUND,
                 UserMessage("decision {} not found; see `circula decide list --all`", text));
  return error(Code::E_USAGE, UserMessage("several decision ids begin with {}; give more digits", text));
}

Result<void> read_proposal(NodeClient& client, const Council& council, const NameOf& name,
                           Decision& decision) {
  CIRCULA_TRY(auto record, proposing_record(client, decision.id));
  proto::Govern nodes;
  proto::Resolution others;
  if (record.version() == 1 && nodes.ParseFromString(record.body())) {
    describe(nodes.propose().members(), council, name, decision);
  } else if (others.ParseFromString(record.body())) {
    describe(others.propose(), council, name, decision);
  }
  return {};
}

Result<void> look_whether_outdated(NodeClient& client, Names& names, const Council& council,
                                   Decision& decision) {
  if (!decision.is_open()) return {};
  CIRCULA_TRY(auto tried, api::as<api::DryRunRecordsItem>(try_to_enact(client, names, council, decision)));
  const auto code = ledger::code_from_name(tried.code());
  // Other fields are those of the record that was tried, whose author may have no say any more.
  if (code == Code::E_QUORUM || code == Code::E_TOO_SOON || !tried.field().ends_with("enact.decision"))
    return {};
  decision.status = Status::kOutdated;
  decision.why = node::detail_at(tried);
  return {};
}

Result<std::string> active_stops_text(NodeClient& client, std::uint64_t time_ms) {
  const auto subject = api::as<api::ListedSubject>(client.get("/v1/subjects/config/stops"));
  if (!subject && subject.error().code == Code::E_NOT_FOUND) return std::string();
  if (!subject) return subject.error();
  std::string text;
  for (const auto& item : subject->fields<api::Stops>().stops()) {
    proto::Proposal proposal;
    proposal.mutable_stop()->set_type(static_cast<std::uint32_t>(item.type()));
    proposal.mutable_stop()->set_until_ms(item.until_ms());
    if (time_ms < proposal.stop().until_ms())
      text += tr("Emergency stop in force: {}\n", decision_text(proposal, std::identity()).change);
  }
  return text;
}

std::string decision_row(const std::string& label, const std::string& text, std::size_t margin,
                         std::size_t width) {
  constexpr std::size_t kLabelColumns = 9;
  const std::size_t column = margin + kLabelColumns;
  return std::string(margin, ' ') + align_left(label, kLabelColumns) +
         sentence_rows(text, {column, column, width}) + "\n";
}

std::string state_rows(const Decision& decision, const Council& council, Names& names, const NameOf& name,
                       std::size_t margin, std::size_t width) {
  std::string rows;
  const auto add = [&](const std::string& head, const std::string& text) {
    rows += decision_row(head, text, margin, width);
  };
  add(tr("agreed"), decision.agreed.empty() ? tr("nobody") : names_text(names, decision.agreed));
  switch (decision.status) {
    case Status::kOpen: {
      const Missing absent = missing(names, council, decision.demand, decision.agreed);
      if (!absent.empty()) add(tr("missing"), missing_text(absent, names));
      add(tr("when"), translated(when_text(decision, council, names)));
      break;
    }
    case Status::kEnacted:
      add(tr("status"), tr("enacted"));
      break;
    case Status::kVetoed:
      add(tr("status"), tr("vetoed by {}: {}", name(decision.vetoed_by), decision.why));
      break;
    case Status::kExpired:
      add(tr("status"), tr("expired without enough approvals; propose it again"));
      break;
    case Status::kOutdated:
      add(tr("status"), tr("can no longer take effect: {}", decision.why));
      break;
  }
  return rows;
}

boost::json::object decision_json(const Decision& decision, const Council& council, Names& names) {
  boost::json::object json{{"id", decision.id},
                           {"about", decision.version == 1 ? "nodes" : "chain"},
                           {"status", status_text(decision.status)},
                           {"change", decision.text.change},
                           {"meaning", decision.text.meaning},
                           {"proposed_by", decision.proposed_by},
                           {"proposed_at_ms", std::to_string(decision.proposed_at_ms)},
                           {"agreed", boost::json::array(decision.agreed.begin(), decision.agreed.end())}};
  if (decision.is_open()) {
    json["missing"] = missing_json(missing(names, council, decision.demand, decision.agreed));
    json["counts"] = when_text(decision, council, names).text();
  }
  if (decision.status == Status::kVetoed) json["vetoed_by"] = decision.vetoed_by;
  if (decision.status == Status::kVetoed || decision.status == Status::kOutdated)
    json["why"] = decision.why.text();
  return json;
}

}  // namespace circula::cli
