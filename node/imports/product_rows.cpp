// A product is identified by its id, or else by its maker and title.
#include "ledger/assets/operated.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/members/terms.pb.h"
#include "node/imports/listing_rows.h"
#include "node/imports/titles.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kProductRecord{14};

// Ordered by id, as the ledger requires.
using InputAssets = std::map<std::string, proto::AssetState>;

InputAssets find_inputs(Row& row, const std::string& owner) {
  InputAssets assets;
  for (const auto& item : row.value("inputs")->as_array()) {
    const std::string name(item.as_string());
    const auto given = ledger::parse_object_id(ledger::ObjectKind::kAsset, name);
    const auto ids = given ? std::vector{*given} : titled_ids(row, titled_key("asset", owner, name));
    if (const auto asset =
            ids.size() == 1 ? row.read<proto::AssetState>(ledger::asset_key(ids.front())) : std::nullopt) {
      assets.emplace(ids.front().text(), *asset);
    } else {
      row.report("inputs", "input", name);
    }
  }
  return assets;
}

// The operator of a public resource must use its licence, even if it holds right U.
proto::InputBasis input_basis(Row& row, const std::string& owner, const ledger::ShortId& asset) {
  const auto use = row.read<proto::RightState>(ledger::right_key(asset, 'U'));
  const bool holds = use && std::ranges::count(use->holders(), owner, &proto::Holder::oid) != 0;
  const auto operated = row.read<proto::OperatedState>(ledger::operated_key(asset));
  const bool operates =
      operated && std::ranges::count(operated->operators(), owner, &proto::ResourceOperator::operator_) != 0;
  return holds && !operates ? proto::INPUT_BASIS_RIGHT : proto::INPUT_BASIS_LICENCE;
}

// Inputs have equal weights. Unless the row classifies the product, it inherits their highest classification.
void set_inputs(Row& row, const std::string& owner, proto::ProductDescription& product) {
  if (row.value("inputs") == nullptr) return;
  const InputAssets assets = find_inputs(row, owner);
  if (std::ranges::equal(assets, product.inputs(), {}, &InputAssets::value_type::first,
                         &proto::ProductInput::subject))
    return;
  product.clear_inputs();
  for (const auto& [id, asset] : assets) {
    const proto::AssetDescription& data = asset.description();
    if (!TitleProgress(asset).is_in_force(row.now_s()))
      row.report("inputs", "input_uncertified", data.title());
    proto::ProductInput& input = *product.add_inputs();
    input.set_subject(id);
    input.set_basis(input_basis(row, owner, ledger::short_id(id)));
    input.set_weight_ppm(static_cast<std::uint32_t>(1'000'000 / assets.size()));
    if (row.value("grade") == nullptr) product.set_grade(std::max(product.grade(), data.grade()));
    if (row.value("personal_information") == nullptr &&
        data.personal_information() > proto::PERSONAL_INFORMATION_ANONYMISED)
      product.set_personal_information(std::max(product.personal_information(), data.personal_information()));
  }
}

// An empty cell is more likely an oversight, so only a table without the column describes products.
bool only_describes(const Row& row) {
  return !row.has_column("inputs") && row.has_feature(ledger::Feature::kDescribedProducts);
}

void plan_new_product(Row& row, const std::string& owner) {
  proto::Product body;
  proto::ProductDescription& description = *body.mutable_register_()->mutable_description();
  *description.mutable_process() = text_digest(row.text("description"));
  row.fill("product", description, true);
  if (only_describes(row)) {
    // No asset supplies the classification, and it is not the import's to assume.
    row.require("grade");
    row.require("personal_information");
    if (description.personal_information() > proto::PERSONAL_INFORMATION_ANONYMISED)
      row.report("personal_information", "described_personal");
    // One seller would otherwise register an exchange's whole catalogue as its own.
    if (std::ranges::count(row.plan.fixed, "owner_name", &Problem::column) != 0) row.require("owner");
    row.note({"", "described"});
  } else {
    row.require("inputs");
  }
  set_inputs(row, owner, description);
  check_listing(row, owner);
  plan_registration(row, owner, kProductRecord, body);
}

// Empty if the newest version matches the row.
std::optional<proto::Product> next_version(Row& row, const ledger::ObjectId& id,
                                           const proto::ProductState& state) {
  const auto newest = row.read<proto::ProductVersionState>(ledger::product_key(id, state.versions()))
                          .value_or(proto::ProductVersionState());
  proto::Product body;
  proto::ProductVersion& version = *body.mutable_version();
  version.set_product(std::string(id.text()));
  version.set_version(state.versions() + 1);
  proto::ProductDescription& wanted = *version.mutable_description() = newest.description();
  row.fill("product", wanted, false);
  set_inputs(row, state.maker(), wanted);
  if (wanted.inputs().empty()) row.note({"", "described"});
  if (is_same(wanted, newest.description())) return std::nullopt;
  row.check_unchanged(newest.description(), wanted, {"kind"});
  return body;
}

}  // namespace

void plan_product(Row& row) {
  const std::string owner = row.owner();
  if (owner.empty()) return;
  const bool is_own = owner == row.request.caller;
  const auto id = find_title(row, ledger::ObjectKind::kProduct, owner);
  // An exchange that prepares a file for its sellers needs to see their problems.
  if (!id && (is_own || (only_describes(row) && row.exchange_of(owner) == row.request.caller)))
    plan_new_product(row, owner);
  if (!id &&
      row.read<proto::Terms>(ledger::config_key("terms")).value_or(proto::Terms()).compliance_required())
    row.note({"", "assessment"});
  if (!id && !is_own) {
    row.plan.step.reset();
    row.wait("owner");
  }
  if (!id) return;
  const auto state = row.read<proto::ProductState>(ledger::product_key(*id));
  if (!state || state->maker() != owner) return row.report("ledger_id", "id", row.text("ledger_id"));
  row.identify(ledger::ObjectKind::kProduct, *id);
  const TitleProgress progress(*state);
  if (state->retired() || progress.has_ended(row.now_s())) return row.wait("ended");

  // The listing is planned first, so that its problems appear before any earlier stage is sent.
  if (is_own) plan_listing(row, *id, *state);
  if (!is_own && state->live_listings() == 0) row.wait("owner");
  const auto version = next_version(row, *id, *state);
  if (!version && !progress.is_pending()) return;
  row.plan.step.reset();
  row.plan.waiting.clear();
  if (!version) return plan_certification(row, *id, owner, progress);
  row.send("version", owner, kProductRecord, *version);
}

}  // namespace circula::node::imports
