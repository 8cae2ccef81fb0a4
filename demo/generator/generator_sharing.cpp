#include "demo/generator/generator_sharing.h"

#include <fmt/core.h>

#include "demo/generator/generator_attestations.h"
#include "ledger/sharing/catalogue_content.h"
#include "ledger/sharing/share.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::size_t kLateDepartment = 6;
constexpr std::int64_t kCredentialsDay = 20, kCataloguesDay = 32, kRequestsFromDay = 116;
constexpr std::int64_t kNewYearsDay = 163;  // 1 January 2023

// Each department has these entries about its own topic.
enum SampleEntry : std::uint8_t { kStatisticsEntry, kRegisterEntry, kCaseFilesEntry };

const GeneratedOrganisation& department_at(const GeneratorYearPlan& year, std::size_t number) {
  const auto departments = all_of_kind(year.world, proto::ORG_KIND_DEPARTMENT);
  return *departments[number % departments.size()];
}

proto::CatalogueContent sample_entry(const GeneratorYearPlan& year, std::size_t department,
                                     SampleEntry entry) {
  constexpr Bilingual kNames[] = {{"statistics", "统计"}, {"register", "名录"}, {"case files", "案卷"}};
  const Bilingual& topic = fictional_department(department).topic;
  proto::CatalogueContent content;
  content.set_code(fmt::format("D{:02}-{:03}", department + 1, entry + 1));
  content.set_name(year.text({fmt::format("{} {}", topic.english, kNames[entry].english),
                              fmt::format("{}{}", topic.chinese, kNames[entry].chinese)}));
  content.set_summary(entry == kStatisticsEntry
                          ? year.text({"Monthly totals by district.", "按区县汇总的月度数据。"})
                          : year.text({"Individual records with their status.", "逐条记录及其状态。"}));
  content.add_data_items(year.text({"District", "区县"}));
  content.add_data_items(year.text({"Date", "日期"}));
  content.add_data_items(entry == kStatisticsEntry ? year.text({"Total", "合计"})
                                                   : year.text({"Status", "状态"}));
  content.set_format("JSON");
  content.set_update_frequency(entry == kStatisticsEntry ? proto::UPDATE_FREQUENCY_MONTHLY
                                                         : proto::UPDATE_FREQUENCY_DAILY);
  content.set_grade(entry + 1U);
  content.set_personal_information(proto::PERSONAL_INFORMATION_NONE);
  if (entry == kCaseFilesEntry) {
    content.set_attribute(proto::SHARING_ATTRIBUTE_NOT_SHARED);
    content.set_legal_basis(year.text({"Investigations are confidential by law.", "调查材料依法保密。"}));
    return content;
  }
  content.add_modes(proto::DELIVERY_MODE_API);
  content.set_attribute(entry == kRegisterEntry ? proto::SHARING_ATTRIBUTE_CONDITIONAL
                                                : proto::SHARING_ATTRIBUTE_UNCONDITIONAL);
  if (entry == kRegisterEntry)
    content.set_conditions(year.text({"Only to verify an application.", "仅限核验办事申请。"}));
  return content;
}

std::string sample_entry_id(const GeneratorYearPlan& year, std::size_t department, SampleEntry entry) {
  return bytes_of(ledger::catalogue_entry_id(department_at(year, department).oid,
                                             sample_entry(year, department, entry).code()));
}

void enter_sample(GeneratorYearPlan& year, std::size_t department, SampleEntry entry, bool is_reviewed) {
  proto::Share body;
  *body.mutable_enter() = sample_entry(year, department, entry);
  year.diary.write(ledger::kRecordShare, body, {&department_at(year, department).cdo()});
  if (!is_reviewed) return;
  body.mutable_publish()->set_catalogue(sample_entry_id(year, department, entry));
  body.mutable_publish()->set_revision(1);
  year.days_later(1, [&year, body] {
    year.diary.write(ledger::kRecordShare, body, {&year.member("regulator").officer()});
  });
}

struct SampleRequest {
  std::size_t provider = 0, receiver = 0;
  SampleEntry entry = kRegisterEntry;
  std::optional<std::int64_t> answer_days = {};  // calendar days; empty: never answered
  bool is_refused = false;
};

void provide_sample(GeneratorYearPlan& year, const SampleRequest& request, const std::string& id) {
  proto::Share body;
  body.mutable_provided()->set_share(id);
  year.diary.write(ledger::kRecordShare, body, {&department_at(year, request.provider).cdo()});
  if (year.diary.now_s() >= year.begin_s + kNewYearsDay * ledger::kSecondsPerDay) return;
  year.at_day(kNewYearsDay + 15, [&year, request, id] {
    proto::AttestationScope scope;
    scope.set_share(id);
    scope.set_year(2022);
    proto::Attest report = attestation_about(year, scope);
    report.mutable_use();
    write_attestation(year, report, {&department_at(year, request.receiver).cdo()});
  });
}

void answer_sample(GeneratorYearPlan& year, const SampleRequest& request, const std::string& id) {
  proto::Share body;
  if (request.is_refused) {
    body.mutable_refuse()->set_share(id);
    body.mutable_refuse()->set_reason(
        year.text({"The statistics suffice for this purpose.", "统计数据已可满足该用途。"}));
  } else {
    body.mutable_grant()->set_share(id);
    year.days_later(7, [&year, request, id] { provide_sample(year, request, id); });
  }
  year.diary.write(ledger::kRecordShare, body, {&department_at(year, request.provider).cdo()});
}

void plan_sample_request(GeneratorYearPlan& year, std::int64_t day, const SampleRequest& request) {
  year.at_day(day, [&year, request] {
    proto::Share body;
    proto::ShareRequest& fields = *body.mutable_request();
    fields.set_catalogue(sample_entry_id(year, request.provider, request.entry));
    fields.mutable_terms()->add_purposes("public-governance");
    fields.mutable_terms()->add_modes(proto::DELIVERY_MODE_API);
    fields.mutable_terms()->set_to_s(ledger::start_of_day(ledger::day_number({2025, 1, 1})));
    *fields.mutable_basis() = generated_digest(fmt::format("duty/{}", request.receiver));
    fields.set_scenario(
        year.text({"Verify applications without paper certificates.", "免提交纸质证明，在线核验办事申请。"}));
    const std::string id = bytes_of(object_of(
        year.diary.write(ledger::kRecordShare, body, {&department_at(year, request.receiver).cdo()})));
    if (request.answer_days)
      year.days_later(*request.answer_days, [&year, request, id] { answer_sample(year, request, id); });
  });
}

// A department receives 1 to 4 requests. Only the third is for its statistics, so half of those stay unused.
void plan_department(GeneratorYearPlan& year, std::size_t number) {
  year.at_day(kCredentialsDay, [&year, number] {
    proto::Attest body = attestation_about(year, ledger::organisation_scope(department_at(year, number).oid));
    body.mutable_credential()->add_activities(proto::ACTIVITY_DEPARTMENT);
    write_attestation(year, body, {&year.member("regulator").officer()});
  });
  year.at_day(kCataloguesDay, [&year, number] {
    if (number % 5 == 2) enter_sample(year, number, kCaseFilesEntry, true);
    for (const SampleEntry entry : {kStatisticsEntry, kRegisterEntry})
      enter_sample(year, number, entry, true);
  });
  for (std::size_t turn = 0; turn <= number % 4; ++turn) {
    SampleRequest request{number, number + 1 + 4 * turn, turn == 2 ? kStatisticsEntry : kRegisterEntry};
    constexpr std::int64_t kAnswerDays[] = {1, 2, 3, 6, 8, 9};  // from a Tuesday
    request.answer_days = number == kLateDepartment ? 23 : kAnswerDays[turn == 2 ? 0 : (number + turn) % 6];
    request.is_refused = turn == 1 && number % 3 == 0;
    plan_sample_request(year, kRequestsFromDay + static_cast<std::int64_t>(56 * turn + 7 * (number / 3)),
                        request);
  }
}

}  // namespace

void plan_sharing(GeneratorYearPlan& year) {
  const std::size_t departments = all_of_kind(year.world, proto::ORG_KIND_DEPARTMENT).size();
  if (departments < kFictionalDepartments) return;
  for (std::size_t number = 0; number < kFictionalDepartments; ++number) plan_department(year, number);
  year.truth.labels["late department"] = {department_at(year, kLateDepartment).oid};

  // Left open: an overdue answer, an answer that the first department owes, and three reviews.
  plan_sample_request(year, kGeneratedLastDay - 28, {kLateDepartment, 0});
  plan_sample_request(year, kGeneratedLastDay - 3, {0, 3});
  year.at_day(kGeneratedLastDay, [&year] {
    for (const std::size_t number : {0U, 1U, 3U}) enter_sample(year, number, kCaseFilesEntry, false);
  });
}

}  // namespace circula::cli
