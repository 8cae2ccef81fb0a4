// An asset is identified by its id, or else by its applicant and its title or content.
#include "ledger/assets/title.pb.h"
#include "node/imports/titles.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kAssetRecord{6}, kTitleUpdateRecord{7}, kTitleDecisionRecord{8, 2};

std::optional<ledger::ObjectId> find_asset(Row& row, const std::string& owner) {
  const auto id = find_title(row, ledger::ObjectKind::kAsset, owner);
  const auto* content = row.value("content");
  if (content == nullptr || row.value("ledger_id") != nullptr) return id;
  const auto digest = crypto::from_hex(content->at("digest").as_string());
  row.plan.keys.push_back({"content", same_content_key(owner, crypto::as_text(*digest))});
  if (id) return id;
  const auto renamed = titled_ids(row, row.plan.keys.back().key);
  return renamed.empty() ? std::nullopt : std::optional(renamed.front());
}

void plan_new_asset(Row& row, const std::string& owner) {
  proto::AssetRegister body;
  proto::AssetDescription& description = *body.mutable_description();
  row.fill("asset", description, true);
  if (row.value("source") != nullptr) row.fill("source", *description.add_sources(), true);
  const bool is_personal = description.personal_information() > proto::PERSONAL_INFORMATION_ANONYMISED;
  if (description.has_content() && is_personal != description.content().salted())
    row.report("content", "salted");
  plan_registration(row, owner, kAssetRecord, body);
}

// The registrar approves a pending request only if it matches the row.
void plan_asset_change(Row& row, const proto::AssetState& state, const proto::TitleUpdate& update) {
  if (!row.has_feature(ledger::Feature::kTitles)) return row.report("", "change_rules");
  const auto title =
      row.read<proto::TitleState>(ledger::title_key(ledger::short_id(update.change().subject())))
          .value_or(proto::TitleState());
  for (const std::string& id : title.title_requests()) {
    const auto request =
        row.read<proto::TitleRequestState>(ledger::title_request_key(crypto::to_hex(crypto::as_bytes(id))));
    if (!request || !request->has_change()) continue;
    if (!is_same(request->change(), update.change())) return row.wait("other_change");
    proto::TitleDecision decision;
    decision.mutable_answer()->set_title_request(id);
    return send_as_registrar(row, "approve", state.registrar(), kTitleDecisionRecord, decision);
  }
  row.send("change", state.applicant(), kTitleUpdateRecord, update);
}

}  // namespace

void plan_asset(Row& row) {
  const std::string owner = row.owner();
  if (owner.empty()) return;
  const auto id = find_asset(row, owner);
  if (!id) return owner == row.request.caller ? plan_new_asset(row, owner) : row.wait("owner");
  const auto state = row.read<proto::AssetState>(ledger::asset_key(*id));
  if (!state || state->applicant() != owner) return row.report("ledger_id", "id", row.text("ledger_id"));
  row.identify(ledger::ObjectKind::kAsset, *id);
  const TitleProgress progress(*state);
  if (progress.has_ended(row.now_s())) return row.wait("ended");

  proto::TitleUpdate update;
  update.mutable_change()->set_subject(std::string(id->text()));
  proto::AssetDescription& wanted = *update.mutable_change()->mutable_description() = state->description();
  row.fill("asset", wanted, false);
  row.check_unchanged(state->description(), wanted, {"content", "grade", "personal_information", "rights"});
  const proto::AssetSource source = wanted.sources().empty() ? proto::AssetSource() : wanted.sources(0);
  proto::AssetSource wanted_source = source;
  row.fill("source", wanted_source, false);
  row.check_unchanged(source, wanted_source, {"source"});
  // An application cannot change, so differences wait for the certificate.
  if (progress.is_pending()) return plan_certification(row, *id, owner, progress);
  if (!is_same(wanted, state->description())) plan_asset_change(row, *state, update);
}

}  // namespace circula::node::imports
