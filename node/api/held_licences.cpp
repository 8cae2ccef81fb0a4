#include "node/api/held_licences.h"

#include <ranges>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/lending.pb.h"
#include "node/api/standing.h"
#include "node/api/subscription_view.h"
#include "node/api/subscriptions.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::Result;
using ledger::SubjectKey;
using ledger::SubjectKind;
using LicensedTitles = std::map<SubjectKey, ledger::ShortId>;  // by licence

ledger::Bytes held_licence_row(const std::string& licensee, std::string_view key = {}) {
  ledger::Bytes row{'l'};
  crypto::put_bytes(row, licensee);
  crypto::put_u8(row, 0);
  crypto::put_bytes(row, key);
  return row;
}

class HeldLicencesView final : public views::View {
 public:
  [[nodiscard]] std::string_view version() const override { return "held licences 1"; }
  [[nodiscard]] bool follows(SubjectKind kind) const override {
    return kind == SubjectKind::kLicence || kind == SubjectKind::kGrant;
  }
  [[nodiscard]] Result<void> note(const views::Change& change, ledger::WriteBehind& rows) override {
    const ledger::proto::LicenceState licence = change.subject.kind == SubjectKind::kGrant
                                                    ? as_licence(change.fields<ledger::proto::GrantState>())
                                                    : change.fields<ledger::proto::LicenceState>();
    ledger::proto::LicenceState kept;
    kept.set_product(licence.product());
    kept.set_status(licence.status());
    kept.mutable_terms()->set_from_s(licence.terms().from_s());
    kept.mutable_terms()->set_to_s(licence.terms().to_s());
    const ledger::Bytes row = held_licence_row(licence.licensee(), change.key);
    ledger::WriteBatch batch;
    if (licence.status() == ledger::proto::LICENCE_STATUS_TERMINATED ||
        licence.status() == ledger::proto::LICENCE_STATUS_ENDED)
      batch.remove(row);
    else
      batch.put(row, crypto::as_bytes(kept.SerializeAsString()));
    rows.publish(batch);
    return {};
  }
};

Result<LicensedTitles> active_licences(const ledger::WriteBehind& rows, const std::string& holder,
                                       ledger::Seconds now_s) {
  const ledger::Bytes prefix = held_licence_row(holder);
  LicensedTitles active;
  ledger::proto::LicenceState licence;
  const auto add = [&](ledger::ByteView row, ledger::ByteView value) {
    if (licence.ParseFromArray(value.data(), static_cast<int>(value.size())) &&
        licence_standing(licence, now_s) == "active")
      active.emplace_hint(active.end(), crypto::as_text(row.subspan(prefix.size())),
                          ledger::short_id(licence.product()));
    return true;
  };
  CIRCULA_TRY(rows.scan(ledger::KeyRange::prefix(prefix), ledger::Direction::kForward, add));
  return active;
}

Answer count_held_licences(Context& context, const Request& request, views::HeldViews& rows) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  const std::string& holder = caller.oid();
  if (holder.empty()) return Caller::not_party();
  const auto now_s = static_cast<ledger::Seconds>(backend.status().ledger_time_ms / 1000);
  CIRCULA_TRY(auto active, active_licences(rows, holder, now_s));
  CIRCULA_TRY(const auto monthly, monthly_contracts_of(rows, holder));
  rows.release();
  // The licence of an API outlasts its paid months.
  SubscriptionReader subscriptions(backend, caller, monthly_contracts(context.followed));
  for (const ledger::ShortId& contract : monthly) {
    const SubjectKey key = ledger::licence_key(contract);
    if (!active.contains(key)) continue;
    CIRCULA_TRY(const auto* paid, subscriptions.of(key));
    if (paid != nullptr && paid->terms.front().is_api && subscription_status(*paid, now_s) == "ended")
      active.erase(key);
  }
  boost::json::array titles;
  for (const ledger::ShortId& id : std::ranges::to<std::set>(active | std::views::values)) {
    CIRCULA_TRY(const auto product, backend.subject(ledger::product_key(id)));
    titles.emplace_back(
        ledger::object_text(product ? ledger::ObjectKind::kProduct : ledger::ObjectKind::kAsset, id));
  }
  return json_answer({{"active", active.size()}, {"titles", std::move(titles)}});
}

}  // namespace

std::unique_ptr<views::View> held_licences_view() { return std::make_unique<HeldLicencesView>(); }

Routes held_licence_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/reports/licences",
           Visibility::party,
           {"countLicences", "Count the active licences that the caller holds", "HeldLicences"},
           when_followed(context, std::bind_front(count_held_licences, std::ref(*context))),
           {},
           {},
           {Code::E_NOT_PARTY, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
