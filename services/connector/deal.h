// A contract, standalone licence or sharing request, as its proofs establish it. A node can hide recent changes,
// but cannot invent a party, a payment, a digest or a connector's address.
#pragma once

#include <map>
#include <set>
#include <span>

#include "client/drafts/drafting.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "client/proofs/proven_answer.h"
#include "ledger/format/subject_key.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/delivery.pb.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"

namespace circula::cli::connector {

// The consumer_process of a delivery whose digest is that of a revision's statement.
inline constexpr std::string_view kFolderProcess = "folder";

struct Delivery {
  ledger::proto::DeliveryStart start;        // the latest
  ledger::proto::DeliveryComplete complete;  // the latest, even if it was rejected
  std::set<std::string> digests;             // of every file that was delivered, even if it was rejected
  bool is_acknowledged = false;

  [[nodiscard]] bool is_folder() const { return start.consumer_process() == kFolderProcess; }
};

struct Deal {
  std::string id;
  std::uint64_t version = 0;
  std::string provider, recipient;
  ledger::ObjectId title{};
  std::uint32_t title_version = 0;  // only of a contract
  ledger::Seconds end_s = 0;
  ledger::proto::DeliveryMode file_mode{};  // FILE or REPORT, if the terms allow one
  bool allows_api = false;
  bool is_running = true;                        // false for a request that was never provided
  ledger::proto::ContractState contract;         // without milestones, unless it is one
  std::map<std::uint32_t, Delivery> deliveries;  // by milestone
  std::string delivering_connector;              // the origin in the latest delivery that has one
  ProvenAnswer as_of;                            // only its block

  [[nodiscard]] bool allows_files() const { return file_mode != ledger::proto::DELIVERY_MODE_UNSPECIFIED; }
  // Null if there is none.
  [[nodiscard]] const ledger::proto::MilestoneState* milestone(std::uint32_t n) const;
  // The milestone's standing delivery, if it is a file.
  [[nodiscard]] const ledger::proto::DeliveryComplete* delivered_file(std::uint32_t n) const;
  // Without an operation. REQUIRES: a contract.
  [[nodiscard]] ledger::proto::Delivery delivery_body(std::uint32_t n) const;
};

// The record of a delivery, with a placeholder body, for submit_steps().
[[nodiscard]] RecordInput delivery_record();

// E_USAGE unless `id` is the full id of one of the three kinds.
[[nodiscard]] Result<ledger::SubjectKey> deal_key(std::string_view id);

// Answers from a node, or from saved bundles.
using Prover = std::function<Result<ProvenAnswer>(const ledger::SubjectKey&, const ledger::BundleQuestion&)>;
[[nodiscard]] Prover prover_of(NodeClient& client);

// E_NOT_FOUND, E_PROOF, E_TRUST.
[[nodiscard]] Result<Deal> prove_deal(const Prover& prove, const std::string& id);
[[nodiscard]] Result<Deal> prove_deal(NodeClient& client, const std::string& id);
// The organisation that registered the key.
[[nodiscard]] Result<std::string> prove_key_owner(NodeClient& client, const crypto::PublicKey& key);
// Whether the data of an asset (version 0) or a product version needs a salted digest. Proven, if the home has
// a trust policy.
[[nodiscard]] Result<bool> is_personal_title(NodeClient& client, const ledger::ObjectId& title,
                                             std::uint32_t version);

// The node's unproven answer to GET /v1/entitlements, with one item for each question.
[[nodiscard]] Result<boost::json::object> ask_entitlements(NodeClient& client,
                                                           std::span<const std::string> ids,
                                                           std::span<const crypto::PublicKey> keys,
                                                           Freshness freshness);
// The refusal in one of its objects that have the field `allowed`.
[[nodiscard]] Result<void> check_allowed(const boost::json::object& verdict);

}  // namespace circula::cli::connector
