#include "cli/proofs/title_story.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/proofs/title_freezes.h"
#include "cli/proofs/title_records.h"
#include "client/text/json_fields.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

// Effect types (docs/reference/formats.md).
enum : std::uint16_t {
  kRegistered = 601,
  kNoticeOpened = 801,
  kCertified = 803,
  kRefused = 804,
  kRevoked = 805,
  kCertificateRevoked = 807,
  kRetired = 1403
};

// The listed fields that are present, each under its first name.
json::object facts_from(const json::object& fields,
                        std::initializer_list<std::pair<std::string_view, std::string_view>> names) {
  constexpr std::size_t kUsualFacts = 8;
  json::object facts(kUsualFacts);
  for (const auto& [name, field] : names) copy_fact(facts, name, fields, field);
  return facts;
}

std::string applicant_of(const SubjectHistory& registered) {
  return text_at(registered.first(), "applicant") + text_at(registered.first(), "maker");
}

// Members are called in the order of derive(), because later steps refer to earlier events.
class StoryReader {
 public:
  explicit StoryReader(HistorySource& source) : source_(source) {}

  Result<TitleStory> derive(const ledger::SubjectKey& subject) {
    CIRCULA_TRY(const auto* first, source_.history(subject));
    story_.id = object_in(subject);
    if (!first->exists) {
      const std::string named = subject.starts_with("right/")
                                    ? "right/" + story_.id + "/" + subject.back()
                                    : subject.substr(0, subject.find('/') + 1) + story_.id;
      return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", named));
    }
    if (subject.starts_with("right/")) {
      story_.right = subject.back();
      CIRCULA_TRY(auto id, source_.title_id(story_.id));
      story_.id = std::move(id);
    }
    story_.cutoff = source_.cutoff();
    CIRCULA_TRY(const auto* registered, source_.history(title_subject(story_.id)));
    CIRCULA_TRY(const auto* entries, source_.history(key_of("title", story_.id)));
    story_.register_entry = entries->last();
    CIRCULA_TRY(add_objections(*entries));
    CIRCULA_TRY(add_registration(*registered));
    CIRCULA_TRY(auto freezes, freeze_events(source_, story_.id));
    story_.events.insert(story_.events.end(), freezes.begin(), freezes.end());
    for (const char letter : {'H', 'U', 'O'}) {
      CIRCULA_TRY(add_right(letter));
    }
    CIRCULA_TRY(add_pledges());
    CIRCULA_TRY(add_licences(*entries));
    CIRCULA_TRY(add_entries(*entries));
    judge_validity();
    CIRCULA_TRY(add_others(*registered));
    CIRCULA_TRY(add_names());
    return std::move(story_);
  }

 private:
  StoryEvent& add(const SubjectEvent& event, std::string kind, json::object facts, std::string id = {}) {
    return story_.events.emplace_back(
        StoryEvent{event.row.log_index, std::move(kind), std::move(id), std::move(facts)});
  }
  [[nodiscard]] ledger::Seconds moment() const { return static_cast<ledger::Seconds>(story_.time_ms / 1000); }

  Result<void> add_objections(const SubjectHistory& entries) {
    for (const auto& [id, listed] : ever_listed(entries, "objections")) {
      CIRCULA_TRY(const auto* objection, source_.history(key_of("objection", id)));
      std::size_t replies = 0;
      for (const SubjectEvent& event : objection->events) {
        const json::object& fields = event.fields;
        const json::array& answers = array_at(fields, "answers");
        if (const std::string status = text_at(fields, "status"); status != "open") {
          StoryEvent& end = add(event, "objection_" + status,
                                facts_from(fields, {{"by", "decided_by"}, {"reason", "reason"}}), id);
          copy_fact(end.facts, "document", object_at(fields, "document"), "digest");
        } else if (event.row.seq == 0) {
          StoryEvent& filed =
              add(event, "objected",
                  facts_from(fields, {{"by", "objector"}, {"ground", "ground"}, {"reason", "note"}}), id);
          copy_fact(filed.facts, "document", object_at(fields, "evidence"), "digest");
          filed.is_open = text_at(objection->last(), "status") == "open";
          if (filed.is_open) copy_fact(filed.facts, "decide_by_s", objection->last(), "decide_by_s");
        } else if (answers.size() > replies) {
          add(event, "objection_answered",
              facts_from(object_in(answers.back()), {{"by", "by"}, {"reason", "note"}}), id);
        }
        replies = answers.size();
      }
    }
    return {};
  }

  // An upheld objection ends the application or the certificate in the same entry.
  void add_ending(const SubjectEvent& event, const std::string& kind) {
    json::object facts =
        facts_from(event.fields, {{"by", "registrar"}, {"ground", "reason"}, {"reason", "note"}});
    copy_fact(facts, "document", object_at(event.fields, "document"), "digest");
    for (const StoryEvent& other : story_.events) {
      if (other.entry != event.row.log_index || other.kind != "objection_upheld") continue;
      facts["objection"] = other.id;
      for (const char* name : {"by", "reason"}) copy_fact(facts, name, other.facts, name);
    }
    add(event, kind, std::move(facts));
    story_.state = kind;
  }

  Result<void> add_registration(const SubjectHistory& registered) {
    story_.state = registered.events.empty() ? "none" : "applied";
    std::string number;
    for (const SubjectEvent& event : registered.events) {
      if (event.row.seq == 0) {
        add(event, "applied", {{"by", applicant_of(registered)}});
      } else if (event.type == kRegistered) {
        add(event, "described", {});
      } else if (event.type == kNoticeOpened) {
        add(event, "notice", facts_from(event.fields, {{"by", "registrar"}, {"until_s", "notice_ends_s"}}));
        story_.state = "notice";
      } else if (event.type == kRefused) {
        add_ending(event, "refused");
      } else if (event.type == kRetired) {
        add(event, "retired", {});
        story_.state = "refused";  // unless it has a certificate
      } else if (event.type == kCertified) {
        number = text_at(event.fields, "certificate");
      }
    }
    return number.empty() ? Result<void>() : add_certificate(number);
  }

  Result<void> add_certificate(const std::string& number) {
    CIRCULA_TRY(const auto* history, source_.history("certificate/" + number));
    ledger::proto::CertificateState& state = story_.certificate.emplace(Certificate{number, {}, 0}).state;
    state.set_registrar(text_at(history->first(), "registrar"));
    story_.state = "in_force";
    for (const SubjectEvent& event : history->events) {
      if (event.type == kCertificateRevoked) {
        // Holders who deregister a title give no ground. A revocation can still follow.
        add_ending(event, event.fields.contains("reason") ? "revoked" : "deregistered");
        continue;
      }
      state.set_valid_to_s(signed_at(event.fields, "valid_to_s"));
      json::object facts{{"certificate", number}, {"until_s", std::to_string(state.valid_to_s())}};
      if (event.row.seq == 0) facts["by"] = state.registrar();
      add(event, event.row.seq == 0 ? "certified" : "renewed", std::move(facts));
    }
    return {};
  }

  Result<void> add_right(char letter) {
    CIRCULA_TRY(const auto* history, source_.history(key_of("right", story_.id) + "/" + letter));
    std::vector<ledger::HistoryRow> rows;
    for (const SubjectEvent& event : history->events) rows.push_back(event.row);
    CIRCULA_TRY(auto lines, ledger::chain_of_title(rows));
    const bool is_shown = story_.right == 0 || story_.right == letter;
    for (const ledger::TitleLine& line : lines) {
      const SubjectEvent& event = history->events[line.seq];
      if (line.step == ledger::TitleStep::kEnforced) enforced_.insert(text_at(event.fields, "pledge"));
      if (is_shown) add_move(event, line, std::string(1, letter));
    }
    if (is_shown && !lines.empty()) story_.rights.push_back({letter, std::move(lines)});
    return {};
  }

  void add_move(const SubjectEvent& event, const ledger::TitleLine& line, const std::string& letter) {
    json::object facts = facts_from(event.fields, {{"from", "from"},
                                                   {"to", "to"},
                                                   {"to", "holders"},
                                                   {"reg_order", "reg_order"},
                                                   {"pledge", "pledge"}});
    const std::string order = text_at(facts, "reg_order");
    // Transfers are many, and refer to no other event.
    for (StoryEvent& other : line.seq == 0 || !order.empty() ? story_.events : std::span<StoryEvent>()) {
      if (other.kind == "opened" && line.seq == 0 && other.facts.at("to") == facts.at("to")) {
        other.facts["rights"] = text_at(other.facts, "rights") + letter;
        return;
      }
      if (other.id == order && (other.kind == "frozen" || other.kind == "recalled"))
        copy_fact(facts, "reason", other.facts, "reason");
    }
    facts["rights"] = letter;
    add(event, std::string(ledger::to_string(line.step)), std::move(facts));
  }

  // Each event of pledged/<id> is the whole list of open pledges.
  Result<void> add_pledges() {
    CIRCULA_TRY(const auto* history, source_.history(key_of("pledged", story_.id)));
    CIRCULA_TRY(ledger::message_from_json(history->last(), story_.pledges, {}, Code::E_PROOF));
    std::map<std::string, std::size_t> open;  // positions in the story
    for (const SubjectEvent& event : history->events) {
      auto ended = open;
      for (const json::value& item : array_at(event.fields, "pledges")) {
        const json::object& share = object_in(item);
        const std::string id = text_at(share, "pledge"), right = text_at(share, "right");
        const char letter = right == "holding" ? 'H' : right == "use" ? 'U' : 'O';
        if (ended.erase(id) > 0 || (story_.right != 0 && story_.right != letter)) continue;
        open[id] = story_.events.size();
        StoryEvent& pledged =
            add(event, "pledged",
                facts_from(share, {{"holder", "holder"}, {"lender", "lender"}, {"ppm", "ppm"}}), id);
        pledged.facts["rights"] = std::string(1, letter);
        pledged.is_open = true;
      }
      for (const auto& [id, position] : ended) {
        story_.events[position].is_open = false;
        add(event, enforced_.contains(id) ? "pledge_enforced" : "pledge_released",
            story_.events[position].facts, id);
        open.erase(id);
      }
    }
    return {};
  }

  Result<void> add_licences(const SubjectHistory& entries) {
    for (const auto& [id, listed] : ever_listed(entries, "lent", "grant")) {
      CIRCULA_TRY(const auto* grant, source_.history(key_of("grant", id)));
      for (const SubjectEvent& event : grant->events) {
        if (event.row.seq > 0) {
          add(event, "licence_ended",
              facts_from(event.fields, {{"by", "ended_by"}, {"reason", "ended_because"}}), id);
          continue;
        }
        json::object facts = facts_from(object_at(event.fields, "terms"), {{"acts", "acts"},
                                                                           {"purposes", "purposes"},
                                                                           {"exclusivity", "exclusivity"},
                                                                           {"until_s", "to_s"}});
        for (const char* name : {"licensee", "royalty_ppm"}) copy_fact(facts, name, event.fields, name);
        copy_fact(facts, "by", event.fields, "licensor");
        add(event, "licensed", std::move(facts), id);
      }
    }
    return {};
  }

  // Proves the time of each event, and adds the contents of the records.
  Result<void> add_entries(const SubjectHistory& entries) {
    const auto listed = ever_listed(entries, "title_requests");
    EntriesQuestion question{
        {}, ledger::EntryDetail::kRecords, story_.cutoff.height, "seizure,title_request"};
    for (const auto& [id, entry] : listed) {
      question.indexes.insert(entry);
      if (std::ranges::count(array_at(entries.last(), "title_requests"), json::value(id)) > 0)
        story_.events.push_back({entry, "requested", id, {}, true});
    }
    for (const StoryEvent& event : story_.events) question.indexes.insert(event.entry);
    CIRCULA_TRY(auto proofs, source_.entries(question));
    story_.time_ms = story_.cutoff.height      ? proofs.blocks.at(*story_.cutoff.height).time_ms
                     : story_.cutoff.before_ms ? *story_.cutoff.before_ms - 1
                                               : source_.block().time_ms;
    story_.entries = std::move(proofs.entries);
    std::ranges::stable_sort(story_.events, {}, &StoryEvent::entry);
    for (StoryEvent& event : story_.events) event.time_ms = story_.entries.at(event.entry).time_ms;
    return add_private_facts(source_, {listed.begin(), listed.end()}, story_);
  }

  void judge_validity() {
    std::map<std::string, ledger::Seconds> lent;
    for (const json::value& one : array_at(story_.register_entry, "lent"))
      lent[text_at(object_in(one), "grant")] = signed_at(object_in(one), "to_s");
    for (const StoryEvent& event : story_.events) {
      if (event.kind == "licence_ended") lent.erase(event.id);
    }
    for (StoryEvent& event : story_.events) {
      if (event.kind == "licensed") event.is_open = lent[event.id] > moment();
      if ((event.kind == "revoked" || event.kind == "deregistered") && !story_.certificate->state.revoked()) {
        story_.certificate->state.set_revoked(true);
        story_.certificate->state.set_revoked_at_s(static_cast<ledger::Seconds>(event.time_ms / 1000));
      }
    }
    if (!story_.certificate) return;
    story_.certificate->at = moment();
    if (story_.state == "in_force" && !story_.certificate->is_in_force()) story_.state = "lapsed";
  }

  Result<void> add_others(const SubjectHistory& registered) {
    story_.is_salted = flag_at(object_at(object_at(registered.first(), "description"), "content"), "salted");
    CIRCULA_TRY(const auto lists, data_lists(source_, story_.id));
    story_.has_data = !lists.empty();
    for (const DataList& list : lists) {
      for (const json::value& item : array_at(list.history->last(), "assets")) {
        const std::string id = item.is_string() ? std::string(item.get_string()) : "";
        if (id == story_.id || list.until != UINT64_MAX) continue;
        CIRCULA_TRY(const auto* other, source_.history(key_of("asset", id)));
        ledger::Seconds valid_to = 0;
        for (const SubjectEvent& event : other->events) {
          if (event.type == kCertified || event.type == kRevoked)
            valid_to = signed_at(event.fields, "valid_to_s");
        }
        if (valid_to > moment()) story_.others[id] = applicant_of(*other);
      }
    }
    return {};
  }

  Result<void> add_names() {
    constexpr std::string_view kNamingFacts[] = {"by",     "source",   "from",      "holder",
                                                 "lender", "licensee", "registrar", "on_behalf"};
    std::set<std::string> ids{story_.id};
    for (const auto& [id, applicant] : story_.others) ids.insert({id, applicant});
    for (const StoryEvent& event : story_.events) {
      for (const auto& fact : event.facts) {
        if (std::ranges::contains(kNamingFacts, std::string_view(fact.key())))
          ids.insert(scalar_text(fact.value()));
      }
      for (const json::value& holder : array_at(event.facts, "to"))
        ids.insert(text_at(object_in(holder), "oid"));
      for (const json::value& signer : array_at(event.facts, "signers")) ids.emplace(signer.get_string());
    }
    ids.erase("");
    for (const std::string& id : ids) {
      CIRCULA_TRY(const auto* history, source_.named(id));
      auto names = history->names();
      story_.names[id] = names.empty() ? "" : names.rbegin()->second;
      if (names.empty() || ledger::parse_object_name(id)) continue;
      if (!history->current_name.empty()) names[UINT64_MAX] = history->current_name;
      story_.name_changes[id] = std::move(names);
    }
    return {};
  }

  HistorySource& source_;
  TitleStory story_;
  std::set<std::string> enforced_;  // pledges
};

}  // namespace

Result<TitleStory> title_story(HistorySource& source, const ledger::SubjectKey& subject) {
  return StoryReader(source).derive(subject);
}

}  // namespace circula::cli
