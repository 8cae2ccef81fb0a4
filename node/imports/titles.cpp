#include "node/imports/titles.h"

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/idempotency.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/title.h"
#include "ledger/values/calendar.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kCertifyRecord{8};

std::int64_t certificate_end(Row& row) {
  const auto terms =
      row.read<proto::TitleTerms>(ledger::config_key("title_terms")).value_or(ledger::default_title_terms());
  const std::int64_t latest =
      ledger::start_of_day(ledger::day_of(row.now_s())) + terms.title_days_max() * ledger::kSecondsPerDay;
  // `last_day` includes its day, and `valid_to` excludes it.
  const bool is_inclusive = row.value("last_day") != nullptr;
  const std::string column = is_inclusive ? "last_day" : "valid_to";
  if (row.value(column) == nullptr) return latest;
  const std::int64_t day = row.value(column)->as_int64(), shift = is_inclusive ? ledger::kSecondsPerDay : 0;
  const std::int64_t end = day + shift;
  if (end <= row.now_s() || end > latest) {
    row.report(column, "term", ledger::day_key(day), ledger::day_key(latest - shift));
  } else if (!is_inclusive) {
    row.note({column, "exclusive", ledger::day_key(end), ledger::day_key(end - ledger::kSecondsPerDay)});
  } else if (const auto* expiry = row.value("valid_to"); expiry != nullptr && expiry->as_int64() != end) {
    row.report("valid_to", "two_dates", ledger::day_key(expiry->as_int64()), ledger::day_key(day));
  }
  return end;
}

std::string current_titled_key(const Row& row, const std::string& owner, const ledger::ObjectId& id) {
  if (const auto asset = row.read<proto::AssetState>(ledger::asset_key(id)))
    return titled_key("asset", owner, asset->description().title());
  const auto product = row.read<proto::ProductState>(ledger::product_key(id));
  return titled_key("product", owner, product ? product->title() : "");
}

// Depends only on the row's title, and on how many imported objects have given that title up.
std::string registration_nonce(const Row& row, const std::string& owner, const std::string& titled) {
  constexpr unsigned kReusesMax = 1000;
  for (unsigned reuses = 0;; ++reuses) {
    std::string nonce = ledger::idempotency_nonce(titled + "/" + std::to_string(reuses));
    const auto earlier = row.taken_by(ledger::registration_key(owner, nonce));
    if (!earlier || reuses == kReusesMax || current_titled_key(row, owner, *earlier) == titled) return nonce;
  }
}

}  // namespace

std::vector<ledger::ObjectId> titled_ids(const Row& row, const std::string& key) {
  constexpr std::size_t kSize = ledger::ObjectId::kSize;
  const std::string bytes = row.facts(key).value_or("");
  std::vector<ledger::ObjectId> ids;
  for (std::size_t at = 0; at + kSize <= bytes.size(); at += kSize)
    ids.push_back(ledger::short_id(bytes.substr(at, kSize)));
  return ids;
}

std::optional<ledger::ObjectId> find_title(Row& row, ledger::ObjectKind kind, const std::string& owner) {
  const std::string given = row.text("ledger_id");
  row.plan.label = row.text("title", given);
  if (!given.empty()) {
    if (const auto id = ledger::parse_object_id(kind, given)) return *id;
    row.report("ledger_id", "id", given);
    return std::nullopt;
  }
  if (!row.require("title")) return std::nullopt;
  row.plan.keys.push_back(
      {"title", titled_key(kind == ledger::ObjectKind::kAsset ? "asset" : "product", owner, row.plan.label)});
  const auto ids = titled_ids(row, row.plan.keys.back().key);
  if (ids.size() > 1)
    row.report("title", "ambiguous", row.plan.label,
               ledger::object_text(kind, ids[0]) + ", " + ledger::object_text(kind, ids[1]));
  return ids.empty() ? std::nullopt : std::optional(ids.front());
}

void plan_registration(Row& row, const std::string& owner, RecordVersion record,
                       const google::protobuf::Message& body) {
  certificate_end(row);
  if (!row.plan.problems.empty()) return;
  const std::string& titled = row.plan.keys.front().key;
  std::string& nonce = row.request.registration_nonces[titled];
  if (nonce.empty()) nonce = registration_nonce(row, owner, titled);
  row.send("register", owner, record, body).nonce = nonce;
}

void plan_certification(Row& row, const ledger::ObjectId& id, const std::string& owner,
                        const TitleProgress& progress) {
  proto::Certify body;
  if (progress.status == proto::ASSET_STATUS_APPLIED) {
    body.mutable_notice()->set_subject(std::string(id.text()));
    return send_as_registrar(row, "notice", progress.registrar, kCertifyRecord, body);
  }
  const auto title = row.read<proto::TitleState>(ledger::title_key(id));
  if (title && title->objections_size() != 0) return row.wait("objection");
  if (row.now_s() < progress.notice_ends_s) return row.wait("notice_period");
  if (title && title->applicants_size() > 1) return row.wait("joint");

  proto::CertifyIssue& issue = *body.mutable_issue();
  issue.set_subject(std::string(id.text()));
  issue.set_valid_to_s(certificate_end(row));
  proto::Holder holder;
  holder.set_oid(owner);
  holder.set_ppm(1'000'000);
  const auto has = [&](proto::RightKind right) {
    return !title || std::ranges::count(title->rights(), right) != 0;
  };
  if (has(proto::RIGHT_KIND_HOLDING)) *issue.add_holding() = holder;
  if (has(proto::RIGHT_KIND_USE)) *issue.add_use() = holder;
  if (has(proto::RIGHT_KIND_OPERATION)) *issue.add_operation() = holder;
  send_as_registrar(row, "certify", progress.registrar, kCertifyRecord, body);
}

void send_as_registrar(Row& row, std::string stage, const std::string& registrar, RecordVersion record,
                       const google::protobuf::Message& body) {
  Step& step = row.send(std::move(stage), registrar, record, body);
  step.role = "registrar";
  step.usages = {"officer", "cdo"};
}

}  // namespace circula::node::imports
