#include "services/portal/saved_sales.h"

#include <fmt/format.h>

#include "client/text/document_text.h"
#include "client/text/terms.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/attestations/attestation.pb.h"
#include "ledger/members/terms.pb.h"
#include "ledger/values/object_id.h"
#include "services/portal/notices.h"
#include "services/portal/uploads.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kSaleBytesMax = 4 << 20, kSalesBytesMax = 64 << 20, kSaleBytesMin = 65'536;
constexpr std::int64_t kSaleLifetimeMs = 365 * kDayMs;

struct SellingStep {
  std::string action = {};  // empty unless the holders can continue
  std::string name = {};
  std::set<std::string> holders = {};
};

// A subject that does not exist has no fields. Any member can name one, and an error would hold up the change feed.
template <class State>
Result<State> state_or_empty(Nodes& nodes, const std::string& subject) {
  const auto answer = nodes.get("/v1/subjects/" + subject);
  if (answer) return decode_subject<State>(*answer);
  constexpr Code kLasting[] = {Code::E_REQUEST, Code::E_NOT_PARTY, Code::E_NOT_FOUND};
  return std::ranges::contains(kLasting, answer.error().code) ? Result<State>(State()) : answer.error();
}

Result<SellingStep> step_of_product(Nodes& nodes, const std::string& id) {
  namespace proto = ledger::proto;
  CIRCULA_TRY(const auto product, state_or_empty<proto::ProductState>(nodes, "product/" + id));
  if (product.status() != proto::ASSET_STATUS_CERTIFIED || product.retired() || product.live_listings() != 0)
    return SellingStep();
  CIRCULA_TRY(const auto terms, state_or_empty<proto::Terms>(nodes, "config/terms"));
  CIRCULA_TRY(const auto report,
              state_or_empty<proto::AttestationState>(
                  nodes, fmt::format("attestation/{}/compliance/{}", id, product.versions())));
  return SellingStep{
      terms.compliance_required() && !report.has_compliance() ? "sell_assessment" : "sell_listing",
      product.title()};
}

Result<SellingStep> next_selling_step(Nodes& nodes, const std::string& id) {
  const bool is_asset = id.starts_with("as-");
  SellingStep step;
  if (is_asset) {
    CIRCULA_TRY(const auto asset, state_or_empty<ledger::proto::AssetState>(nodes, "asset/" + id));
    if (asset.status() == ledger::proto::ASSET_STATUS_CERTIFIED)
      step = {"sell_product", asset.description().title()};
  } else {
    CIRCULA_TRY(step, step_of_product(nodes, id));
  }
  if (step.action.empty()) return step;
  CIRCULA_TRY(const auto right, state_or_empty<ledger::proto::RightState>(
                                    nodes, fmt::format("right/{}/{}", id, is_asset ? 'U' : 'O')));
  for (const ledger::proto::Holder& holder : right.holders()) step.holders.insert(holder.oid());
  return step;
}

void assign_selling_step(Sql& sql, const std::string& id, const std::string& oid, const SellingStep& step) {
  const std::string action = step.holders.contains(oid) ? step.action : "";
  if (sql.run(
          "UPDATE saved_sales SET action = ?1, since_ms = ?2 WHERE title = ?3 AND oid = ?4 AND action != ?1",
          action, now_ms(), id, oid) == 0 ||
      action.empty())
    return;
  const auto text = [&] {
    return tr("To do: {}", with_remark(word(output_language(), "task_actions", action), step.name));
  };
  notify(sql, oid, {text, "#/sell/" + id, true});
}

Result<std::string> title_in_path(const Call& call) {
  const std::string& id = call.request.params.at("title");
  if (ledger::parse_object_id(ledger::ObjectKind::kAsset, id) ||
      ledger::parse_object_id(ledger::ObjectKind::kProduct, id))
    return id;
  return error(Code::E_REQUEST, "expected the full id of an asset or a product", "title");
}

Answer get_saved_sale(const Call& call) {
  CIRCULA_TRY(const auto id, title_in_path(call));
  return call.site.store.read([&](Sql& sql) -> Answer {
    auto found =
        sql.texts("SELECT entries FROM saved_sales WHERE title = ? AND oid = ?", id, call.caller.oid);
    return found.empty() ? no_content() : node::Response::text(200, std::move(found.front()));
  });
}

Answer post_saved_sale(const Call& call) {
  CIRCULA_TRY(const auto id, title_in_path(call));
  if (std::ssize(call.request.body) > kSaleBytesMax)
    return error(Code::E_SIZE,
                 UserMessage("the body of this request can have at most {} bytes", kSaleBytesMax));
  const std::string entries(crypto::as_text(call.request.body));
  if (entries.empty()) return error(Code::E_REQUEST, UserMessage("{} is required", "body"), "body");
  const std::string& oid = call.caller.oid;
  const std::int64_t bytes = std::max(std::ssize(entries), kSaleBytesMin);
  CIRCULA_TRY(check_space(call.site, entries.size()));
  CIRCULA_TRY(call.site.store.write([&](Sql& sql) -> Result<int> {
    if (sql.number("SELECT sum(bytes) FROM saved_sales WHERE oid = ? AND title != ?", oid, id) + bytes >
        kSalesBytesMax)
      return error(
          Code::E_LIMIT,
          UserMessage(
              "an organisation can save at most {} MiB of applications; discard one that it no longer needs",
              kSalesBytesMax >> 20));
    return sql.run(
        "INSERT INTO saved_sales VALUES (?1, ?2, '', 0, ?3, ?4, ?5) ON CONFLICT DO UPDATE SET saved_ms = ?3, "
        "bytes = ?4, entries = ?5",
        id, oid, now_ms(), bytes, entries);
  }));
  // After the row exists, so that either this read or the change feed sees a certificate.
  CIRCULA_TRY(const auto step, next_selling_step(call.site.nodes, id));
  return call.site.store.write([&](Sql& sql) -> Answer {
    if (!step.action.empty()) assign_selling_step(sql, id, oid, step);
    return no_content();
  });
}

Answer delete_saved_sale(const Call& call) {
  CIRCULA_TRY(const auto id, title_in_path(call));
  return call.site.store.write([&](Sql& sql) -> Answer {
    sql.run("DELETE FROM saved_sales WHERE title = ? AND oid = ?", id, call.caller.oid);
    return no_content();
  });
}

}  // namespace

Result<void> review_saved_sales(Site& site, Nodes& nodes, api::Changes page) {
  std::map<std::string, std::vector<std::string>> sellers;  // by title
  CIRCULA_TRY(site.store.read([&](Sql& sql) -> Result<void> {
    for (const api::Change& change : page.changes()) {
      const std::string id = change.id().substr(0, change.id().find('/'));
      if ((id.starts_with("as-") || id.starts_with("pd-")) && !sellers.contains(id))
        sellers[id] = sql.texts("SELECT oid FROM saved_sales WHERE title = ?", id);
    }
    return {};
  }));
  for (const auto& [id, oids] : sellers) {
    if (oids.empty()) continue;
    CIRCULA_TRY(const auto step, next_selling_step(nodes, id));
    CIRCULA_TRY(site.store.write([&](Sql& sql) -> Result<void> {
      for (const std::string& oid : oids) assign_selling_step(sql, id, oid, step);
      return {};
    }));
  }
  return {};
}

void forget_old_sales(Sql& sql) {
  sql.run("DELETE FROM saved_sales WHERE saved_ms < ?", now_ms() - kSaleLifetimeMs);
}

std::vector<PortalRoute> saved_sale_routes() {
  return {{node::Method::get, "/v1/saved-sales/{title}", Need::kMember, &get_saved_sale},
          {node::Method::post, "/v1/saved-sales/{title}", Need::kWriter, &post_saved_sale},
          {node::Method::delete_, "/v1/saved-sales/{title}", Need::kWriter, &delete_saved_sale}};
}

}  // namespace circula::cli::portal
