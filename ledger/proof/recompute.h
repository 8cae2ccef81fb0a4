// Shares a revenue event's income again, from the agreements and from what the event's nodes say that was
// found in their counters: how a vendor verifies a payment up to the sale, without trusting who computed it.
// It is the same engine, fed from subjects and effects that the reader has proven.
//
// Pure functions; any thread.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/income.pb.h"
#include "ledger/format/signing.h"
#include "ledger/revenue/distribution.h"
#include "ledger/trade/settlement.pb.h"

namespace circula::ledger {

// An effect on a subject, as an entry lists it.
struct SubjectEffect {
  std::string subject;
  Bytes effect;
};

// What a SETTLE entry says of its event.
struct RecordedEvent {
  ShortId event{};
  proto::EventSettled settled;
  std::map<std::string, proto::EventNodeState> nodes;  // by path
  // What the agreements had counted before.
  std::vector<proto::CounterRead> counters;
  std::vector<proto::CarryRead> carries;
  // Set if confidential nodes are withheld: ids of the products through which the reader's income passes.
  std::set<std::string> own_products;
};

// Agreements as a client has gathered them: subjects agreement/<id> and agreement/<id>/<version>, or
// terms/<id>/<version> if the version is confidential.
struct GatheredAgreements {
  std::map<ShortId, proto::AgreementState> states;
  std::map<std::pair<ShortId, std::uint32_t>, proto::AgreementTerms> versions;
};

// Picks the event and its nodes out of an entry's effects; others are left aside. E_PROOF.
[[nodiscard]] Result<RecordedEvent> read_event(std::span<const SubjectEffect> effects);

// The versions that a recomputation needs: agreement and number, each once, ascending.
[[nodiscard]] std::vector<std::pair<ShortId, std::uint32_t>> versions_needed(const RecordedEvent& event);

// Distributes the event again and compares node by node and line by line. The versions that the nodes name
// must have been in force at the event's time, or be the one that the contract pins. Returns what was
// computed; E_PROOF with the place ("0.1[2]": node and line) at the first difference, E_NOT_FOUND when an
// agreement was not gathered. If the event has own_products, the nodes of other products are placeholders that
// pay nobody.
[[nodiscard]] Result<Distribution> recompute(const RecordedEvent& event,
                                             const GatheredAgreements& agreements);

// Whether the entry of an organisation's income has exactly the lines that the event gives it: E_PROOF.
[[nodiscard]] Result<void> check_income(const Distribution& distribution, std::string_view oid,
                                        const proto::IncomeBooked& booked);

// The same of refunds. `amounts_minor` lists the event's refunds from the first, and `booked` has the organisation's
// entries by position in that list. Errors as of recompute().
[[nodiscard]] Result<void> check_refunds(const RecordedEvent& event, const GatheredAgreements& agreements,
                                         std::span<const std::int64_t> amounts_minor, std::string_view oid,
                                         const std::map<std::size_t, proto::IncomeBooked>& booked);

// The same of a closed period, by the guarantees of the versions that its lines name and by what each line
// says that its party had earned.
[[nodiscard]] Result<void> check_top_ups(const GatheredAgreements& agreements, std::string_view oid,
                                         const proto::IncomeBooked& booked);

}  // namespace circula::ledger
