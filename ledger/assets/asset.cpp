#include "ledger/assets/asset.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/cleared_titles.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/chain_family.h"
#include "ledger/values/classification_code.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kTitleBytesMax = 200;
constexpr std::size_t kSummaryBytesMax = 2000;
constexpr std::size_t kStandardBytesMax = 40;
// Lists that keep the asset's row within its 16 KiB.
constexpr int kSourcesMax = 16;
constexpr int kStandardsMax = 64;
constexpr int kEvidenceMax = 16;
constexpr std::uint32_t kSubjectBuckets[] = {0, 100, 1'000, 10'000, 100'000, 1'000'000};

bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }

Result<void> check_codes(std::uint32_t rules, const proto::AssetDescription& description) {
  if (auto good = check_region(rules, description.region(), "description.region"); !good) return good;
  if (auto good = check_industry(rules, description.industry(), "description.industry"); !good) return good;
  if (description.standards_size() > kStandardsMax)
    return error(Code::E_LIMIT,
                 UserMessage("at most 64 standards are allowed, not {}", description.standards_size()),
                 "description.standards");
  for (int item = 0; item < description.standards_size(); ++item) {
    const std::string field = "description.standards[" + std::to_string(item) + "]";
    if (auto good = check_standard(description.standards(item), field); !good) return good;
    if (item > 0 && description.standards(item) <= description.standards(item - 1))
      return error(Code::E_FORMAT, "standards must be in ascending order, without duplicates", field);
  }
  return {};
}

// Digests of data that hold no personal information are plain, so that the same content is known again; all
// others are salted, since a plain digest leaves personal data pseudonymous, not anonymous.
Result<void> check_content(const proto::AssetDescription& description) {
  const std::string field = "description.content";
  if (!description.has_content()) return error(Code::E_FORMAT, "the asset requires a content digest", field);
  if (auto good = check_data_digest(description.content(), field); !good) return good;
  const bool impersonal = is_impersonal(description.personal_information());
  if (impersonal && description.content().salted())
    return error(Code::E_FORMAT, "the digest must not be salted if the data contains no personal information",
                 field + ".salted");
  if (!impersonal && !description.content().salted())
    return error(Code::E_PI_FIELD, "the digest must be salted if the data contains personal information",
                 field + ".salted");
  return {};
}

Result<void> check_lists(const proto::AssetDescription& description) {
  if (description.sources_size() > kSourcesMax)
    return error(Code::E_LIMIT,
                 UserMessage("at most 16 sources are allowed, not {}", description.sources_size()),
                 "description.sources");
  for (int item = 0; item < description.sources_size(); ++item) {
    const std::string field = "description.sources[" + std::to_string(item) + "]";
    const proto::AssetSource& source = description.sources(item);
    if (source.how() == proto::SOURCE_KIND_UNSPECIFIED)
      return error(Code::E_FORMAT, "the source must specify how the data was obtained", field + ".how");
    if (!source.asset().empty() && source.asset().size() != ShortId::kSize)
      return error(Code::E_FORMAT, "the asset id must be 16 bytes", field + ".asset");
    if (!source.has_evidence()) continue;
    if (auto good = check_data_digest(source.evidence(), field + ".evidence"); !good) return good;
  }
  const auto& rights = description.rights_claimed();
  const bool ascending =
      std::adjacent_find(rights.begin(), rights.end(), std::greater_equal<>()) == rights.end();
  if (rights.empty() || rights[0] == proto::RIGHT_KIND_UNSPECIFIED || !ascending)
    return error(Code::E_FORMAT, "list at least one right, in ascending order and without duplicates",
                 "description.rights_claimed");
  if (description.evidence_size() > kEvidenceMax)
    return error(Code::E_LIMIT,
                 UserMessage("at most 16 items of evidence are allowed, not {}", description.evidence_size()),
                 "description.evidence");
  for (int item = 0; item < description.evidence_size(); ++item) {
    const std::string field = "description.evidence[" + std::to_string(item) + "]";
    if (auto good = check_data_digest(description.evidence(item), field); !good) return good;
  }
  return {};
}

}  // namespace

Result<void> check_standard(const std::string& code, const std::string& field) {
  if (auto good = check_text(code, kStandardBytesMax, field); !good) return good;
  const bool known = std::ranges::all_of(code, [](char c) {
    return is_digit(c) || is_capital(c) || c == '/' || c == ' ' || c == '-' || c == '.';
  });
  if (known && !code.empty() && is_capital(code.front()) && code.back() != ' ') return {};
  return error(Code::E_FORMAT, "expected a standard code such as GB/T 36344-2018", field);
}

Result<void> check_asset_description(std::uint32_t rules, const proto::AssetDescription& description) {
  if (description.asset_class() == proto::ASSET_CLASS_UNSPECIFIED)
    return error(Code::E_FORMAT, "the asset requires a class", "description.asset_class");
  if (description.form() == proto::ASSET_FORM_UNSPECIFIED)
    return error(Code::E_FORMAT, "the asset requires a data form", "description.form");
  if (description.title().empty())
    return error(Code::E_FORMAT, "the asset requires a name", "description.title");
  if (auto good = check_name(rules, description.title(), kTitleBytesMax, "description.title"); !good)
    return good;
  if (auto good = check_text(rules, description.summary(), kSummaryBytesMax, "description.summary"); !good)
    return good;
  if (auto good = check_codes(rules, description); !good) return good;
  if (description.grade() < 1 || description.grade() > kGradeCore)
    return error(Code::E_FORMAT, UserMessage("the grade must be 1 to 6, not {}", description.grade()),
                 "description.grade");
  if (description.personal_information() == proto::PERSONAL_INFORMATION_UNSPECIFIED)
    return error(Code::E_FORMAT, "specify whether the asset contains personal information",
                 "description.personal_information");
  if (description.asset_class() == proto::ASSET_CLASS_PERSONAL &&
      description.personal_information() == proto::PERSONAL_INFORMATION_NONE)
    return error(Code::E_FORMAT,
                 "personal data must be declared as containing personal information, or as anonymised",
                 "description.personal_information");
  if (std::ranges::find(kSubjectBuckets, description.data_subjects_bucket()) == std::end(kSubjectBuckets))
    return error(Code::E_FORMAT,
                 "the number of data subjects must be given as 0, 100, 1000, 10000, 100000 or 1000000",
                 "description.data_subjects_bucket");
  if (description.span_from_s() > description.span_to_s())
    return error(Code::E_FORMAT, "the time span ends before it starts", "description.span_to_s");
  if (description.update() == proto::UPDATE_RHYTHM_UNSPECIFIED)
    return error(Code::E_FORMAT, "the asset requires an update frequency", "description.update");
  if (description.has_schema()) {
    if (auto good = check_data_digest(description.schema(), "description.schema"); !good) return good;
  }
  if (auto good = check_content(description); !good) return good;
  return check_lists(description);
}

// A source that is an asset was certified and is in force, and the applicant may process it: it holds some of
// right U. That it once registered the source is not enough, since rights move. What is made of it is of its
// grade at least, or important data would lose its protection by being registered again.
Result<void> check_sources(Execution& execution, const proto::AssetDescription& description,
                           const std::string& applicant) {
  ClearedTitles cleared(execution);
  std::set<std::string> sources;
  for (int item = 0; item < description.sources_size(); ++item) {
    const std::string field = "description.sources[" + std::to_string(item) + "].asset";
    const proto::AssetSource& source = description.sources(item);
    if (source.asset().empty()) {
      if (source.how() != proto::SOURCE_KIND_DERIVED) continue;
      return error(Code::E_SOURCE, "a derived asset must specify its source asset", field);
    }
    const auto found = find_certified(execution, source.asset(), field, Code::E_SOURCE);
    if (!found) return error(Code::E_SOURCE, found.error().detail, field);
    if (found->asset() == nullptr)
      return error(Code::E_SOURCE, "the source is a product, so register the derived data as a product",
                   field);
    const proto::RightState use = right_table(execution, found->id(), proto::RIGHT_KIND_USE);
    if (held_ppm(use, applicant) == 0)
      return error(Code::E_SOURCE, UserMessage("{} holds no share of right U in the source", applicant),
                   field);
    CIRCULA_TRY(execution.permit(Action::kDerive, Target::title(found->id()).by(applicant), field));
    if (description.grade() < found->grade())
      return error(Code::E_GRADE_LOWERED,
                   UserMessage("the grade must be at least {}, the grade of a source", found->grade()),
                   "description.grade");
    if (is_less_personal(description.personal_information(),
                         found->asset()->description().personal_information()))
      return error(Code::E_GRADE_LOWERED,
                   "an asset cannot be less personal than its source; register de-identified or anonymised "
                   "data as a product",
                   "description.personal_information");
    sources.insert(source.asset());
  }
  return check_freezes_reach(execution, sources, "description.sources");
}

namespace {

bool is_derived(const proto::AssetDescription& description) {
  return std::ranges::any_of(description.sources(), [](const proto::AssetSource& source) {
    return source.how() == proto::SOURCE_KIND_DERIVED;
  });
}

// An application that was refused, or a certificate that was revoked, does not keep the content from whom it
// belongs to.
bool still_counts(Execution& execution, const SubjectKey& asset) {
  const auto state = execution.read<proto::AssetState>(asset);
  return state && state->status() != proto::ASSET_STATUS_REFUSED &&
         state->status() != proto::ASSET_STATUS_REVOKED && state->status() != proto::ASSET_STATUS_CANCELLED;
}

// A plain content digest is registered once on the chain, unless the asset is derived: then it is marked only
// when it is free.
Result<void> take_content(Execution& execution, const proto::AssetDescription& description,
                          const SubjectKey& asset) {
  if (description.content().salted()) return {};
  const SubjectKey key =
      unique_key("content", Digest::from(crypto::as_bytes(description.content().digest())));
  const auto taken = execution.read<proto::UniqueState>(key);
  if (taken && still_counts(execution, taken->subject())) {
    if (is_derived(description)) return {};
    return error(Code::E_DUP_CONTENT,
                 UserMessage("the content is already registered as {}", taken->subject()),
                 "description.content");
  }
  take_unique(execution, key, asset);
  return {};
}

// Since rules 2 several may have titles to the same data, and the registrar looks at them.
Result<void> list_title(Execution& execution, const proto::AssetDescription& description,
                        const proto::TitleState& title) {
  proto::TitleState state = title;
  *state.mutable_rights() = description.rights_claimed();
  state.set_data(description.content().digest());
  write_title(execution, execution.new_id(), kEffectTitleApplied, state);
  return {};
}

// An application of version 1 does not say what its products take the place of.
Result<void> check_claims(Execution& execution, const proto::AssetDescription& description) {
  if (!execution.rules().has(Feature::kTitles)) return {};
  const bool operates =
      std::ranges::find(description.rights_claimed(), static_cast<int>(proto::RIGHT_KIND_OPERATION)) !=
      description.rights_claimed().end();
  if (!operates || !has_published_source(description)) return {};
  return error(Code::E_RIGHT_SOURCE,
               "right O to published data requires a declaration that its products do not replace the "
               "source's; use `circula submit title apply`",
               "description.rights_claimed");
}

Result<void> register_asset(Execution& execution, const proto::AssetRegister& body) {
  const proto::AssetDescription& description = body.description();
  if (auto good = check_asset_description(execution.rules().number(), description); !good) return good;
  if (auto signed_by = require_for_grade(execution, execution.author_oid(), description.grade(), "author");
      !signed_by)
    return signed_by;
  if (auto good = check_claims(execution, description); !good) return good;
  return apply_for(execution, description,
                   execution.rules().has(Feature::kTitles) ? applied_title(execution, execution.author_oid())
                                                           : proto::TitleState());
}

constexpr RecordType kAssetRecords[] = {
    record_type<proto::AssetRegister, register_asset>(6, 1, "ASSET_REGISTER").with(kByGrade)};
constexpr EffectType kAssetEffects[] = {
    effect_type<proto::AssetRegistered>(kEffectAssetRegistered, "registered")};
constexpr SubjectFields kAssetSubjects[] = {
    subject_fields<proto::AssetState>(SubjectKind::kAsset, "asset/", title_at_stake)};

}  // namespace

const Family kAssetFamily = {"asset", kAssetRecords, kAssetEffects, kAssetSubjects, {}};

Result<void> apply_for(Execution& execution, const proto::AssetDescription& description,
                       const proto::TitleState& title) {
  const std::string& applicant = execution.author_oid();
  if (auto good = check_sources(execution, description, applicant); !good) return good;
  const SubjectKey key = asset_key(execution.new_id());
  if (read_registered(execution, execution.new_id()))
    return error(Code::E_DUPLICATE, UserMessage("{} or a product with the same id already exists", key));
  CIRCULA_TRY(check_registrable(execution, description));
  auto taken = execution.rules().has(Feature::kTitles) ? list_title(execution, description, title)
                                                       : take_content(execution, description, key);
  if (!taken) return taken;
  protect_asset(execution, description);

  proto::AssetRegistered effect;
  effect.set_applicant(applicant);
  *effect.mutable_description() = description;
  proto::AssetState state;
  state.set_applicant(applicant);
  *state.mutable_description() = description;
  state.set_status(proto::ASSET_STATUS_APPLIED);
  execution.change(key, kEffectAssetRegistered, effect, state);
  return {};
}

bool has_published_source(const proto::AssetDescription& description) {
  return std::ranges::any_of(description.sources(), [](const proto::AssetSource& source) {
    return source.how() == proto::SOURCE_KIND_PUBLIC;
  });
}

Result<void> check_registrable(const Execution& execution, const proto::AssetDescription& description) {
  if (description.grade() == kGradeCore)
    return error(Code::E_CORE_DATA, "core data (grade 6) cannot be registered", "description.grade");
  if (is_impersonal(description.personal_information()) || execution.rules().has(Feature::kSecurityGates))
    return {};
  return error(Code::E_NO_BASIS, "no lawful basis is recorded for the personal information",
               "description.personal_information");
}

bool is_impersonal(proto::PersonalInformation held) {
  return held == proto::PERSONAL_INFORMATION_NONE || held == proto::PERSONAL_INFORMATION_ANONYMISED;
}

Result<void> require_for_grade(Execution& execution, std::string_view oid, std::uint32_t grade,
                               std::string_view field) {
  if (auto signed_by = execution.require(oid, kCdo, field); !signed_by) return signed_by;
  if (grade < kGradeImportant) return {};
  return execution.require(oid, kOfficer, field);
}

}  // namespace circula::ledger
