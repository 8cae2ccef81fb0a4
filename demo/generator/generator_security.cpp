#include "demo/generator/generator_security.h"

#include <memory>

#include "demo/generator/generator_approvals.h"
#include "demo/generator/generator_assessments.h"
#include "demo/generator/generator_titles.h"
#include "ledger/duties/recall.pb.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;
using ledger::ShortId;

constexpr std::uint64_t kConsentingPersons = 60'000;  // two exports exceed the threshold for the exempt route
constexpr std::size_t kRecalledPortfolio = 9;
constexpr const char* kGovernedPurpose = "research";

struct GovernedTitle {
  ShortId id{};
  const GeneratedOrganisation* owner = nullptr;
};
struct GovernedLicence {
  ShortId id{};
  const GeneratedOrganisation* licensee = nullptr;
};

// Each public function is one day of the story.
class SecurityStory {
 public:
  explicit SecurityStory(GeneratorYearPlan& year) : year_(year) {}

  void register_personal_data() {
    proto::AssetDescription description = describe({"Transit card journeys", "乘车卡出行记录"}, 4);
    description.set_asset_class(proto::ASSET_CLASS_PERSONAL);
    description.set_personal_information(proto::PERSONAL_INFORMATION_PERSONAL);
    description.mutable_content()->set_salted(true);
    personal_ = register_asset(year_.member("vendor-b"), description);
    file_consent(0);
  }

  void deidentify() {
    deidentified_ = register_product(personal_, {"Commuter profiles", "通勤画像"},
                                     proto::PERSONAL_INFORMATION_DEIDENTIFIED);
    proto::Attest body = attestation_about(year_, ledger::title_scope(deidentified_.id, 1));
    body.mutable_deidentification();
    write_attestation(year_, body,
                      {&portfolio_assessor(year_, kVendorPortfolio).cdo(), &personal_.owner->cdo()});
  }

  void license_personal_data() {
    for (const GeneratedOrganisation* licensee : {&buyer(0), &buyer(1)}) {
      assess_risk(deidentified_, *licensee);
      personal_licences_.push_back(license(deidentified_, *licensee));
    }
    year_.diary.submit(licence_draft(deidentified_, buyer(1), "marketing"), Code::E_NO_BASIS,
                       "licence beyond the consent");
  }

  void export_below_threshold() {
    abroad_ = &admit_abroad("81", {"Mobility HK", "香港出行"});
    export_personal_data(*abroad_, proto::EXPORT_ROUTE_EXEMPT);
  }

  void export_above_threshold() {
    const GeneratedOrganisation& recipient = admit_abroad("82", {"Planning Macao", "澳门规划"});
    year_.diary.write(kGeneratedAttestType,
                      export_filing(deidentified_, recipient, proto::EXPORT_ROUTE_EXEMPT, kConsentingPersons),
                      {&personal_.owner->cdo()}, Code::E_ROUTE, "exempt export above the threshold");
    export_personal_data(recipient, proto::EXPORT_ROUTE_CONTRACT);
    year_.truth.labels["exports"].push_back(
        ledger::exports_key(personal_.owner->oid, ledger::year_key(year_.diary.now_s())));
  }

  // The first licensee leaves its erasure to a user of the demo.
  void withdraw_consent() {
    file_consent(140);
    proto::AttestationScope cause;
    cause.set_asset(bytes_of(personal_.id));
    for (std::size_t at = 1; at < personal_licences_.size(); ++at)
      plan_erasure(year_, 2, personal_licences_[at].id, *personal_licences_[at].licensee, cause);
  }

  void register_important_data() {
    important_ =
        register_asset(year_.member("provider"), describe({"Channel depth soundings", "航道水深测量"}, 5));
  }

  void license_important_data() {
    year_.diary.submit(licence_draft(important_, buyer(2)), Code::E_ASSESS_MISSING,
                       "important data without a risk assessment");
    assess_risk(important_, buyer(2));
    (void)license(important_, buyer(2));
    proto::Attest yearly = attestation_about(year_, ledger::organisation_scope(important_.owner->oid, 2022));
    yearly.mutable_yearly_risk();
    write_attestation(year_, yearly,
                      {&portfolio_assessor(year_, kProviderPortfolio).cdo(), &important_.owner->cdo()});
  }

  void ask_to_export_important_data() {
    assess_risk(important_, *abroad_);
    const proto::Attest body = export_filing(important_, *abroad_, proto::EXPORT_ROUTE_ASSESSMENT, 0);
    const crypto::SigningKey* exporter = &important_.owner->cdo();
    leave_in_inbox(
        year_,
        year_.diary.draft(kGeneratedAttestType, body, {exporter, &year_.member("regulator").officer()}),
        {exporter});
  }

  void register_unlawful_data() {
    unlawful_ = register_asset(portfolio_owner(year_.world, kRecalledPortfolio),
                               describe({"Forecourt camera logs", "场站摄像记录"}, 3));
  }

  void derive_from_unlawful_data() {
    derived_ = register_product(unlawful_, {"Driver visit patterns", "车主到访规律"},
                                proto::PERSONAL_INFORMATION_NONE);
  }

  void license_unlawful_data() {
    recalled_licences_ = {license(unlawful_, buyer(0)), license(derived_, buyer(3)),
                          license(derived_, buyer(4))};
  }

  void recall() {
    proto::RegEnforcement body;
    proto::RegRecall& order = *body.mutable_recall();
    order.set_subject(bytes_of(unlawful_.id));
    order.set_with_products(true);
    order.set_reason(year_.text({"The data contains undeclared number plates.", "数据含有未申报的车牌号。"}));
    *order.mutable_document() = generated_digest("recall");
    recall_ =
        object_of(year_.diary.write(33, body, {&year_.member("regulator").officer()}, Code::E_OK, {}, 2));
    proto::AttestationScope cause;
    cause.set_reg_order(bytes_of(recall_));
    plan_erasure(year_, 10, recalled_licences_[0].id, *recalled_licences_[0].licensee, cause);
    plan_erasure(year_, 31, recalled_licences_[1].id, *recalled_licences_[1].licensee, cause);
    year_.truth.labels["late"].push_back(recalled_licences_[1].licensee->oid);
    year_.truth.labels["overdue"].push_back(recalled_licences_[2].licensee->oid);
  }

  void seize() {
    const GeneratedOrganisation& regulator = year_.member("regulator");
    const GeneratedOrganisation& custodian = year_.member("department");
    proto::RegEnforcement body;
    proto::RegSeize& order = *body.mutable_seize();
    order.set_reg_order(bytes_of(recall_));
    order.set_from(unlawful_.owner->oid);
    order.set_to(custodian.oid);
    *order.mutable_document() = generated_digest("judgment");
    order.set_right(proto::RIGHT_KIND_OPERATION);
    const crypto::Digest record = year_.diary.write(
        33, body, {&regulator.officer(), &regulator.cdo(), &custodian.cdo()}, Code::E_OK, {}, 2);
    year_.truth.labels["seizure"].push_back(ledger::seizure_key(object_of(record)));
    year_.truth.holders[{unlawful_.id, 'O'}] = {{custodian.oid, ledger::kWholePpm}};
    year_.truth.moves[{unlawful_.id, 'O'}] = 2;
  }

 private:
  // Buyer 0 has a home in the demo.
  [[nodiscard]] const GeneratedOrganisation& buyer(std::size_t number) const {
    return *all_of_kind(year_.world, proto::ORG_KIND_BUYER).at(number);
  }

  const GeneratedOrganisation& admit_abroad(const char* region, const Bilingual& business) {
    proto::OrgProfile profile;
    profile.set_region(region);
    return admit_newcomer(year_, proto::ORG_KIND_BUYER, business, profile);
  }

  [[nodiscard]] proto::AssetDescription describe(const Bilingual& title, std::uint32_t grade) const {
    proto::AssetDescription description = plain_description(year_.seed, year_.text(title));
    description.set_grade(grade);
    description.add_standards("GB/T 38667-2020");  // data classification; claimed, but never attested
    return description;
  }

  GovernedTitle register_asset(const GeneratedOrganisation& owner,
                               const proto::AssetDescription& description) {
    const ShortId id = apply_for_title(year_, owner, description);
    certify_after_notice(year_, id, owner);
    return {id, &owner};
  }

  GovernedTitle register_product(const GovernedTitle& source, const Bilingual& title,
                                 proto::PersonalInformation personal) {
    proto::Product body;
    proto::ProductDescription& description = *body.mutable_register_()->mutable_description();
    description.set_kind(proto::PRODUCT_KIND_DATASET);
    description.set_title(year_.text(title));
    proto::ProductInput& input = *description.add_inputs();
    input.set_subject(bytes_of(source.id));
    input.set_basis(proto::INPUT_BASIS_RIGHT);
    input.set_weight_ppm(ledger::kWholePpm);
    *description.mutable_process() = generated_digest(description.title());
    description.set_grade(3);
    description.set_personal_information(personal);
    description.set_unit(proto::PRODUCT_UNIT_MONTH);
    const ShortId id = object_of(year_.diary.write(14, body, {&source.owner->cdo()}));
    ++year_.truth.counts["products"];
    certify_after_notice(year_, id, *source.owner);
    return {id, source.owner};
  }

  void file_consent(std::uint64_t withdrawn) {
    proto::Attest body = attestation_about(year_, ledger::title_scope(personal_.id));
    body.mutable_document()->set_salted(true);
    proto::BasisClaim& basis = *body.mutable_basis();
    basis.set_ground(proto::LEGAL_GROUND_CONSENT);
    basis.set_persons(kConsentingPersons - withdrawn);
    basis.add_purposes(kGovernedPurpose);
    basis.set_withdrawn(withdrawn);
    write_attestation(year_, body, {&personal_.owner->cdo()});
  }

  void assess_risk(const GovernedTitle& title, const GeneratedOrganisation& recipient) {
    proto::Attest body =
        attestation_about(year_, ledger::client_scope(title.id, title.owner->oid, recipient.oid));
    body.mutable_risk();
    write_attestation(year_, body, {&title.owner->cdo()});
  }

  proto::Attest export_filing(const GovernedTitle& title, const GeneratedOrganisation& recipient,
                              proto::ExportRoute route, std::uint64_t persons) {
    proto::Attest body =
        attestation_about(year_, ledger::client_scope(title.id, title.owner->oid, recipient.oid));
    body.mutable_export_()->set_route(route);
    body.mutable_export_()->set_persons(persons);
    return body;
  }

  void export_personal_data(const GeneratedOrganisation& recipient, proto::ExportRoute route) {
    assess_risk(deidentified_, recipient);
    write_attestation(year_, export_filing(deidentified_, recipient, route, kConsentingPersons),
                      {&personal_.owner->cdo()});
    personal_licences_.push_back(license(deidentified_, recipient));
  }

  GeneratedDraft licence_draft(const GovernedTitle& title, const GeneratedOrganisation& licensee,
                               const char* purpose = kGovernedPurpose) {
    proto::Licence body;
    body.mutable_grant()->set_subject(bytes_of(title.id));
    body.mutable_grant()->set_licensee(licensee.oid);
    proto::LicenceTerms& terms = *body.mutable_grant()->mutable_terms();
    terms.add_acts(proto::LICENCE_ACT_DOWNLOAD);
    terms.add_purposes(purpose);
    terms.set_from_s(year_.diary.now_s());
    terms.set_to_s(ledger::start_of_day(ledger::day_number({2024, 1, 1})));
    terms.set_exclusivity(proto::EXCLUSIVITY_NONE);
    terms.add_modes(proto::DELIVERY_MODE_FILE);
    terms.set_retention_days(30);
    Signers signers{&title.owner->cdo(), &licensee.officer()};
    if (title.id == important_.id) signers.insert(signers.end(), {&title.owner->officer(), &licensee.cdo()});
    return year_.diary.draft(12, body, signers);
  }

  GovernedLicence license(const GovernedTitle& title, const GeneratedOrganisation& licensee) {
    return {object_of(year_.diary.submit(licence_draft(title, licensee))), &licensee};
  }

  GeneratorYearPlan& year_;
  GovernedTitle personal_, deidentified_, important_, unlawful_, derived_;
  std::vector<GovernedLicence> personal_licences_, recalled_licences_;
  const GeneratedOrganisation* abroad_ = nullptr;
  ShortId recall_{};
};

constexpr std::pair<std::int64_t, void (SecurityStory::*)()> kSecurityStoryDays[] = {
    {116, &SecurityStory::register_important_data},
    {137, &SecurityStory::register_personal_data},
    {144, &SecurityStory::license_important_data},  // the switches are on
    {151, &SecurityStory::deidentify},
    {172, &SecurityStory::license_personal_data},
    {200, &SecurityStory::register_unlawful_data},
    {207, &SecurityStory::export_below_threshold},
    {214, &SecurityStory::derive_from_unlawful_data},
    {235, &SecurityStory::license_unlawful_data},
    {263, &SecurityStory::export_above_threshold},
    {280, &SecurityStory::recall},
    {333, &SecurityStory::seize},
    {kGeneratedLastDay - 5, &SecurityStory::withdraw_consent},
    {kGeneratedLastDay, &SecurityStory::ask_to_export_important_data},
};

}  // namespace

void plan_security(GeneratorYearPlan& year) {
  const auto story = std::make_shared<SecurityStory>(year);
  for (const auto& [day, step] : kSecurityStoryDays) year.at_day(day, std::bind_front(step, story));
}

}  // namespace circula::cli
