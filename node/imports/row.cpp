#include "node/imports/row.h"

#include <algorithm>
#include <boost/algorithm/string/erase.hpp>
#include <locale>
#include <ranges>

#include "crypto/hash.h"
#include "ledger/format/genesis.pb.h"
#include "ledger/format/json_field.h"
#include "ledger/format/json_view.h"
#include "ledger/values/currency.h"
#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"
#include "node/imports/own_words.h"
#include "node/runtime/text_form.h"

namespace circula::node::imports {
namespace {

// An empty cell removes a description, but never a classification, a digest or a restriction.
bool is_cleared_when_empty(const Column& column) {
  return !column.is_required &&
         (column.type == "text" || column.type == "list" || column.type == "link" || column.type == "page");
}

constexpr std::size_t kNameBytesMax = 1'000;

// Without the organisation's code, and without differences of case, width and punctuation.
std::string name_form(std::string_view text, const std::string& oid) {
  std::string form = one_form(text);
  boost::erase_first(form, one_form(oid));
  boost::erase_first(form, oid.substr(oid.find(':') + 1));
  std::erase_if(form, [](char c) { return std::ispunct(c, std::locale::classic()); });
  return form;
}

}  // namespace

Row::Row(const PlanRequest& its_request, const Facts& its_facts, const boost::json::object& cells)
    : request(its_request), facts(its_facts), cells_(cells) {
  if (const auto voters = read<proto::Configuration>(ledger::config_key("voters")))
    rules_ = std::max(rules_, voters->rules().number());
  for (const Column& column : request.kind.columns) {
    if (const auto* cell = cells.if_contains(column.name))
      values_[column.name] = cell_value(request, rules_, column, *cell, plan);
  }
  if (has_feature(ledger::Feature::kOwnWords)) keep_own_words(request, rules_, cells, values_, plan);
}

std::optional<ledger::ObjectId> Row::taken_by(const ledger::SubjectKey& key) const {
  const std::string subject = read<proto::UniqueState>(key).value_or(proto::UniqueState()).subject();
  const auto id = crypto::fixed_from_hex<ledger::ObjectId>(subject.substr(subject.find('/') + 1));
  return id ? std::optional(*id) : std::nullopt;
}

const boost::json::value* Row::value(std::string_view column) const {
  const auto* found = values_.if_contains(column);
  return found == nullptr || found->is_null() ? nullptr : found;
}

std::string Row::text(std::string_view column, const std::string& otherwise) const {
  const auto* found = value(column);
  return found == nullptr ? otherwise : std::string(found->as_string());
}

std::string Row::raw_text(std::string_view column) const { return clean_text(first_text(cells_, column)); }

std::vector<std::string> Row::listed(std::string_view prefix, const std::string& rest) const {
  const std::string fact = facts(std::string(prefix) + rest).value_or("");
  std::vector<std::string> items;
  for (const auto item : std::views::split(fact, ' ')) items.emplace_back(item.begin(), item.end());
  return items;
}

bool Row::has_problem(std::string_view column) const {
  return std::ranges::count(plan.problems, column, &Problem::column) != 0;
}

bool Row::require(const std::string& column) {
  if (value(column) != nullptr) return true;
  if (!has_problem(column)) report({column, "missing", "", "", "", request.kind.find(column)->if_missing});
  return false;
}

std::optional<std::int64_t> Row::amount(const std::string& column, const std::string& currency) {
  if (value(column) == nullptr) return std::nullopt;
  const auto decimals = ledger::currency_decimals(currency);
  const auto minor = decimals ? scaled_decimal(text(column), *decimals) : std::nullopt;
  if (!minor) report(column, "amount", text(column), currency);
  if (minor) plan.amount = {*minor, currency};
  return minor;
}

std::string Row::member(const std::string& column, const std::string& otherwise, proto::OrgKind role) {
  if (has_problem(column) || (otherwise.empty() && !require(column))) return {};
  std::string oid = text(column, otherwise);
  const auto state = read<proto::OrgState>(ledger::org_key(oid));
  if (!state || state->status() == proto::ORG_STATUS_EXITED) {
    const auto* name = cells_.if_contains(column + "_name");
    report(column, "not_member", oid,
           name != nullptr && name->is_string() ? clean_text(name->get_string()) : "");
  } else if (role != proto::ORG_KIND_UNSPECIFIED && std::ranges::count(state->kinds(), role) == 0) {
    report(column, "role", oid);
  } else {
    compare_names(column, oid, state->profile().name());
  }
  return has_problem(column) ? std::string() : oid;
}

// A name can be in its own column, or beside the code.
void Row::compare_names(const std::string& column, const std::string& oid, const std::string& name) {
  for (const std::string& source : {column, column + "_name"}) {
    const auto* cell = cells_.if_contains(source);
    if (cell == nullptr) continue;
    for (const std::string& text : cell_texts(*cell, request.language).texts) {
      const std::string given = clean_text(shortened(text, kNameBytesMax)), code = organisation_in(given);
      if (!code.empty() && code != oid) return report(column, "two_codes", given, oid);
      const std::string form = name_form(given, oid);
      if (!form.empty() && form != name_form(name, oid))
        return note({source, "other_name", given, name + ", " + oid});
    }
  }
}

std::string Row::owner() {
  const auto caller = read<proto::OrgState>(ledger::org_key(request.caller)).value_or(proto::OrgState());
  const bool approves = std::ranges::any_of(caller.kinds(), [](int kind) {
    const auto* role = proto::OrgKind_descriptor()->FindValueByNumber(kind);
    return role != nullptr && approves_imports(ledger::enum_text(*role));
  });
  std::string oid = member("owner", approves ? "" : request.caller);
  // Only the owner has the files that the table names.
  if (oid != request.caller)
    std::erase_if(plan.problems, [](const Problem& one) { return one.problem == "digest"; });
  return oid;
}

std::string Row::exchange_of(const std::string& oid) {
  const auto state = oid.empty() ? std::nullopt : read<proto::OrgState>(ledger::org_key(oid));
  if (!state && value("exchange") == nullptr) return {};  // the member's own problem is enough
  return member("exchange", state ? state->admitted_by() : "", proto::ORG_KIND_EXCHANGE);
}

void Row::fill(std::string_view part, google::protobuf::Message& message, bool is_new) {
  boost::json::object fields = ledger::json_view(message);
  for (const Column& column : request.kind.columns) {
    if (column.part != part) continue;
    if (const auto* given = value(column.name)) {
      fields[column.field] = *given;
    } else if (is_new && column.is_required) {
      require(column.name);
    } else if (is_new && !column.otherwise.empty()) {
      fields[column.field] = cell_value(request, rules_, column, boost::json::value(column.otherwise), plan);
    } else if (values_.contains(column.name) && is_cleared_when_empty(column)) {
      fields.erase(column.field);
    }
  }
  message.Clear();
  if (const auto filled = ledger::message_from_json(fields, message); !filled)
    report(refused_problem("", ledger::name(filled.error().code), filled.error().detail));
}

void Row::check_unchanged(const google::protobuf::Message& before, const google::protobuf::Message& after,
                          std::initializer_list<std::string_view> columns) {
  boost::json::object old_fields = ledger::json_view(before), new_fields = ledger::json_view(after);
  for (const std::string_view name : columns) {
    const Column& column = *request.kind.find(name);
    if (old_fields[column.field] != new_fields[column.field])
      report(column.name, "immutable", "", plan.subject);
  }
}

void Row::report(const std::string& column, const std::string& problem, const std::string& given,
                 const std::string& detail) {
  report({column, problem, given, detail});
}

void Row::report(Problem problem) { add_problem(plan.problems, std::move(problem)); }

void Row::note(Problem change) { add_problem(plan.fixed, std::move(change)); }

void Row::identify(ledger::ObjectKind kind, const ledger::ObjectId& id) {
  const auto kinds = ledger::object_kinds();
  plan.subject = std::string(std::ranges::find(kinds, kind, &ledger::ObjectKindRow::kind)->name) + "/" +
                 ledger::object_text(kind, id);
  plan.keys.push_back({plan.keys.empty() ? "ledger_id" : plan.keys.front().column, plan.subject});
}

Step& Row::send(std::string stage, std::string party, RecordVersion record,
                const google::protobuf::Message& body) {
  return plan.step.emplace(Step{std::move(stage),
                                std::move(party),
                                "",
                                {},
                                {"cdo", "officer"},
                                record.type,
                                record.version,
                                ledger::canonical_text(body),
                                ""});
}

proto::DataDigest text_digest(std::string_view text) {
  proto::DataDigest digest;
  digest.set_suite(1);
  digest.set_digest(std::string(crypto::sha256(text).text()));
  return digest;
}

}  // namespace circula::node::imports
