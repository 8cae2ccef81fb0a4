#include "services/connector/courier.h"

#include <boost/json.hpp>

#include "client/files/typed_reference.h"
#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "crypto/try.h"
#include "ledger/entitlements.h"
#include "ledger/format/canonical.h"
#include "ledger/trade/delivery.h"
#include "ledger/trade/monthly.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "services/connector/address.h"

namespace circula::cli::connector {
namespace {

namespace proto = ledger::proto;

// How long before its deadline a later milestone's missing file becomes a problem.
constexpr Seconds kMissingFileNotice = 3 * ledger::kSecondsPerDay;
// A seller with thousands of open contracts polls less often, to stay within its budget at the node.
constexpr std::uint64_t kRestPerListingMs = 10;
constexpr int kNewestContracts = 32;
// Calls wait for a new month to be started, so it ends the rest between rounds.
constexpr std::chrono::milliseconds kCourierTick{200};

// Nobody must be charged for a delivery that the connector would then refuse to serve.
bool would_serve(api::Permission permission) {
  const auto allowed = check_allowed(permission);
  return allowed || allowed.error().code == Code::E_NOT_DELIVERED;
}

void set_digest(proto::DataDigest& target, const crypto::Digest& digest, bool is_salted) {
  target.set_suite(1);
  target.set_salted(is_salted);
  target.set_digest(std::string(digest.text()));
}

// Adds the revisions that can fill a milestone. They take precedence over single files.
void add_revisions(const folders::Folder& folder, Publications& publications) {
  for (const auto& [labels, n] : folder.newest_for) {
    if (n < folder.first_kept) continue;
    publications.push_back({.name = "",
                            .version = folder.id.version,
                            .period = labels.second,
                            .milestone = labels.first,
                            .digest = folder.chain.at(n)->digest,
                            .revision = n});
  }
}

ProblemKind problem_kind(const Error& failure) {
  if (failure.code == Code::E_DIGEST || failure.code == Code::E_FILE) return ProblemKind::kDamagedStore;
  return failure.field == "bucket" ? ProblemKind::kBucket : ProblemKind::kUnproven;
}

Problem missing_data(const Deal& deal, UserMessage detail) {
  return {ProblemKind::kNoFile, deal.id, error(Code::E_NOT_FOUND, std::move(detail))};
}

Result<void> add_month(std::vector<ContractStep>& months, const std::string& contract, std::uint32_t n) {
  if (std::ranges::any_of(months, [&](const ContractStep& step) {
        return step.contract.id == contract && step.contract.milestone == n;
      }))
    return {};
  months.push_back({{contract, n}});
  return add_count(months.back(), 0);
}

bool is_metered_api(const ApiConfig* api) { return api != nullptr && !api->logs.empty(); }

// The deadline is exclusive.
Seconds last_second(const Deal& deal, std::uint32_t n) { return deal.milestone(n)->due_s() - 1; }

// The same content may be published again for another period, as when the data has not changed.
bool has_filled_another(const Deal& deal, std::uint32_t n, const Publication& file) {
  return !file.period.empty() && std::ranges::any_of(deal.deliveries, [&](const auto& other) {
    return other.first != n && other.second.digests.contains(std::string(file.digest.text())) &&
           ledger::day_key(last_second(deal, other.first)).starts_with(file.period);
  });
}

}  // namespace

std::vector<std::uint32_t> milestones_to_deliver(api::TaskSubject contract) {
  std::vector<std::uint32_t> milestones;
  for (const auto& task : contract.tasks()) {
    const std::string action = task.action();
    if (!task.has_blocked() && (action == "deliver" || action == "deliver_again" || action == "finish"))
      milestones.push_back(static_cast<std::uint32_t>(task.milestone()));
  }
  return milestones;
}

bool awaits_connector(const Deal& deal, std::uint32_t n) {
  const proto::MilestoneState* milestone = deal.milestone(n);
  if (milestone == nullptr || milestone->status() > proto::CONTRACT_STATUS_DELIVERING ||
      milestone->suspended())
    return false;
  const auto begun = deal.deliveries.find(n);
  return begun == deal.deliveries.end() || origin_in_process(begun->second.start.provider_process());
}

std::optional<Publication> file_for_milestone(const Deal& deal, std::uint32_t n,
                                              const Publications& for_contract,
                                              const Publications& for_title) {
  const auto of_period = [&](std::string_view period) {
    const auto newest = newest_matching(for_title, [&](const Publication& one) {
      return one.version == deal.title_version && one.period == period;
    });
    return newest && has_filled_another(deal, n, *newest) ? std::nullopt : newest;
  };
  auto file = newest_matching(for_contract, [&](const Publication& one) { return one.milestone == n; });
  if (!file) file = of_period(ledger::day_key(last_second(deal, n)));
  if (!file) file = of_period(ledger::month_key(last_second(deal, n)));
  if (!file && n == 1) file = of_period("");
  const auto earlier = deal.deliveries.find(n);
  const bool was_rejected = file && earlier != deal.deliveries.end() &&
                            earlier->second.complete.content().digest() == file->digest.text();
  return was_rejected ? std::nullopt : file;
}

Courier::Courier(Site& site, std::function<bool()> may_deliver, std::string process,
                 std::atomic<std::uint64_t>& delivered)
    : site_(site),
      may_deliver_(std::move(may_deliver)),
      process_(std::move(process)),
      uplink_(site, kWorkTimeout),
      delivery_uplink_(site, kWorkTimeout),
      delivered_(delivered),
      worker_(
          "courier", [this] { poll(); }, kCourierTick) {
  worker_.post([] {});
}

void Courier::poll() {
  const Seconds wall_month_s = ledger::month_around(wall_seconds()).from;
  if (std::exchange(wall_month_s_, wall_month_s) == wall_month_s && node::mono_ms() < rest_until_ms_) {
    // The next whole round reports whatever fails here.
    if (node::mono_ms() >= next_glance_ms_) (void)serve_newest_contracts();
    return;
  }
  next_glance_ms_ = rest_until_ms_ = node::mono_ms() + std::chrono::milliseconds(kPollInterval).count();
  Round round;
  const auto done = work(round);
  site_.problems.report("courier", ProblemKind::kLedger, "", done);
  if (done) site_.problems.report("months", std::move(round.problems));
}

// A buyer is waiting, so a long rest must not delay the contracts that changed last.
Result<void> Courier::serve_newest_contracts() {
  next_glance_ms_ = node::mono_ms() + std::chrono::milliseconds(kPollInterval).count();
  Round round;
  CIRCULA_TRY(round.now_s, uplink_.now_s());
  CIRCULA_TRY(const auto page, api::as<api::Tasks>(uplink_.client.get(
                                   fmt::format("/v1/tasks?kind=contract&limit={}", kNewestContracts))));
  std::vector<Job> jobs;
  for (const auto& item : page.subjects()) {
    const std::string seller = item.fields<api::ContractState>().seller();
    if (!site_.serves(seller)) continue;
    CIRCULA_TRY(add_job(seller, item, jobs, round));
  }
  if (!jobs.empty() && !has_newest_queued_.exchange(true)) {
    deliverer_.post([this, jobs, now_s = round.now_s] {
      has_newest_queued_ = false;
      Round own{now_s};
      (void)record_deliveries(jobs, own);
    });
  }
  return submit(uplink_, count_record(), round.months, round);
}

Result<void> Courier::work(Round& round) {
  CIRCULA_TRY(round.now_s, uplink_.now_s());
  CIRCULA_TRY(const auto jobs, find_jobs(round));
  CIRCULA_TRY(find_new_months(round));
  CIRCULA_TRY(submit(uplink_, count_record(), round.months, round));
  // The node's clock may still be in the previous month.
  const auto is_early = [](const ContractStep& step) {
    return step.refusal && step.refusal->code == Code::E_TOO_SOON;
  };
  if (std::ranges::none_of(round.months, is_early)) started_month_s_ = ledger::month_around(round.now_s).from;
  if (!is_delivering_.exchange(true))
    deliverer_.post([this, jobs, now_s = round.now_s] { deliver(jobs, now_s); });
  return {};
}

void Courier::deliver(const std::vector<Job>& jobs, Seconds now_s) {
  Round round{now_s};
  const auto done = record_deliveries(jobs, round);
  site_.problems.report("deliverer", ProblemKind::kLedger, "", done);
  if (done) {
    site_.problems.report("deliveries", std::move(round.problems));
    deals_ = std::move(round.deals);
  }
  report_unserved();
  if (site_.config.hosting.is_enabled) site_.missing.check(site_, delivery_uplink_.client, now_s);
  is_delivering_ = false;
}

// The buyer has days to reject, so the search takes at most a hundredth of the time.
void Courier::report_unserved() {
  const std::uint64_t began_ms = node::mono_ms();
  if (began_ms < next_search_ms_) return;
  if (auto found = unserved_.find(delivery_uplink_.client))
    site_.problems.report("unserved", *std::move(found));
  next_search_ms_ = began_ms + std::clamp<std::uint64_t>((node::mono_ms() - began_ms) * 100, 5'000, 600'000);
}

Result<void> Courier::record_deliveries(const std::vector<Job>& jobs, Round& round) {
  for (std::size_t first = 0; first < jobs.size(); first += ledger::kEntitlementQuestionsMax) {
    const auto batch =
        std::span(jobs).subspan(first, std::min(ledger::kEntitlementQuestionsMax, jobs.size() - first));
    std::vector<std::string> ids;
    for (const Job& job : batch) ids.push_back(job.contract);
    CIRCULA_TRY(const auto answer, api::as<api::Entitlements>(ask_entitlements(delivery_uplink_.client, ids,
                                                                               {}, Freshness::kLatest)));
    for (std::size_t at = 0; at < batch.size(); ++at) {
      const auto planned = plan(batch[at], answer.entitlements()[at], round);
      if (planned) continue;
      round.problems.push_back({problem_kind(planned.error()), batch[at].contract, planned.error()});
    }
  }
  if (round.deliveries.empty() || !may_deliver_()) return {};
  // If the seller has withdrawn a file meanwhile, the next round plans again.
  for (const auto& [job, digest] : round.files) {
    CIRCULA_TRY(const bool is_served, site_.store.serves(job.contract, job.title, digest));
    if (!is_served) return {};
  }
  for (auto& [agency, steps] : round.deliveries) {
    DraftingOptions options;
    std::tie(options.on_behalf, options.mandate) = agency;
    const auto sent = submit(delivery_uplink_, delivery_record(), steps, round, options);
    // One seller must not hold up the others.
    if (!sent) round.problems.push_back({ProblemKind::kLedger, options.on_behalf, sent.error()});
  }
  return {};
}

Result<std::vector<Courier::Job>> Courier::find_jobs(Round& round) {
  const std::uint64_t began_ms = node::mono_ms();
  std::vector<Job> jobs;
  CIRCULA_TRY(find_jobs_of(site_.oid(), jobs, round));
  CIRCULA_TRY(const auto sellers, site_.folders.sellers());
  for (const std::string& seller : sellers) {
    if (seller == site_.oid() || !site_.serves(seller) || !site_.folders.of(seller).has_revisions()) continue;
    if (const auto found = find_jobs_of(seller, jobs, round); !found)
      round.problems.push_back({ProblemKind::kLedger, seller, found.error()});
  }
  rest_until_ms_ =
      std::max(rest_until_ms_,
               began_ms + std::min<std::uint64_t>((node::mono_ms() - began_ms) * kRestPerListingMs, 30'000));
  return jobs;
}

Result<void> Courier::find_jobs_of(const std::string& seller, std::vector<Job>& jobs, Round& round) {
  CIRCULA_TRY(const auto subjects,
              uplink_.client.get_all("/v1/tasks?kind=contract&limit=1000&for=" + seller, "subjects"));
  for (const api::TaskSubject item : subjects) {
    CIRCULA_TRY(add_job(seller, item, jobs, round));
  }
  return {};
}

// Leaves alone the products of which this connector knows nothing, and what a person has suspended.
Result<void> Courier::add_job(const std::string& seller, api::TaskSubject subject, std::vector<Job>& jobs,
                              Round& round) {
  const bool is_own = seller == site_.oid();
  const auto is_published = [&](const std::string& id) {
    return (is_own && site_.store.knows(id)) || site_.folders.of(seller).knows(id);
  };
  Job job{seller, subject.id(), sold_title(subject), milestones_to_deliver(subject)};
  const ApiConfig* api = is_own ? site_.config.api_for(job.title) : nullptr;
  for (const auto& task : subject.tasks()) {
    const std::string action = task.has_blocked() ? "" : task.action();
    const auto n = static_cast<std::uint32_t>(task.milestone());
    if (action != "start_metering" || api == nullptr) continue;
    if (!is_metered_api(api))
      round.problems.push_back(
          {ProblemKind::kUncounted, job.contract,
           error(Code::E_CONFIG,
                 UserMessage("the API of {} has no logs to count; add the setting logs", job.title))});
    // An earlier month had no service, so it stays the buyer's to release.
    else if (ledger::month_around(round.now_s).contains(static_cast<Seconds>(task.due_ms() / 1000))) {
      CIRCULA_TRY(add_month(round.months, job.contract, n));
    }
  }
  if (!job.milestones.empty() && (api != nullptr || is_published(job.title) || is_published(job.contract)))
    jobs.push_back(std::move(job));
  return {};
}

// Tasks follow ledger time, which an idle chain does not advance into the new month.
Result<void> Courier::find_new_months(Round& round) {
  const ledger::Period month = ledger::month_around(round.now_s);
  if (month.from == started_month_s_ || site_.config.apis.empty()) return {};
  CIRCULA_TRY(const auto contracts,
              own_metered_contracts(uplink_.client, site_.home.settings.oid, month, true));
  for (const MeteredContract& contract : contracts) {
    if (contract.seller != site_.home.settings.oid ||
        contract.status != ledger::proto::CONTRACT_STATUS_FUNDED ||
        !is_metered_api(site_.config.api_for(contract.product)))
      continue;
    CIRCULA_TRY(add_month(round.months, contract.id, contract.milestone));
  }
  return {};
}

// Plans at most one milestone, because each record expects the contract's version.
Result<void> Courier::plan(const Job& job, api::Entitlement entitlement, Round& round) {
  const bool files = would_serve(entitlement.files());
  const bool has_api = job.seller == site_.oid() && site_.config.api_for(job.title) != nullptr;
  const bool api = has_api && would_serve(entitlement.api());
  if (!files && !api) {
    const auto refusal = check_allowed(object_at(entitlement, has_api ? "api" : "files"));
    round.problems.push_back({ProblemKind::kRefused, job.contract, refusal.error()});
    return {};
  }
  Deal& deal = round.deals[job.contract] = deals_[job.contract];
  if (deal.version == 0 || deal.version < entitlement.version()) {
    CIRCULA_TRY(deal, prove_deal(delivery_uplink_.client, job.contract));
  }
  CIRCULA_TRY(const auto title, ledger::parse_object_name(job.title));
  if (deal.provider != job.seller || deal.title != title.id) return contradicted_node();
  for (const std::uint32_t n : job.milestones) {
    if (!awaits_connector(deal, n)) continue;
    CIRCULA_TRY(const auto next, consignment(deal, job, n, files, api, round));
    if (next) return add_delivery(deal, n, *next, round);
  }
  return {};
}

Result<void> Courier::add_delivery(const Deal& deal, std::uint32_t n, const Consignment& consignment,
                                   Round& round) {
  const bool is_folder = !consignment.statement.empty();
  ContractStep step{{deal.id, n}};
  step.expected_version = deal.version;
  proto::Delivery body = deal.delivery_body(n);
  // Starting again records the current address, and after a rejection the new mode.
  if (deal.milestone(n)->status() != proto::CONTRACT_STATUS_DELIVERING || deal.milestone(n)->rejected()) {
    proto::DeliveryStart& start = *body.mutable_start();
    start.set_mode(is_folder || consignment.complete->has_content() ? deal.file_mode
                                                                    : proto::DELIVERY_MODE_API);
    start.set_environment(proto::DELIVERY_ENVIRONMENT_PLAIN);
    start.set_provider_process(process_);
    start.set_consumer_process(std::string(is_folder ? kFolderProcess : "token"));
    step.bodies.push_back(ledger::serialise_canonical(body));
    if (is_folder)
      round.remedies[deal.id] = UserMessage(
          "to sign by hand, run `circula submit delivery start {} --milestone {} --provider-process {} "
          "--consumer-process folder`",
          deal.id, n, process_);
  }
  if (!consignment.complete) {
    round.started_periods.insert(deal.id);
  } else {
    *body.mutable_complete() = *consignment.complete;
    step.bodies.push_back(ledger::serialise_canonical(body));
    if (is_folder) {
      const UserMessage completion(
          "to complete it by hand, run `circula submit delivery complete {} --milestone {} "
          "--content {}`",
          deal.id, n, consignment.statement);
      UserMessage& remedy = round.remedies[deal.id];
      remedy = remedy.empty() ? completion : remedy.followed_by(completion);
    }
  }
  std::pair<std::string, std::string> agency;
  if (deal.provider != site_.oid()) {
    if (!round.mandates.contains(deal.provider)) {
      CIRCULA_TRY(round.mandates[deal.provider],
                  delivery_mandates(delivery_uplink_.client, deal.provider, site_.oid()));
    }
    const auto mandate = mandate_for(round.mandates[deal.provider], deal, round.now_s);
    if (!mandate) {
      round.problems.push_back({ProblemKind::kRefused, deal.id, mandate.error()});
      return {};
    }
    agency = {deal.provider, *mandate};
  }
  round.deliveries[agency].push_back(std::move(step));
  return {};
}

Result<Courier::Consignment> Courier::consign_revision(const Deal& deal, const folders::Folder& folder,
                                                       std::uint32_t revision, Round& round) {
  folders::FolderStore& store = site_.folders.of(deal.provider);
  const folders::Statement& statement = *folder.chain.at(revision);
  if (!round.complete_revisions.contains(statement.digest)) {
    CIRCULA_TRY(store.check_complete(statement, true));
    round.complete_revisions.insert(statement.digest);
  }
  Consignment consignment{proto::DeliveryComplete(), store.statement_path(folder.id, revision)};
  set_digest(*consignment.complete->mutable_content(), statement.digest, false);
  consignment.complete->set_size_bytes(statement.size_bytes);
  return consignment;
}

Result<std::optional<Courier::Consignment>> Courier::consign_period(const Deal& deal,
                                                                    const folders::Folder& folder,
                                                                    std::uint32_t n, Round& round) {
  const PeriodStep step = next_period_step(deal, folder.chain, n, round.now_s);
  if (step.revision >= folder.first_kept) {
    CIRCULA_TRY(auto consignment, consign_revision(deal, folder, step.revision, round));
    if (step.action == PeriodStep::Action::kStart) consignment.complete.reset();
    return std::optional(std::move(consignment));
  }
  if (step.revision != 0)
    round.problems.push_back(missing_data(
        deal, UserMessage(
                  "the revisions of milestone {} were pruned before it was funded; amend the contract", n)));
  else if (step.action == PeriodStep::Action::kAwaitRevision && deal.milestone(n)->rejected())
    round.problems.push_back(missing_data(
        deal, UserMessage("the buyer has rejected milestone {}; publish a corrected revision", n)));
  else if (step.action == PeriodStep::Action::kAwaitRevision &&
           round.now_s + kMissingFileNotice >= period_end(deal, n))
    round.problems.push_back(
        missing_data(deal, UserMessage("milestone {} has no revision; publish one before {}", n,
                                       ledger::format_time(period_end(deal, n)))));
  return std::optional<Consignment>();
}

Result<std::optional<Courier::Consignment>> Courier::consignment(const Deal& deal, const Job& job,
                                                                 std::uint32_t n, bool files, bool api,
                                                                 Round& round) {
  const proto::MilestoneState& milestone = *deal.milestone(n);
  CIRCULA_TRY(const auto folder, folder_of_contract(site_.folders.of(job.seller), deal, job.title));
  CIRCULA_TRY(check_recorded_revisions(deal, folder->chain));
  CIRCULA_TRY(const bool is_subscription,
              site_.subscriptions.includes(delivery_uplink_.client, deal, *folder));
  if (files && is_subscription && n > 1) return consign_period(deal, *folder, n, round);

  Publications for_contract, for_title;
  if (job.seller == site_.oid()) {
    CIRCULA_TRY(for_contract, site_.store.publications(job.contract));
    CIRCULA_TRY(for_title, site_.store.publications(job.title));
  }
  add_revisions(*folder, folder->id.id == job.contract ? for_contract : for_title);
  const auto file = files ? file_for_milestone(deal, n, for_contract, for_title) : std::nullopt;
  std::optional<Consignment> next;
  if (file && file->revision != 0) {
    CIRCULA_TRY(next, consign_revision(deal, *folder, file->revision, round));
  } else if (file) {
    CIRCULA_TRY(site_.store.open(*file));
    round.files.emplace_back(job, file->digest);
    proto::DeliveryComplete& complete = next.emplace(Consignment{}).complete.emplace();
    set_digest(*complete.mutable_content(), file->digest, file->salt.has_value());
    complete.set_size_bytes(file->size_bytes);
  } else if (api && !milestone.rejected()) {
    // A purchase pays each month in advance, from the end of the period before it.
    const bool is_purchase = deal.contract.order() == ledger::parse_object_name(deal.id)->id.text();
    if (n > 1 && round.now_s < (is_purchase ? period_end(deal, n) : deal.milestone(n - 1)->due_s()))
      return next;
    if (n > 1 && is_purchase && round.now_s >= milestone.due_s()) {
      round.problems.push_back(
          missing_data(deal, UserMessage("the buyer had no access when milestone {} was due; terminate the "
                                         "contract, or deliver it by hand",
                                         n)));
      return next;
    }
    CIRCULA_TRY(const auto digest, address_digest(site_.config.api_for(job.title)->url));
    set_digest(*next.emplace(Consignment{}).complete.emplace().mutable_endpoint(), digest, false);
  } else if (milestone.rejected()) {
    round.problems.push_back(missing_data(
        deal,
        UserMessage(
            "the buyer has rejected milestone {}; publish a corrected file, or deliver it again by hand",
            n)));
  } else if (n == 1 || round.now_s + kMissingFileNotice >= milestone.due_s()) {
    round.problems.push_back(
        missing_data(deal, UserMessage("no file is published for milestone {}; run `circula "
                                       "connector publish FILE --for {} --milestone {}`",
                                       n, deal.id, n)));
  }
  return next;
}

// The dry run refuses what needs a person's signature, such as important data.
Result<void> Courier::submit(Uplink& uplink, const RecordInput& record, std::vector<ContractStep>& steps,
                             Round& round, const DraftingOptions& options) {
  CIRCULA_TRY(uplink.submit(record, steps, options));
  for (const ContractStep& step : steps) {
    if (step.refusal) {
      Error refusal = *step.refusal;
      if (round.remedies.contains(step.contract.id))
        refusal.detail = refusal.detail.followed_by(round.remedies[step.contract.id]);
      round.problems.push_back({ProblemKind::kRefused, step.contract.id, std::move(refusal)});
      continue;
    }
    ++delivered_;
    node::log_event(node::LogLevel::kInfo,
                    record.type != ledger::kRecordDelivery             ? "metering_started"
                    : round.started_periods.contains(step.contract.id) ? "period_started"
                                                                       : "delivered",
                    {{"contract", step.contract.id}, {"milestone", step.contract.milestone}});
  }
  return {};
}

}  // namespace circula::cli::connector
