// Records the delivery of each funded milestone for which the connector has the data, and starts metered months.
//
// It keeps nothing: each round derives its work from the ledger and the store, and its records expect the contract's
// version. A kill therefore neither repeats nor loses a delivery.
// Thread rule: one thread finds the work and starts months. Another delivers, so that no month waits for a delivery.
#pragma once

#include <atomic>

#include "client/nodes/responses.h"
#include "node/runtime/worker.h"
#include "services/connector/mandates.h"
#include "services/connector/served.h"
#include "services/connector/site.h"
#include "services/connector/token.h"

namespace circula::cli::connector {

// Of a contract as /v1/tasks lists it; ascending.
[[nodiscard]] std::vector<std::uint32_t> milestones_to_deliver(api::TaskSubject contract);
// False once the milestone is delivered, or if a person has started or suspended its delivery.
[[nodiscard]] bool awaits_connector(const Deal& deal, std::uint32_t n);
// The file for a milestone: its own, else that of its due date or month, else for milestone 1 that of the licensed
// version. A publication fills at most one milestone of a contract.
[[nodiscard]] std::optional<Publication> file_for_milestone(const Deal& deal, std::uint32_t n,
                                                            const Publications& for_contract,
                                                            const Publications& for_title);

class Courier {
 public:
  // `process` names this connector in its deliveries, which it counts in `delivered`.
  // It calls `may_deliver` just before it records any.
  Courier(Site& site, std::function<bool()> may_deliver, std::string process,
          std::atomic<std::uint64_t>& delivered);

 private:
  struct Job {
    std::string seller, contract, title;
    std::vector<std::uint32_t> milestones;  // ascending
  };
  struct Consignment {
    std::optional<ledger::proto::DeliveryComplete> complete = {};  // none if a period only starts
    std::string statement = {};                                    // the path of a folder's
  };
  struct Round {
    Seconds now_s = 0;
    // By seller and mandate, which are empty for the connector's own organisation.
    std::map<std::pair<std::string, std::string>, std::vector<ContractStep>> deliveries = {};
    std::vector<ContractStep> months = {};
    std::vector<Problem> problems = {};
    std::map<std::string, Deal> deals = {};
    std::vector<std::pair<Job, crypto::Digest>> files = {};  // of `deliveries`
    std::set<std::string> started_periods = {};              // by contract
    std::set<crypto::Digest> complete_revisions = {};
    std::map<std::string, Mandates> mandates = {};     // by seller
    std::map<std::string, UserMessage> remedies = {};  // for refused deliveries, by contract
  };

  void poll();
  [[nodiscard]] Result<void> serve_newest_contracts();
  [[nodiscard]] Result<void> work(Round& round);
  [[nodiscard]] Result<std::vector<Job>> find_jobs(Round& round);
  [[nodiscard]] Result<void> find_jobs_of(const std::string& seller, std::vector<Job>& jobs, Round& round);
  [[nodiscard]] Result<void> add_job(const std::string& seller, api::TaskSubject subject,
                                     std::vector<Job>& jobs, Round& round);
  [[nodiscard]] Result<void> find_new_months(Round& round);
  void report_unserved();
  void deliver(const std::vector<Job>& jobs, Seconds now_s);
  [[nodiscard]] Result<void> record_deliveries(const std::vector<Job>& jobs, Round& round);
  [[nodiscard]] Result<void> plan(const Job& job, api::Entitlement entitlement, Round& round);
  [[nodiscard]] Result<void> add_delivery(const Deal& deal, std::uint32_t n, const Consignment& consignment,
                                          Round& round);
  [[nodiscard]] Result<std::optional<Consignment>> consignment(const Deal& deal, const Job& job,
                                                               std::uint32_t n, bool files, bool api,
                                                               Round& round);
  [[nodiscard]] Result<std::optional<Consignment>> consign_period(const Deal& deal,
                                                                  const folders::Folder& folder,
                                                                  std::uint32_t n, Round& round);
  [[nodiscard]] Result<Consignment> consign_revision(const Deal& deal, const folders::Folder& folder,
                                                     std::uint32_t revision, Round& round);
  [[nodiscard]] Result<void> submit(Uplink& uplink, const RecordInput& record,
                                    std::vector<ContractStep>& steps, Round& round,
                                    const DraftingOptions& options = {});

  Site& site_;
  const std::function<bool()> may_deliver_;
  const std::string process_;
  Uplink uplink_, delivery_uplink_;
  std::map<std::string, Deal> deals_;  // of the previous round
  UnservedDeliveries unserved_{site_, process_};
  std::uint64_t next_search_ms_ = 0;
  Seconds started_month_s_ = 0, wall_month_s_ = 0;
  std::uint64_t rest_until_ms_ = 0, next_glance_ms_ = 0;
  std::atomic<std::uint64_t>& delivered_;
  std::atomic<bool> is_delivering_ = false, has_newest_queued_ = false;
  node::Worker deliverer_{"deliver"}, worker_;
};

}  // namespace circula::cli::connector
