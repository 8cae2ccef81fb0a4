#include "cli/import/planning.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"
#include "node/imports/lost_digits.h"

namespace circula::cli::importing {
namespace {

using KnownFacts = std::map<std::string, std::optional<std::string>>;

// As many of the rows as one request can contain.
boost::json::array request_rows(std::span<const InputRow> rows) {
  const imports::Definition& limits = imports::definition();
  boost::json::array list;
  std::size_t bytes = 0;
  for (const InputRow& row : rows.first(std::min(rows.size(), limits.request_rows))) {
    bytes += boost::json::serialize(row.cells).size();
    if (bytes > limits.request_bytes && !list.empty()) break;
    list.push_back(boost::json::object{{"row", row.number}, {"cells", row.cells}});
  }
  return list;
}

KnownFacts facts_in(const boost::json::object& answer) {
  KnownFacts facts;
  for (const auto& item : array_at(answer, "facts")) {
    const boost::json::object& fact = object_in(item);
    const auto bytes = crypto::from_base64url(text_at(fact, "value"));
    if (bytes)
      facts[text_at(fact, "key")] =
          fact.contains("value") ? std::optional(std::string(crypto::as_text(*bytes))) : std::nullopt;
  }
  return facts;
}

Result<void> plan_next_rows(Importer& importer, const imports::Kind& kind, std::span<const InputRow> rows,
                            const PlanOptions& options, SheetPlan& plan) {
  static const imports::CodeLabels labels = imports::code_labels(document_file("words.json"));
  boost::json::object body{{"kind", kind.name},
                           {"language", options.language},
                           {"fixes", boost::json::value_from(options.fixes)},
                           {"facts", true}};
  if (options.has_exact_numbers) body["exact_numbers"] = true;
  body["rows"] = request_rows(rows);
  // The ledger accepts a title twice, so a lagging node must not report it as absent.
  const Freshness freshness = kind.find("title") != nullptr ? Freshness::kLatest : Freshness::kCurrent;
  CIRCULA_TRY(const auto answer,
              importer.client.post_bytes("/v1/imports/plan", crypto::as_bytes(boost::json::serialize(body)),
                                         freshness));
  plan.now_ms = number_at(answer, "now_ms");
  imports::PlanRequest request{kind,        labels,           importer.chain_id, importer.home.settings.oid,
                               plan.now_ms, options.language, options.fixes,     options.has_exact_numbers};
  imports::survey_rows(request, array_at(body, "rows"));
  KnownFacts known = facts_in(answer);
  const std::size_t supplied = known.size();
  const imports::Facts facts = [&known](const std::string& key) { return known[key]; };
  for (const InputRow& row : rows.first(array_at(body, "rows").size()))
    plan.rows.push_back(imports::plan_row(request, facts, row.cells));
  if (known.size() == supplied) return {};
  return error(Code::E_UNAVAILABLE,
               "the node did not return the state that this import requires; use the same release of circula "
               "as the node");
}

// All duplicates are held back, so that the result does not depend on their order.
void add_sheet_problems(const InputSheet& sheet, const std::string& language, SheetPlan& plan) {
  std::map<std::string, std::vector<std::size_t>> rows_with;
  for (std::size_t at = 0; at < plan.rows.size(); ++at) {
    for (const imports::RowKey& one : plan.rows[at].keys) rows_with[one.key].push_back(at);
  }
  for (std::size_t at = 0; at < plan.rows.size(); ++at) {
    imports::RowPlan& row = plan.rows[at];
    for (const imports::Problem& problem : sheet.rows[at].problems) {
      // The reader knows why it could not convert a cell, whereas the planner sees only the text.
      std::erase_if(row.problems, [&](const imports::Problem& one) {
        return one.column == problem.column && !one.column.empty();
      });
      imports::add_problem(row.problems, problem);
    }
    const auto shared = std::ranges::find_if(row.keys, [&](const imports::RowKey& one) {
      return rows_with[one.key].front() != rows_with[one.key].back();
    });
    if (shared == row.keys.end()) continue;
    // The first row's spelling gives all of them the same message.
    const auto* cell = sheet.rows[rows_with[shared->key].front()].cells.if_contains(shared->column);
    const auto texts =
        cell == nullptr ? std::vector<std::string>() : imports::cell_texts(*cell, language).texts;
    imports::add_problem(row.problems,
                         {shared->column, "duplicate", texts.empty() ? row.label : texts.front()});
  }
}

}  // namespace

Result<Importer> Importer::connect(Shell& shell) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  const auto chain = crypto::fixed_from_hex<crypto::Digest>(home.settings.chain_id);
  if (!chain)
    return error(Code::E_USAGE, "this home has no chain id; set it with `circula context set --chain HEX`");
  CIRCULA_TRY(client.open_session());
  CIRCULA_TRY(const auto organisation, client.get("/v1/subjects/org/" + home.settings.oid));
  std::vector<std::string> roles;
  for (const auto& role : array_at(object_at(organisation, "fields"), "kinds")) {
    if (role.is_string()) roles.emplace_back(role.get_string());
  }
  return Importer{shell, std::move(client), std::move(home), *chain, std::move(roles)};
}

Result<SheetPlan> plan_sheet(Importer& importer, const imports::Kind& kind, const InputSheet& sheet,
                             const PlanOptions& options) {
  SheetPlan plan;
  while (plan.rows.size() < sheet.rows.size()) {
    CIRCULA_TRY(
        plan_next_rows(importer, kind, std::span(sheet.rows).subspan(plan.rows.size()), options, plan));
  }
  add_sheet_problems(sheet, options.language, plan);
  return plan;
}

Result<void> keep_recorded_reversals(Importer& importer, const imports::Kind& kind, InputSheet& sheet) {
  const auto is_ordinary = [](const InputRow& row) { return !row.cells.contains(imports::kReversalCell); };
  const auto tail = std::ranges::stable_partition(sheet.rows, is_ordinary);
  const InputSheet reversals{{tail.begin(), tail.end()}};
  sheet.rows.erase(tail.begin(), tail.end());
  CIRCULA_TRY(const auto plan, plan_sheet(importer, kind, reversals, {}));
  for (std::size_t at = 0; at < plan.rows.size(); ++at) {
    if (plan.rows[at].problems.empty()) continue;
    sheet.rows.push_back(reversals.rows[at]);
    sheet.reading.skipped["reversed"].erase(reversals.rows[at].number);
  }
  std::erase_if(sheet.reading.skipped, [](const auto& reason) { return reason.second.empty(); });
  std::ranges::stable_sort(sheet.rows, {}, &InputRow::number);
  return {};
}

void show_progress(Shell& shell, const std::string& activity, std::size_t before, std::size_t done,
                   std::size_t total) {
  constexpr std::size_t kStep = 1'000;
  if (done == total || before / kStep != done / kStep)
    shell.terminal().note(fmt::format("  {} {}/{}", activity, done, total));
}

}  // namespace circula::cli::importing
