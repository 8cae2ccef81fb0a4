#include "ledger/assets/product.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/cleared_titles.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/lent_rights.h"
#include "ledger/assets/operated.h"
#include "ledger/assets/pledged_shares.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/royalties.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_request.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/identity.h"
#include "ledger/values/apportion.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kProductTitleBytesMax = 200;

constexpr std::uint16_t kEffectVersionOpened = 1401;
constexpr std::uint16_t kEffectVersionMade = 1402;
constexpr std::uint16_t kEffectRetired = 1403;
constexpr std::uint16_t kEffectListingsCounted = 1404;

// What the body alone decides.
Result<void> check_description(std::uint32_t rules, const proto::ProductDescription& description,
                               const std::string& field) {
  if (description.kind() == proto::PRODUCT_KIND_UNSPECIFIED)
    return error(Code::E_FORMAT, "the product requires a kind", field + ".kind");
  if (description.title().empty())
    return error(Code::E_FORMAT, "the product requires a name", field + ".title");
  if (auto good = check_name(rules, description.title(), kProductTitleBytesMax, field + ".title"); !good)
    return good;
  if (auto good = check_inputs(rules, description, field); !good) return good;
  if (auto good = check_data_digest(description.process(), field + ".process"); !good) return good;
  if (description.has_schema()) {
    if (auto good = check_data_digest(description.schema(), field + ".schema"); !good) return good;
  }
  if (description.grade() < 1 || description.grade() > kGradeCore)
    return error(Code::E_FORMAT, UserMessage("the grade must be 1 to 6, not {}", description.grade()),
                 field + ".grade");
  if (description.personal_information() == proto::PERSONAL_INFORMATION_UNSPECIFIED)
    return error(Code::E_FORMAT, "specify whether the product contains personal information",
                 field + ".personal_information");
  if (description.unit() == proto::PRODUCT_UNIT_UNSPECIFIED)
    return error(Code::E_FORMAT, "the product requires a unit of sale", field + ".unit");
  if (description.sla().availability_ppm() <= kWholePpm) return {};
  return error(Code::E_FORMAT, "availability must not exceed 1,000,000 ppm", field + ".sla.availability_ppm");
}

// What is asked of every version once its inputs are known.
Result<void> check_grade(const Execution& execution, const proto::ProductDescription& description,
                         const Lineage& lineage, const std::string& field) {
  if (description.grade() == kGradeCore)
    return error(Code::E_CORE_DATA, "core data (grade 6) cannot be registered", field + ".grade");
  if (execution.rules().has(Feature::kSecurityGates)) return {};
  if (!is_impersonal(description.personal_information()))
    return error(Code::E_NO_BASIS, "no lawful basis is recorded for the personal information",
                 field + ".personal_information");
  if (description.grade() >= lineage.grade) return {};
  return error(Code::E_GRADE_LOWERED,
               UserMessage("the grade must be at least {}, the grade of an input", lineage.grade),
               field + ".grade");
}

// Writes a version and its head. `state` is the head before it.
void write_version(Execution& execution, const ShortId& product, const proto::ProductDescription& description,
                   const Lineage& lineage, proto::ProductState state) {
  const std::uint32_t version = state.versions() + 1;
  state.set_kind(description.kind());
  state.set_title(description.title());
  state.set_versions(version);
  state.set_grade(std::max(state.grade(), description.grade()));
  proto::ProductVersionOpened opened;
  opened.set_maker(state.maker());
  opened.set_version(version);
  opened.set_title(state.title());
  opened.set_grade(state.grade());
  execution.change(product_key(product), kEffectVersionOpened, opened, state);

  proto::ProductVersionMade made;
  *made.mutable_description() = description;
  made.set_depth(lineage.depth);
  for (const std::string& ancestor : lineage.ancestors) made.add_ancestors(ancestor);
  proto::ProductVersionState says;
  *says.mutable_description() = description;
  says.set_depth(lineage.depth);
  *says.mutable_ancestors() = made.ancestors();
  execution.change(product_key(product, version), kEffectVersionMade, made, says);
}

Result<void> register_product(Execution& execution, const proto::ProductRegister& body) {
  const std::string field = "register.description";
  const proto::ProductDescription& description = body.description();
  const std::string& maker = execution.author_oid();
  const ShortId id = execution.new_id();
  if (auto good = check_description(execution.rules().number(), description, field); !good) return good;
  if (auto signed_by = require_for_grade(execution, maker, description.grade(), "author"); !signed_by)
    return signed_by;
  const auto lineage = trace_lineage(execution, id, maker, description, field);
  if (!lineage) return lineage.error();
  if (read_registered(execution, id))
    return error(Code::E_DUPLICATE,
                 UserMessage("{} or an asset with the same id already exists", product_key(id)));
  CIRCULA_TRY(check_grade(execution, description, *lineage, field));
  CIRCULA_TRY(protect_version(execution, id, 1, description, *lineage, field));
  CIRCULA_TRY(assign_to_operation(execution, id, 1, maker, description, field));
  CIRCULA_TRY(record_royalties(execution, id, description, *lineage, field + ".inputs"));
  proto::ProductState state;
  state.set_maker(maker);
  state.set_status(proto::ASSET_STATUS_APPLIED);
  if (execution.rules().has(Feature::kTitles)) {
    proto::TitleState title = applied_title(execution, maker);
    for (const proto::RightKind right : kRightKinds) title.add_rights(right);
    if (auto noted = note_licensed(title, lineage->licensed, field + ".inputs"); !noted) return noted;
    write_title(execution, id, kEffectTitleApplied, title);
  }
  note_use(execution, lineage->licensed, maker);
  write_version(execution, id, description, *lineage, std::move(state));
  return {};
}

Result<void> check_still_made(const proto::ProductState& state, const std::string& field) {
  if (state.retired()) return error(Code::E_STATE, "the product is retired", field);
  if (state.status() == proto::ASSET_STATUS_REFUSED || state.status() == proto::ASSET_STATUS_REVOKED ||
      state.status() == proto::ASSET_STATUS_CANCELLED)
    return error(Code::E_STATE, "the product's registration was refused, revoked or cancelled", field);
  return {};
}

Result<void> permit_product_change(Execution& execution, const std::string& product, std::string_view field) {
  if (!execution.rules().has(Feature::kGuardedProducts)) return {};
  return execution.permit(Action::kChange, Target::newest(short_id(product)), field);
}

// Transfers and standalone licences cover all versions. REQUIRES: the new version is written.
Result<void> check_extended_product(Execution& execution, const ShortId& id, std::uint32_t version,
                                    const std::string& field) {
  if (!execution.rules().has(Feature::kFrozenDerivatives)) return {};
  if (version > kProductVersionsMax ||
      upstream_titles(execution, Target::title(id)).size() > kProductAncestorsMax)
    return error(Code::E_LIMIT,
                 "a product can have at most 1,024 versions, with 256 upstream titles in total; register a "
                 "new product",
                 field);
  const proto::TitleState title = title_of(execution, must(read_registered(execution, id)));
  const auto is_current = [&](const proto::LentRight& lent) { return execution.time_s() < lent.to_s(); };
  if (std::ranges::none_of(title.lent(), is_current)) return {};
  return check_clean_lineage(execution, Target::at_version(id, version), field);
}

Result<void> make_version(Execution& execution, const proto::ProductVersion& body) {
  const std::string field = "version.description";
  const proto::ProductDescription& description = body.description();
  if (auto good = check_description(execution.rules().number(), description, field); !good) return good;
  auto state = execution.find_object<proto::ProductState>(body.product(), "version.product");
  if (!state) return state.error();
  const std::uint32_t grade = std::max(state->grade(), description.grade());
  if (auto signed_by = require_for_grade(execution, state->maker(), grade, "version.product"); !signed_by)
    return signed_by;
  // The certificate covers every version, and the grade binds whoever sells it.
  if (state->status() == proto::ASSET_STATUS_CERTIFIED) {
    auto held = require_operators(execution, body.product(), grade, kExecutive, "version.product");
    if (!held) return held;
    // A version can burden the whole product with royalties and gates.
    const Registered product(short_id(body.product()), *state);
    CIRCULA_TRY(require_signers_lenders(execution, product.id(), "version.product"));
    CIRCULA_TRY(require_signers_transferees(execution, product, "version.product"));
  }
  CIRCULA_TRY(permit_product_change(execution, body.product(), "version.product"));
  if (description.kind() != state->kind())
    return error(Code::E_REF, "the product's kind cannot change between versions", field + ".kind");
  const ShortId id = short_id(body.product());
  // Otherwise a version could shed the freezes and gates of the data that the product has been made of.
  if (description.inputs().empty() && !is_only_described(execution, id, state->versions()))
    return error(Code::E_FORMAT, "the product requires at least one input", field + ".inputs");
  const auto lineage = trace_lineage(execution, id, state->maker(), description, field);
  if (!lineage) return lineage.error();
  if (auto good = check_still_made(*state, "version.product"); !good) return good;
  if (body.version() != state->versions() + 1)
    return error(Code::E_VERSION,
                 UserMessage("the next version must be {}, not {}", state->versions() + 1, body.version()),
                 "version.version");
  CIRCULA_TRY(check_grade(execution, description, *lineage, field));
  CIRCULA_TRY(protect_version(execution, id, body.version(), description, *lineage, field));
  CIRCULA_TRY(assign_to_operation(execution, id, body.version(), state->maker(), description, field));
  CIRCULA_TRY(
      execution.permit(Action::kAddVersion, Target::at_version(id, body.version()), field + ".inputs"));
  CIRCULA_TRY(record_royalties(execution, id, description, *lineage, field + ".inputs"));
  if (!lineage->licensed.empty()) {
    proto::TitleState title = title_of(execution, Registered(id, *state));
    if (auto noted = note_licensed(title, lineage->licensed, field + ".inputs"); !noted) return noted;
    write_title(execution, id, kEffectTitleLicensed, title);
    note_use(execution, lineage->licensed, state->maker());
  }
  write_version(execution, id, description, *lineage, *std::move(state));
  return check_extended_product(execution, id, body.version(), field + ".inputs");
}

// What was never certified is an application withdrawn; a certified product keeps its certificate and its
// rights, for what was sold.
Result<void> retire(Execution& execution, const proto::ProductRetire& body) {
  auto state = execution.find_object<proto::ProductState>(body.product(), "retire.product");
  if (!state) return state.error();
  if (auto signed_by = require_for_grade(execution, state->maker(), state->grade(), "retire.product");
      !signed_by)
    return signed_by;
  if (state->status() == proto::ASSET_STATUS_CERTIFIED) {
    auto held =
        require_operators(execution, body.product(), state->grade(), kExecutive, "retire.product", kWholePpm);
    if (!held) return held;
    CIRCULA_TRY(require_signers_transferees(execution, Registered(short_id(body.product()), *state),
                                            "retire.product"));
  }
  CIRCULA_TRY(permit_product_change(execution, body.product(), "retire.product"));
  CIRCULA_TRY(execution.permit(Action::kRetire, Target::title(short_id(body.product())), "retire.product"));
  if (state->retired()) return error(Code::E_STATE, "the product is retired", "retire.product");
  if (state->live_listings() > 0)
    return error(
        Code::E_IN_USE,
        UserMessage("the product still has live listings ({}); delist it first", state->live_listings()),
        "retire.product");
  state->set_retired(true);
  if (state->status() == proto::ASSET_STATUS_CERTIFIED)
    record_retirement(execution, short_id(body.product()));
  const bool waits =
      state->status() == proto::ASSET_STATUS_APPLIED || state->status() == proto::ASSET_STATUS_NOTICE;
  if (waits) state->set_status(proto::ASSET_STATUS_CANCELLED);
  if (waits && execution.rules().has(Feature::kTitles)) {
    const Registered product(short_id(body.product()), *state);
    end_title(execution, product.id(), title_of(execution, product));
  }
  execution.change(product_key(short_id(body.product())), kEffectRetired, proto::ProductRetired(), *state);
  return {};
}

Result<void> apply_product(Execution& execution, const proto::Product& body) {
  ClearedTitles cleared(execution);
  switch (body.op_case()) {
    case proto::Product::kRegister:
      return register_product(execution, body.register_());
    case proto::Product::kVersion:
      return make_version(execution, body.version());
    case proto::Product::kRetire:
      return retire(execution, body.retire());
    case proto::Product::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kProductRecords[] = {
    record_type<proto::Product, apply_product>(14, 1, "PRODUCT").with(kByGrade)};
constexpr EffectType kProductEffects[] = {
    effect_type<proto::ProductVersionOpened>(kEffectVersionOpened, "version opened"),
    effect_type<proto::ProductVersionMade>(kEffectVersionMade, "version made"),
    effect_type<proto::ProductRetired>(kEffectRetired, "retired"),
    effect_type<proto::ProductListingsCounted>(kEffectListingsCounted, "listings counted"),
};
constexpr SubjectFields kProductSubjects[] = {
    subject_fields<proto::ProductState>(SubjectKind::kProduct, "product/", title_at_stake, 1),
    subject_fields<proto::ProductVersionState>(SubjectKind::kProduct, "product/", title_at_stake, 2),
};

}  // namespace

const Family kProductFamily = {"product", kProductRecords, kProductEffects, kProductSubjects, {}};

bool is_only_described(Execution& execution, const ShortId& product, std::uint32_t version) {
  return execution.must_read<proto::ProductVersionState>(product_key(product, version))
      .description()
      .inputs()
      .empty();
}

void adjust_product_listings(Execution& execution, const ShortId& product, int by) {
  auto state = execution.must_read<proto::ProductState>(product_key(product));
  state.set_live_listings(state.live_listings() + static_cast<std::uint32_t>(by));
  proto::ProductListingsCounted effect;
  effect.set_live_listings(state.live_listings());
  execution.change(product_key(product), kEffectListingsCounted, effect, state);
}

}  // namespace circula::ledger
