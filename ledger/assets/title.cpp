#include "ledger/assets/title.h"

#include <algorithm>
#include <set>

#include "crypto/encoding.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/objection.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title_records.h"
#include "ledger/assets/title_request.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/chain_family.h"
#include "ledger/state/parameters.h"
#include "ledger/state/task.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr int kTitlesOfDataMax = 512;  // keep the list's row within its 16 KiB
constexpr int kRemarksMax = 16;
constexpr std::size_t kRemarkBytesMax = 200;

void write_data(Execution& execution, const std::string& data, const proto::DataState& state) {
  execution.change(data_key(Digest::from(crypto::as_bytes(data))), kEffectDataListed, state, state);
}

proto::DataState data_state(Execution& execution, const std::string& data) {
  return execution.read<proto::DataState>(data_key(Digest::from(crypto::as_bytes(data))))
      .value_or(proto::DataState());
}

// What was registered before rules 2 had its digest to itself, and stands in no list.
void add_earlier(Execution& execution, const std::string& data, const ShortId& asset,
                 proto::DataState& state) {
  const auto taken =
      execution.read<proto::UniqueState>(unique_key("content", Digest::from(crypto::as_bytes(data))));
  if (!taken) return;
  const auto id =
      must(crypto::fixed_from_hex<ShortId>(taken->subject().substr(taken->subject().find('/') + 1)));
  if (id != asset) state.add_assets(std::string(id.text()));
}

void drop_ended(Execution& execution, proto::DataState& state) {
  google::protobuf::RepeatedPtrField<std::string> kept;
  for (const std::string& asset : state.assets()) {
    const auto listed = read_registered(execution, short_id(asset));
    if (listed && (!is_title_over(execution, *listed) || stays_listed(execution, *listed)))
      *kept.Add() = asset;
  }
  state.mutable_assets()->Swap(&kept);
}

// Due work.
void lapse(Execution& execution, const SubjectKey& key) {
  const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1));
  auto title = execution.read<proto::TitleState>(key);
  if (!id || !title || title->lapsed() || title->ends_s() == 0) return;
  if (renewed_by_silence(execution, *id, *title)) return;
  if (!execution.permit(Action::kExpire, Target::title(*id), {}))
    return postpone_expiry(execution, *id, *title);
  release_holders(execution, *id);
  title->set_lapsed(true);
  end_title(execution, *id, *std::move(title));
}

DueTimes end(const proto::TitleState& title) {
  if (title.ends_s() == 0 || title.lapsed()) return {};
  return {ledger_ms(title.ends_s())};
}

bool is_unanswered(const proto::TitleRequestState& request) {
  return request.status() == proto::TITLE_REQUEST_STATUS_AGREED;
}

void request_tasks(Execution& execution, const proto::TitleRequestState& request, TaskList& list) {
  const auto subject = read_registered(execution, short_id(request.subject()));
  if (!subject) return;
  Task task{.action = "answer_request",
            .actors = {registrar_in_charge(execution, *subject)},
            .due_ms = ledger_ms(request.answer_by_s()),
            .permitted = permit_approval(execution, *subject, request, {})};
  if (task.permitted)
    task.permitted = permit_recipients(execution, subject->id(), request.transfer().right(),
                                       request.transfer().from(), request.transfer().to(), {});
  const auto listings = subject->product() != nullptr ? subject->product()->live_listings() : 0;
  if (task.permitted && request.has_deregister() && listings != 0)
    task.permitted = error(
        Code::E_IN_USE, UserMessage("the product still has live listings ({}); delist it first", listings));
  if (task.permitted && !request.has_transfer() && !request.has_surrender())
    task.permitted = check_unrelated(execution, task.actors.front(), request.by(), {});
  const std::int64_t ends_s = title_of(execution, *subject).ends_s();
  if (request.has_renew() && request.answer_by_s() <= ends_s &&
      silence_counts(execution, *subject, request)) {
    task.otherwise = "title_renewed";
  } else if (request.has_renew()) {
    task.due_ms = ledger_ms(ends_s);
    task.otherwise = "title_expires";
  }
  list.add(std::move(task));
}

// A suspension must not make a title lapse.
bool requests_renewal(const proto::TitleUpdate& body) { return body.has_renew(); }

SubjectStake request_stake(Execution& execution, const SubjectKey& key) {
  return {execution.must_read<proto::TitleRequestState>(key).subject()};
}

constexpr RecordType kTitleRecords[] = {
    record_type<proto::TitleApplication, apply_for_title>(6, 2, "ASSET_REGISTER"),
    record_type<proto::TitleUpdate, update_title, requests_renewal>(kRecordAssetUpdate, 1, "ASSET_UPDATE",
                                                                    Feature::kSuspensionRemedies)
        .with(kByGrade),
    record_type<proto::TitleDecision, decide_title>(8, 2, "CERTIFY"),
};
constexpr EffectType kTitleEffects[] = {
    effect_type<proto::TitleState>(kEffectTitleApplied, "title applied for"),
    effect_type<proto::DataState>(kEffectDataListed, "titles to the data"),
    effect_type<proto::TitleState>(kEffectTitleRequested, "registrar asked"),
    effect_type<proto::TitleRequestState>(kEffectRequestDecided, "request"),
    effect_type<proto::TitleState>(kEffectTitleClock, "clock of the registrar"),
    effect_type<proto::TitleState>(kEffectTitleIssued, "title issued"),
    effect_type<proto::TitleState>(kEffectTitleNoted, "title noted"),
    effect_type<proto::TitleState>(kEffectTitleAnswered, "registrar answered"),
    effect_type<proto::TitleState>(kEffectTitleOver, "title over"),
    effect_type<proto::VoucherState>(kEffectVoucherNamed, "voucher named"),
    effect_type<proto::CertificateState>(kEffectCertificateRenewed, "certificate renewed"),
    effect_type<proto::TitleState>(kEffectTitleObjected, "objections to the title"),
    effect_type<proto::TitleState>(kEffectTitleLent, "licences to the title"),
    effect_type<proto::TitleState>(kEffectTitleLicensed, "made by licence"),
    effect_type<proto::TitleState>(kEffectTitleStopped, "orders on the title"),
};
constexpr SubjectFields kTitleSubjects[] = {
    subject_fields<proto::TitleState>(SubjectKind::kTitle, "title/", title_at_stake),
    subject_fields<proto::DataState>(SubjectKind::kData, "data/", nothing_at_stake),
    subject_fields<proto::VoucherState>(SubjectKind::kVoucher, "voucher/", nothing_at_stake),
    subject_fields<proto::TitleRequestState>(SubjectKind::kTitleRequest, "title_request/", request_stake),
    subject_fields<proto::TitleTerms>(SubjectKind::kConfig, "config/title_terms", nothing_at_stake),
};
constexpr DueTime kTitleEnds[] = {due_time<proto::TitleState, end>()};
constexpr DueRule kTitleDueRules[] = {{kDueTitleLapses, "title lapses", lapse, kTitleEnds}};

}  // namespace

const Family kTitleFamily = {"title",
                             kTitleRecords,
                             kTitleEffects,
                             kTitleSubjects,
                             kTitleDueRules,
                             {},
                             task_rule<proto::TitleRequestState, is_unanswered, request_tasks>};

proto::TitleTerms title_terms(Execution& execution) {
  auto set = execution.read<proto::TitleTerms>(config_key("title_terms"));
  return set ? *std::move(set) : default_title_terms();
}

proto::TitleTerms default_title_terms() {
  proto::TitleTerms terms;
  terms.set_accept_working_days(3);
  terms.set_examine_working_days(10);
  terms.set_answer_working_days(10);
  terms.set_title_days_max(1827);  // five years, of which two are leap years
  terms.set_renewal_days(184);
  return terms;
}

std::int64_t working_days_later(Execution& execution, std::int64_t from_s, std::uint32_t days) {
  return work_calendar(execution.parameters()).deadline(from_s, days);
}

proto::TitleState title_of(Execution& execution, const Registered& subject) {
  if (auto title = execution.read<proto::TitleState>(title_key(subject.id()))) return *std::move(title);
  proto::TitleState title;
  title.add_applicants(subject.applicant());
  for (const proto::RightKind right : kRightKinds) title.add_rights(right);
  if (subject.asset() != nullptr) title.set_data(subject.asset()->description().content().digest());
  return title;
}

bool has_right(const proto::TitleState& title, proto::RightKind right) {
  return std::ranges::find(title.rights(), static_cast<int>(right)) != title.rights().end();
}

void write_title(Execution& execution, const ShortId& id, std::uint16_t effect_type,
                 const proto::TitleState& title) {
  execution.change(title_key(id), effect_type, title, title);
}

bool is_title_over(const Execution& execution, const Registered& subject) {
  const proto::AssetStatus status = subject.status();
  if (status == proto::ASSET_STATUS_CERTIFIED) return !subject.is_in_force(execution.time_s());
  return status != proto::ASSET_STATUS_APPLIED && status != proto::ASSET_STATUS_NOTICE;
}

bool is_revocable(const Execution& execution, const Registered& subject) {
  if (subject.status() == proto::ASSET_STATUS_CERTIFIED) return true;
  return execution.rules().has(Feature::kLateChallenges) &&
         subject.status() == proto::ASSET_STATUS_CANCELLED && !subject.certificate().empty();
}

void end_title(Execution& execution, const ShortId& id, proto::TitleState title, std::string_view decided) {
  end_objections(execution, title, decided);
  end_requests(execution, title, decided);
  title.clear_objections();
  title.clear_title_requests();
  write_title(execution, id, kEffectTitleOver, title);
}

proto::TitleState applied_title(Execution& execution, const std::string& applicant) {
  const proto::TitleTerms terms = title_terms(execution);
  proto::TitleState title;
  title.add_applicants(applicant);
  title.set_accept_by_s(working_days_later(execution, execution.time_s(), terms.accept_working_days()));
  // Silence accepts in the last second of the day before.
  title.set_examine_by_s(
      working_days_later(execution, title.accept_by_s() - 1, terms.examine_working_days()));
  return title;
}

Result<void> list_in_data(Execution& execution, const std::string& data, const ShortId& asset) {
  proto::DataState state = data_state(execution, data);
  if (std::ranges::find(state.assets(), asset.text()) != state.assets().end()) return {};
  if (state.assets().empty()) add_earlier(execution, data, asset, state);
  if (state.assets_size() >= kTitlesOfDataMax) drop_ended(execution, state);
  if (state.assets_size() >= kTitlesOfDataMax)
    return error(Code::E_LIMIT,
                 UserMessage("this data has reached the limit of {} titles in force", kTitlesOfDataMax),
                 "description.content");
  state.add_assets(std::string(asset.text()));
  write_data(execution, data, state);
  return {};
}

void take_from_data(Execution& execution, const std::string& data, const ShortId& asset) {
  proto::DataState state = data_state(execution, data);
  auto& assets = *state.mutable_assets();
  const auto found = std::ranges::find(assets, asset.text());
  if (found == assets.end()) return;
  assets.erase(found);
  write_data(execution, data, state);
}

std::vector<ShortId> listed_titles(Execution& execution, const std::string& data) {
  if (data.empty()) return {};  // the title of a product
  proto::DataState state = data_state(execution, data);
  if (state.assets().empty()) add_earlier(execution, data, {}, state);
  std::vector<ShortId> ids;
  for (const std::string& asset : state.assets()) ids.push_back(short_id(asset));
  return ids;
}

bool stays_listed(Execution& execution, const Registered& subject) {
  return execution.rules().has(Feature::kFrozenTwins) && !title_of(execution, subject).reg_orders().empty();
}

int other_titles_in_force(Execution& execution, const proto::TitleState& title, const ShortId& own) {
  std::set<std::string> others;
  for (const std::string& data : {title.data(), title.grouped()}) {
    if (data.empty()) continue;
    const proto::DataState state = data_state(execution, data);
    others.insert(state.assets().begin(), state.assets().end());
  }
  others.erase(std::string(own.text()));
  return static_cast<int>(std::ranges::count_if(others, [&](const std::string& asset) {
    const auto other = read_registered(execution, short_id(asset));
    return other && other->is_in_force(execution.time_s());
  }));
}

std::int64_t last_title_end(Execution& execution, std::int64_t from_s) {
  return from_s + std::int64_t{title_terms(execution).title_days_max()} * kSecondsPerDay;
}

Result<void> check_title_end(Execution& execution, std::int64_t from_s, std::int64_t to_s,
                             const std::string& field) {
  const std::int64_t last_s = last_title_end(execution, from_s);
  if (to_s <= last_s) return {};
  return error(Code::E_TIME,
               UserMessage("the title must expire by {}; it can be renewed later", format_time(last_s)),
               field);
}

Result<void> check_national_no(Execution& execution, const std::string& number, const ShortId& subject,
                               const std::string& field) {
  constexpr std::size_t kCharacters = 15;  // SJ, region 2, registrar 1, year and month 6, serial 4
  constexpr std::size_t kRegistrarAt = 4, kMonthAt = 9;
  bool good = number.size() == kCharacters && number.starts_with("SJ");
  for (std::size_t at = 2; good && at < kCharacters; ++at) {
    const char c = number[at];
    good = (c >= '0' && c <= '9') || (at == kRegistrarAt && c >= 'A' && c <= 'Z');
  }
  const std::string month = good ? number.substr(kMonthAt, 2) : "";
  if (!good || month < "01" || month > "12")
    return error(Code::E_FORMAT, "expected a national registration number such as SJ3512026070042", field);
  const auto taken = execution.read<proto::VoucherState>(voucher_key(number));
  if (!taken || taken->subject() == subject.text()) return {};
  // Of a title that is over, or whose number was corrected, it is free again.
  const auto other = read_registered(execution, short_id(taken->subject()));
  if (!other || !other->is_in_force(execution.time_s()) ||
      title_of(execution, *other).national_no() != number)
    return {};
  const ObjectKind kind = other->asset() != nullptr ? ObjectKind::kAsset : ObjectKind::kProduct;
  return error(
      Code::E_DUPLICATE,
      UserMessage("{} already has national registration number {}", object_text(kind, other->id()), number),
      field);
}

void name_voucher(Execution& execution, const std::string& number, const ShortId& subject) {
  if (number.empty()) return;
  const auto named = execution.read<proto::VoucherState>(voucher_key(number));
  if (named && named->subject() == subject.text()) return;
  proto::VoucherState voucher;
  voucher.set_subject(std::string(subject.text()));
  execution.change(voucher_key(number), kEffectVoucherNamed, voucher, voucher);
}

Result<void> check_remarks(std::uint32_t rules,
                           const google::protobuf::RepeatedPtrField<std::string>& remarks,
                           const std::string& field) {
  if (remarks.size() > kRemarksMax)
    return error(Code::E_LIMIT, UserMessage("at most 16 remarks are allowed, not {}", remarks.size()), field);
  for (int item = 0; item < remarks.size(); ++item) {
    const std::string at = field + "[" + std::to_string(item) + "]";
    if (remarks[item].empty()) return error(Code::E_FORMAT, "the remark must not be empty", at);
    if (auto good = check_text(rules, remarks[item], kRemarkBytesMax, at); !good) return good;
  }
  return {};
}

}  // namespace circula::ledger
