#include "client/nodes/names.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "client/text/quoted_text.h"
#include "client/text/typed_text.h"
#include "crypto/try.h"
#include "crypto/utf8.h"
#include "ledger/format/subject.h"
#include "ledger/members/successors.h"
#include "ledger/values/nearest_name.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {

Result<Aliases> read_aliases(const Home& home) {
  Aliases aliases;
  const std::string path = home.path("aliases.json");
  if (home.directory.empty() || !exists(path)) return aliases;
  CIRCULA_TRY(auto names, read_own_json(path));
  for (const auto& [name, oid] : names) {
    if (oid.is_string()) aliases[std::string(name)] = std::string(oid.get_string());
  }
  return aliases;
}

namespace {

// Who has the members of an exchange now.
Result<std::string> successor_of(Names& names, const std::string& exchange) {
  const auto handed_on = read_subject<ledger::proto::Successors>(names.client(), "config/successors");
  if (!handed_on && handed_on.error().code != Code::E_NOT_FOUND) return handed_on.error();
  return ledger::successor_of(handed_on ? *handed_on : ledger::proto::Successors(), exchange,
                              ledger::proto::ORG_KIND_EXCHANGE);
}

// The only key that differs from `name` in nothing but case, width and spaces.
template <class Map>
std::optional<std::string> only_spelling_in(const Map& known, const std::string& name) {
  const std::string form = one_form(name);
  const auto matches = [&form](const auto& entry) { return one_form(entry.first) == form; };
  if (form.empty() || std::ranges::count_if(known, matches) != 1) return std::nullopt;
  return std::ranges::find_if(known, matches)->first;
}

}  // namespace

Result<void> Names::load_aliases() {
  if (aliases_loaded_) return {};
  aliases_loaded_ = true;
  CIRCULA_TRY(auto aliases, read_aliases(home_));
  aliases_ = std::move(aliases);
  return {};
}

Result<void> Names::load_organisations() {
  if (organisations_loaded_) return {};
  CIRCULA_TRY(const auto listed,
              list_subjects<ledger::proto::OrgState>(client_, "/v1/subjects?prefix=org/&view=1&limit=1000"));
  organisations_loaded_ = true;
  for (const auto& [oid, state, view] : listed) {
    organisations_[state.profile().name()].push_back(oid);
    if (state.status() != ledger::proto::ORG_STATUS_EXITED &&
        std::ranges::count(state.kinds(), ledger::proto::ORG_KIND_EXCHANGE) != 0)
      exchanges_.push_back(oid);
  }
  return {};
}

Result<std::string> Names::oid(const std::string& typed) {
  std::string text = pasted_id(typed);
  if (!text.starts_with('@')) {
    CIRCULA_TRY(ledger::check_oid(text));
    return text;
  }
  std::string name = text.substr(1);
  CIRCULA_TRY(load_aliases());
  if (const auto found = aliases_.find(name); found != aliases_.end()) return found->second;
  CIRCULA_TRY(load_organisations());
  if (!organisations_.contains(name) && !crypto::first_invalid_utf8(name)) {
    if (const auto alias = only_spelling_in(aliases_, name)) return aliases_.at(*alias);
    name = only_spelling_in(organisations_, name).value_or(name);
  }
  if (const auto found = organisations_.find(name); found != organisations_.end()) {
    if (found->second.size() == 1 && from_ == NamesFrom::kLedgerToo) return found->second.front();
    std::string oids;
    for (const std::string& oid : found->second) oids += (oids.empty() ? "" : ", ") + oid;
    if (from_ == NamesFrom::kLedgerToo)
      return error(Code::E_USAGE,
                   UserMessage("several organisations are named \"{}\"; specify one of {}", text, oids));
    return error(
        Code::E_USAGE,
        UserMessage(
            "\"{}\" is not an alias in {}, and names reported by the node are not trusted for signing. The "
            "node reports {}; check this code independently, then use it instead of the name",
            text, home_.path("aliases.json"), oids));
  }
  std::vector<std::string> known;
  for (const auto& [alias, unused] : aliases_) known.push_back(alias);
  for (const auto& [organisation, unused] : organisations_) known.push_back(organisation);
  return error(Code::E_NOT_FOUND, UserMessage("no organisation is named \"{}\"", text)
                                      .followed_by(ledger::nearest_name_hint(name, known)));
}

Result<std::string> Names::organisation(const std::string& typed) {
  const std::string text = pasted_id(typed);
  return text.starts_with('@') || ledger::check_oid(text) ? oid(text) : oid("@" + text);
}

std::string Names::display(const std::string& oid) {
  if (load_aliases()) {
    for (const auto& [name, known] : aliases_) {
      if (known == oid) return "@" + name;
    }
  }
  return oid;
}

std::string Names::recorded(const std::string& id) {
  const auto [known, is_new] = recorded_.try_emplace(id);
  if (!is_new) return known->second;
  const auto kind = subject_kind(id);
  const auto state = fields(kind ? *kind + "/" + id : "org/" + id);
  if (!state) return {};
  if (!kind) return known->second = text_at(object_at(*state, "profile"), "name");
  if (*kind == "share") return known->second = text_at(*state, "name");
  if (*kind == "catalogue")
    return known->second =
               text_at(object_at(*state, state->contains("content") ? "content" : "proposed"), "name");
  const std::string title = text_at(*state, "title");
  // An asset has its title in what its applicant said of it.
  return known->second = title.empty() ? text_at(object_at(*state, "description"), "title") : title;
}

std::string Names::described(const std::string& oid) {
  std::string own = display(oid);
  if (own != oid) return own;
  const std::string name = recorded(oid);
  return name.empty() ? oid : quoted_text(name) + " (" + oid + ")";
}

std::string Names::titled(const std::string& object) {
  const std::string title = recorded(object);
  return title.empty() ? short_id(object) : quoted_text(title) + " (" + short_id(object) + ")";
}

std::string short_id(const std::string& object) {
  constexpr std::size_t kTyped = 6;  // after the hyphen: as few as object() takes
  const auto hyphen = object.find('-');
  return ledger::parse_object_name(object) ? object.substr(0, hyphen + 1 + kTyped) : object;
}

Result<std::string> subject_kind(std::string_view object) {
  const std::string_view prefix = object.substr(0, object.find('-'));
  if (object.ends_with("-…") || object.ends_with("-……") || object.ends_with("-..."))
    return error(Code::E_USAGE, UserMessage("\"{}\" is a placeholder; replace it with the id that an earlier "
                                            "command printed, or search with `circula find`",
                                            object));
  for (const ledger::ObjectKindRow& row : ledger::object_kinds()) {
    if (!ledger::find_kind(row.name)) continue;  // no record makes one yet
    if (row.prefix == prefix) return std::string(row.name);
  }
  return error(Code::E_USAGE, UserMessage("\"{}\" is not an object id such as as-7k2m4q; use the id that an "
                                          "earlier command printed, or search by name with `circula find`",
                                          object));
}

Result<std::string> Names::object(const std::string& typed) {
  std::string text = pasted_id(typed);
  CIRCULA_TRY(auto kind, subject_kind(text));
  if (ledger::parse_object_name(text)) return text;
  CIRCULA_TRY(auto subject, client_.get("/v1/subjects/" + kind + "/" + text));
  std::string whole = text_at(subject, "id");
  if (whole.starts_with(text) && ledger::parse_object_name(whole)) return whole;
  return error(Code::E_UNAVAILABLE,
               UserMessage("the node resolved \"{}\" to a different object, \"{}\"", text, whole));
}

Result<std::string> Names::object(const std::string& typed, std::string_view kind) {
  const std::string text = pasted_id(typed);
  auto found = subject_kind(text);
  if (found && *found != kind) {
    return error(Code::E_USAGE,
                 UserMessage("\"{}\" is the wrong kind of id: expected {}, found {}", text, kind, *found));
  }
  return object(text);
}

Result<std::string> Names::certificate_path(const std::string& number) {
  for (const std::string kind : {"certificate/", "trade_certificate/"}) {
    auto found = client_.get("/v1/subjects/" + kind + number);
    if (found) return kind + number;
    if (found.error().code != Code::E_NOT_FOUND) return found.error();
  }
  return "certificate/" + number;  // there is none: whoever asks for it is told so
}

std::uint64_t Names::time_ms() {
  auto clock = api::as<api::LedgerTime>(client_.get("/v1/clock"));
  return clock ? clock->ledger_time_ms() : 0;
}

Result<boost::json::object> Names::subject(const std::string& path) {
  return client_.get("/v1/subjects/" + path);
}

Result<boost::json::object> Names::fields(const std::string& path) {
  CIRCULA_TRY(auto subject, this->subject(path));
  return object_at(subject, "fields");
}

Result<std::optional<boost::json::object>> Names::find(const std::string& path) {
  auto found = fields(path);
  if (found) return std::optional(std::move(*found));
  if (is_absence(found.error())) return std::optional<boost::json::object>();
  return found.error();
}

Result<std::string> Names::exchange_of(const std::string& text, const std::string& oid) {
  if (!text.empty()) return this->oid(text);
  CIRCULA_TRY(const auto organisation, read_subject<ledger::proto::OrgState>(client_, "org/" + oid));
  if (!organisation.admitted_by().empty()) return successor_of(*this, organisation.admitted_by());
  CIRCULA_TRY(load_organisations());
  if (exchanges_.size() == 1) return exchanges_.front();
  std::string all;
  for (const std::string& exchange : exchanges_) all += (all.empty() ? "" : ", ") + described(exchange);
  return error(
      Code::E_USAGE,
      UserMessage(
          "the chain has several exchanges, and {} has no default; use --exchange to select one of {}",
          described(oid), all));
}

Result<void> Names::resolve_aliases(boost::json::value& document) {
  if (auto* object = document.if_object()) {
    for (auto& [key, value] : *object) {
      if (auto done = resolve_aliases(value); !done) return done;
    }
  } else if (auto* array = document.if_array()) {
    for (boost::json::value& value : *array) {
      if (auto done = resolve_aliases(value); !done) return done;
    }
  } else if (document.is_string() && document.get_string().starts_with('@')) {
    CIRCULA_TRY(auto found, oid(std::string(document.get_string())));
    document = found;
  }
  return {};
}

NameOf names_of(const Home& home) {
  std::map<std::string, std::string> names;
  if (const auto aliases = read_aliases(home)) {
    for (const auto& [alias, oid] : *aliases) names.emplace(oid, alias);
  }
  return [names = std::move(names)](const std::string& oid) {
    const std::string code = ledger::check_oid(oid) ? oid : quoted_text(oid);
    const auto found = names.find(oid);
    return found == names.end() ? code : "@" + shown_sentence(found->second) + " (" + code + ")";
  };
}

}  // namespace circula::cli
