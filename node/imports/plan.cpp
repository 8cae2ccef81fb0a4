#include "node/imports/plan.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/values/calendar.h"
#include "node/imports/cell_text.h"
#include "node/imports/lost_digits.h"
#include "node/imports/payout_rows.h"
#include "node/imports/row.h"
#include "node/runtime/text_form.h"

namespace circula::node::imports {
namespace {

std::string lookup_key(std::string_view kind, std::string_view owner, std::string_view value) {
  crypto::Sha256 hash;
  hash.update(kind).update("/").update(owner).update("/").update(value);
  return std::string(kTitledPrefix) + crypto::to_hex(hash.finish().view().first(ledger::ObjectId::kSize));
}

}  // namespace

std::string titled_key(std::string_view kind, std::string_view owner, std::string_view title) {
  return lookup_key(kind, owner, one_form(title));
}

std::string same_content_key(std::string_view owner, std::string_view digest) {
  return lookup_key("content", owner, digest);
}

std::uint64_t records_created_at_ms(std::uint64_t now_ms) {
  const ledger::Seconds start =
      ledger::start_of_day(ledger::day_of(static_cast<ledger::Seconds>(now_ms / 1000)));
  return ledger::ledger_ms(std::max<ledger::Seconds>(start, 0));
}

bool PlanRequest::applies(std::string_view fix) const { return std::ranges::count(fixes, fix) != 0; }

std::string_view RowPlan::status() const {
  if (!problems.empty()) return "problem";
  if (step) return "ready";
  return waiting.empty() ? "done" : "waiting";
}

void survey_rows(PlanRequest& request, const boost::json::array& rows) {
  request.has_rounded_column = shows_rounding(request, rows);
  for (const boost::json::value& row : rows) {
    survey_payout(request, row.at("cells").as_object());
    const auto* cell = row.at("cells").as_object().if_contains("reference");
    for (const std::string& text :
         cell != nullptr ? cell_texts(*cell, request.language).texts : std::vector<std::string>())
      request.references.insert(crypto::to_hex(crypto::as_bytes(text_digest(clean_text(text)).digest())));
  }
}

RowPlan plan_row(const PlanRequest& request, const Facts& facts, const boost::json::object& cells) {
  static const std::map<std::string_view, void (*)(Row&)> planners{{"catalogue", &plan_entry},
                                                                   {"members", &plan_member},
                                                                   {"assets", &plan_asset},
                                                                   {"products", &plan_product},
                                                                   {"deposits", &plan_deposit}};
  Row row(request, facts, cells);
  planners.at(request.kind.name)(row);
  if (!row.plan.problems.empty()) {
    row.plan.step.reset();
    row.plan.waiting.clear();
  }
  return std::move(row.plan);
}

}  // namespace circula::node::imports
