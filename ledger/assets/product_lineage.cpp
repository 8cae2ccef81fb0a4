#include "ledger/assets/product_lineage.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/lent_rights.h"
#include "ledger/assets/operated.h"
#include "ledger/assets/product.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

std::string input_field(const std::string& field, int item) {
  return field + ".inputs[" + std::to_string(item) + "]";
}

// An application that was refused, or a certificate that was revoked, is no clean ground for another product.
bool may_stand(proto::AssetStatus status) {
  return status == proto::ASSET_STATUS_APPLIED || status == proto::ASSET_STATUS_NOTICE ||
         status == proto::ASSET_STATUS_CERTIFIED;
}

Result<void> check_own(Execution& execution, const Registered& input, const std::string& maker,
                       const std::string& field) {
  if (input.product() == nullptr || input.applicant() != maker)
    return error(Code::E_INPUT_BASIS, UserMessage("the input is not a product made by {}", maker),
                 field + ".basis");
  if (!may_stand(input.status()))
    return error(
        Code::E_INPUT_BASIS,
        UserMessage("the registration of {} was refused or has ended", title_in_error(execution, input)),
        field + ".subject");
  if (input.status() != proto::ASSET_STATUS_CERTIFIED) return {};
  const proto::RightState use = right_table(execution, input.id(), proto::RIGHT_KIND_USE);
  if (held_ppm(use, maker) > 0) return {};
  return error(Code::E_INPUT_BASIS, UserMessage("{} no longer holds a share of right U in the input", maker),
               field + ".subject");
}

Result<void> check_right(Execution& execution, const Registered& input, const std::string& maker,
                         const std::string& field) {
  if (!input.is_in_force(execution.time_s()))
    return error(Code::E_INPUT_BASIS,
                 UserMessage("{} has no certificate in force", title_in_error(execution, input)),
                 field + ".subject");
  const proto::RightState use = right_table(execution, input.id(), proto::RIGHT_KIND_USE);
  if (held_ppm(use, maker) > 0) return {};
  return error(Code::E_INPUT_BASIS, UserMessage("{} holds no share of right U in the input", maker),
               field + ".subject");
}

Result<void> check_licence(Execution& execution, const Registered& input, std::uint32_t version,
                           const std::string& maker, const std::string& field, Lineage& lineage) {
  if (!execution.rules().has(Feature::kStandaloneLicences))
    return error(Code::E_INPUT_BASIS, "licensed inputs require rules 2", field + ".basis");
  auto licensed = licensed_input(execution, input, maker, field);
  if (licensed) {
    lineage.licensed.push_back(*std::move(licensed));
    return {};
  }
  const bool can_be_purchased = input.product() != nullptr && input.is_in_force(execution.time_s());
  if (!can_be_purchased || !execution.rules().has(Feature::kPurchasedLicences)) return licensed.error();
  CIRCULA_TRY(execution.permit(Action::kUsePurchase, Target::at_version(input.id(), version).by(maker),
                               field + ".basis"));
  CIRCULA_TRY(auto purchased, use_purchased_input(execution, input, maker, field + ".basis"));
  lineage.licensed.push_back(std::move(purchased));
  return {};
}

// The current licence under which the maker operates a public resource.
std::optional<proto::LentRight> operator_licence(Execution& execution, const Registered& input,
                                                 const std::string& maker) {
  const auto operated = operated_title(execution, input.id()).value_or(proto::OperatedState());
  const auto row = std::ranges::find(operated.operators(), maker, &proto::ResourceOperator::operator_);
  if (row == operated.operators().end()) return std::nullopt;
  const proto::TitleState title = title_of(execution, input);
  const auto lent = std::ranges::find(title.lent(), row->grant(), &proto::LentRight::grant);
  if (lent == title.lent().end() || lent->to_s() <= execution.time_s()) return std::nullopt;
  return *lent;
}

Result<void> check_basis(Execution& execution, const Registered& input, const proto::ProductInput& named,
                         const std::string& maker, const std::string& field, Lineage& lineage) {
  const bool survives_retirement =
      named.basis() == proto::INPUT_BASIS_LICENCE && execution.rules().has(Feature::kPurchasedLicences);
  if (input.product() != nullptr && input.product()->retired() && !survives_retirement)
    return error(Code::E_INPUT_BASIS, UserMessage("{} is retired", title_in_error(execution, input)),
                 field + ".subject");
  // Otherwise an earlier licence or share would cancel the operation's royalty.
  if (const auto licence = operator_licence(execution, input, maker)) {
    if (named.basis() != proto::INPUT_BASIS_LICENCE)
      return error(Code::E_INPUT_BASIS, "an operator must use its resource with the basis licence",
                   field + ".basis");
    CIRCULA_TRY(auto licensed, licensed_input(execution, input, maker, field));
    licensed.set_royalty_ppm(licence->royalty_ppm());
    lineage.licensed.push_back(std::move(licensed));
    return {};
  }
  switch (named.basis()) {
    case proto::INPUT_BASIS_OWN:
      // What it owes for its data it owes for what it makes of them next.
      if (execution.rules().has(Feature::kStandaloneLicences)) {
        const proto::TitleState title = title_of(execution, input);
        lineage.licensed.insert(lineage.licensed.end(), title.licensed().begin(), title.licensed().end());
      }
      return check_own(execution, input, maker, field);
    case proto::INPUT_BASIS_RIGHT:
      return check_right(execution, input, maker, field);
    default:
      return check_licence(execution, input, named.version(), maker, field, lineage);
  }
}

// Adds what is below a version of a product.
Result<void> add_product(Execution& execution, const Registered& input, std::uint32_t version,
                         const std::string& field, Lineage& lineage) {
  const auto state = execution.read<proto::ProductVersionState>(product_key(input.id(), version));
  if (!state)
    return error(Code::E_NOT_FOUND,
                 UserMessage("{} has no version {}", title_in_error(execution, input), version),
                 field + ".version");
  if (state->description().inputs().empty())
    return error(
        Code::E_INPUT_BASIS,
        UserMessage("version {} of {} has no registered data", version, title_in_error(execution, input)),
        field + ".version");
  lineage.grade = std::max(lineage.grade, state->description().grade());
  lineage.depth = std::max(lineage.depth, state->depth() + 1);
  lineage.ancestors.insert(state->ancestors().begin(), state->ancestors().end());
  return {};
}

Result<void> add_input(Execution& execution, const proto::ProductInput& named, const std::string& maker,
                       const std::string& field, Lineage& lineage) {
  const auto input = find_registered(execution, named.subject(), field + ".subject");
  if (!input) return input.error();
  CIRCULA_TRY(execution.permit(Action::kDerive, Target::at_version(input->id(), named.version()).by(maker),
                               field + ".subject"));
  lineage.ancestors.insert(named.subject());
  if (input->product() == nullptr) {
    if (named.version() != 0)
      return error(Code::E_REF, "the input is an asset, so omit the version", field + ".version");
    lineage.grade = std::max(lineage.grade, input->grade());
    lineage.depth = std::max(lineage.depth, 1U);
  } else if (auto added = add_product(execution, *input, named.version(), field, lineage); !added) {
    return added;
  }
  return check_basis(execution, *input, named, maker, field, lineage);
}

Result<void> check_unrevoked(Execution& execution, const Target& target, const std::set<std::string>& below,
                             const std::string& field) {
  BarsOnInputs bars;
  for (const std::string& ancestor : below) {
    const auto found = read_registered(execution, short_id(ancestor));
    if (!found) continue;
    if (found->status() == proto::ASSET_STATUS_REVOKED)
      return error(Code::E_NOT_CERTIFIED,
                   UserMessage("the certificate of input {} was revoked", title_in_error(execution, *found)),
                   field);
    if (auto good = check_licences_stand(execution, *found, target, below, bars, field); !good) return good;
  }
  if (!execution.rules().has(Feature::kStandaloneLicences)) return {};
  const auto itself = read_registered(execution, target.id);
  return itself ? check_licences_stand(execution, *itself, target, below, bars, field) : Result<void>();
}

}  // namespace

Result<void> check_clean_lineage(Execution& execution, const Target& target, const std::string& field) {
  if (!execution.rules().has(Feature::kFullLineage)) return {};
  std::set<std::string> below;
  for (const ShortId& id : upstream_titles(execution, target)) below.emplace(id.text());
  return check_unrevoked(execution, target, below, field);
}

Result<void> check_ancestors(Execution& execution, Action action, const ShortId& product,
                             std::uint32_t version, const std::string& field) {
  const auto made = execution.read<proto::ProductVersionState>(product_key(product, version));
  if (!made) return error(Code::E_NOT_FOUND, "the product has no such version", field);
  CIRCULA_TRY(execution.permit(action, Target::at_version(product, version), field));
  if (execution.rules().has(Feature::kFullLineage))
    return check_clean_lineage(execution, Target::at_version(product, version), field);
  return check_unrevoked(execution, Target::at_version(product, version),
                         {made->ancestors().begin(), made->ancestors().end()}, field);
}

Result<void> check_inputs(std::uint32_t rules, const proto::ProductDescription& description,
                          const std::string& field) {
  if (description.inputs().empty() && !has_feature(rules, Feature::kDescribedProducts))
    return error(Code::E_FORMAT, "the product requires at least one input", field + ".inputs");
  if (description.inputs_size() > kProductInputsMax)
    return error(Code::E_LIMIT,
                 UserMessage("at most 16 inputs are allowed, not {}", description.inputs_size()),
                 field + ".inputs");
  std::int64_t weights = 0;
  for (int item = 0; item < description.inputs_size(); ++item) {
    const proto::ProductInput& input = description.inputs(item);
    const std::string at = input_field(field, item);
    if (input.subject().size() != ShortId::kSize)
      return error(Code::E_FORMAT, "the asset or product id must be 16 bytes", at + ".subject");
    if (item > 0 && input.subject() <= description.inputs(item - 1).subject())
      return error(Code::E_FORMAT, "inputs must be in ascending order, without duplicates", at + ".subject");
    if (input.basis() == proto::INPUT_BASIS_UNSPECIFIED)
      return error(Code::E_FORMAT, "the input requires a basis for its use", at + ".basis");
    if (input.weight_ppm() == 0)
      return error(Code::E_PPM, "the weight must be at least 1 ppm", at + ".weight_ppm");
    weights += input.weight_ppm();
  }
  if (weights <= kWholePpm) return {};
  return error(Code::E_PPM, UserMessage("the weights must total at most 1,000,000 ppm, not {}", weights),
               field + ".inputs");
}

Result<Lineage> trace_lineage(Execution& execution, const ShortId& product, const std::string& maker,
                              const proto::ProductDescription& description, const std::string& field) {
  Lineage lineage;
  for (int item = 0; item < description.inputs_size(); ++item) {
    const std::string at = input_field(field, item);
    if (auto added = add_input(execution, description.inputs(item), maker, at, lineage); !added)
      return added.error();
    // A later version may name a product that is made of an earlier one.
    if (lineage.ancestors.contains(std::string(product.text())))
      return error(Code::E_CYCLE, "the input is the product itself or is derived from it", at + ".subject");
    if (lineage.depth > kProductDepthMax)
      return error(Code::E_DEPTH, "the inputs are nested more than 8 levels deep", at + ".subject");
  }
  // An input may be made of this product in another version: it owes itself nothing.
  std::erase_if(lineage.licensed,
                [&](const proto::LicensedInput& licensed) { return licensed.input() == product.text(); });
  if (lineage.ancestors.size() > kProductAncestorsMax)
    return error(
        Code::E_LIMIT,
        UserMessage("at most 256 upstream assets and products are allowed, not {}", lineage.ancestors.size()),
        field + ".inputs");
  CIRCULA_TRY(check_freezes_reach(execution, lineage.ancestors, field + ".inputs"));
  return lineage;
}

}  // namespace circula::ledger
