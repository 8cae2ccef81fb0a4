#include "node/api/standing.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "ledger/agreements/event.pb.h"
#include "ledger/assets/operated.pb.h"
#include "ledger/disputes/dispute.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/sharing/share_terms.h"
#include "ledger/tasks.h"
#include "ledger/trade/bill.pb.h"
#include "ledger/trade/hold.pb.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/trade/milestone.h"
#include "ledger/trade/monthly.h"
#include "node/api/access.h"
#include "node/api/fields.h"
#include "node/api/subject_view.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

using ledger::Seconds;
using ledger::SubjectKey;

class StandingReader {
 public:
  StandingReader(const Backend& backend, const SubjectKey& key, boost::json::object& view)
      : backend_(backend), key_(key), view_(view) {}

  [[nodiscard]] std::string_view of(const ledger::proto::LicenceState& licence) const {
    return licence_standing(licence, now_s_);
  }

  [[nodiscard]] std::string_view of(const ledger::proto::GrantState& grant) const {
    return of(as_licence(grant));
  }

  // Nothing if the stored status is the standing.
  [[nodiscard]] std::string_view of(const ledger::proto::OrderState& order) const {
    if (order.status() > ledger::proto::ORDER_STATUS_ACCEPTED) return {};
    if (has_passed(order.open_until_s())) return "expired";
    return order.status() == ledger::proto::ORDER_STATUS_ACCEPTED ? "confirmed" : "open";
  }

  [[nodiscard]] std::string_view of(const ledger::proto::ListingState& listing) const {
    if (listing.status() != ledger::proto::LISTING_STATUS_LISTED) return {};
    if (has_passed(listing.to_s())) return "expired";
    if (listing.from_s() > now_s_) return "upcoming";
    if (!read<ledger::proto::OperatedState>(backend_,
                                            ledger::operated_key(ledger::short_id(listing.product()))))
      return {};
    return std::ranges::count(current(listing.exchange()).reminders, "lower_price", &ledger::Task::action) !=
                   0
               ? "over_cap"
               : "listed";
  }

  [[nodiscard]] std::string_view of(const ledger::proto::ShareState& share) const {
    const bool is_granted = share.status() == ledger::proto::SHARE_STATUS_GRANTED;
    if ((is_granted || share.status() == ledger::proto::SHARE_STATUS_SUSPENDED) &&
        has_passed(share.terms().to_s()))
      return "expired";
    if (share.status() == ledger::proto::SHARE_STATUS_ENDED && share.answered_at_s() == 0)
      return "unanswered";
    const bool has_defect = !share.correction().defect().empty() && share.correction().corrected_at_s() == 0;
    const Seconds due_s = share.status() == ledger::proto::SHARE_STATUS_REQUESTED ? share.answer_due_s()
                          : !is_granted                                           ? 0
                          : share.provided_at_s() == 0                            ? share.provide_due_s()
                          : has_defect                                            ? share.correction().due_s()
                                                                                  : 0;
    if (due_s != 0) {
      put_time(view_, "due", ledger::ledger_ms(due_s));
      view_["overdue"] = has_passed(due_s);
    }
    if (!is_granted || share.provided_at_s() == 0) return {};
    return has_defect ? "correcting" : "provided";
  }

  // That of its first unfinished milestone, unless any is disputed.
  [[nodiscard]] std::string_view of(ledger::proto::ContractState contract) {
    const auto awaits_deeming = [&](const ledger::proto::MilestoneState& one) {
      return one.status() == ledger::proto::CONTRACT_STATUS_DELIVERED && has_passed(one.accept_until_s());
    };
    if (std::ranges::any_of(contract.milestones(), awaits_deeming)) {
      if (const std::string fields = current({}).subject.fields; !fields.empty())
        contract.ParseFromString(fields);
    }
    const auto disputed = read<ledger::proto::DisputedState>(backend_, ledger::disputed_key(id()))
                              .value_or(ledger::proto::DisputedState());
    boost::json::array milestones;
    std::string_view standing;
    std::int64_t net_minor = 0;
    for (std::uint32_t n = 0; const ledger::proto::MilestoneState& milestone : contract.milestones()) {
      ++n;
      const bool is_disputed = std::ranges::any_of(disputed.milestones(), [n](const auto& one) {
        return one.milestone() == n && !one.dispute().empty();
      });
      const std::string_view own = is_disputed ? "disputed" : milestone_standing(milestone);
      if (is_disputed || (standing.empty() && !ledger::has_ended(milestone))) standing = own;
      boost::json::object& row = milestones.emplace_back(boost::json::object{{"standing", own}}).as_object();
      const std::int64_t price_minor = put_net_price(row, n, milestone);
      net_minor += price_minor;
      if (!contract.exchange().empty()) put_refund_facts(row, n, milestone, price_minor, disputed);
    }
    view_["deal"] = {{"net_minor", std::to_string(net_minor)}, {"milestones", std::move(milestones)}};
    return standing.empty() ? kContractStatuses[contract.status()] : standing;
  }

 private:
  static constexpr std::string_view kContractStatuses[] = {"unspecified", "signed",    "funded",
                                                           "delivering",  "delivered", "accepted",
                                                           "settled",     "closed",    "terminated"};
  static_assert(std::size(kContractStatuses) == ledger::proto::ContractStatus_ARRAYSIZE);

  [[nodiscard]] static std::string_view milestone_standing(const ledger::proto::MilestoneState& milestone) {
    const bool is_rejected =
        milestone.status() == ledger::proto::CONTRACT_STATUS_DELIVERING && milestone.rejected();
    return is_rejected ? "redelivering" : kContractStatuses[milestone.status()];
  }

  [[nodiscard]] ledger::ShortId id() const { return ledger::first_id_in(key_); }
  [[nodiscard]] bool has_passed(Seconds time_s) const { return time_s != 0 && time_s <= now_s_; }

  // For failed reads see api.h, invariant 5.
  [[nodiscard]] ledger::SubjectTasks current(const std::string& candidate) const {
    auto found =
        ledger::find_tasks(backend_.genesis(), backend_.reader(), now_ms_, std::span(&key_, 1), candidate);
    return found ? std::move(found->front()) : ledger::SubjectTasks();
  }

  // What the buyer pays in the end, as far as it is known.
  std::int64_t put_net_price(boost::json::object& row, std::uint32_t n,
                             const ledger::proto::MilestoneState& milestone) const {
    std::int64_t net_minor =
        ledger::has_ended(milestone) ? milestone.settled_minor() : milestone.amount_minor();
    if (milestone.status() == ledger::proto::CONTRACT_STATUS_ACCEPTED) {
      if (const auto bill = read<ledger::proto::BillState>(backend_, ledger::bill_key(id(), n)))
        net_minor = bill->amount_minor();
    } else if (!milestone.event().empty()) {
      const auto event =
          read<ledger::proto::EventState>(backend_, ledger::event_key(ledger::short_id(milestone.event())));
      if (event && event->refunded_minor() != 0) {
        row["refunded_minor"] = std::to_string(event->refunded_minor());
        net_minor -= event->refunded_minor();
      }
    }
    row["net_minor"] = std::to_string(net_minor);
    return net_minor;
  }

  void put_refund_facts(boost::json::object& row, std::uint32_t n,
                        const ledger::proto::MilestoneState& milestone, std::int64_t net_minor,
                        const ledger::proto::DisputedState& disputed) const {
    if (ledger::has_ended(milestone) && milestone.settled_minor() < milestone.amount_minor()) {
      if (const auto hold = read<ledger::proto::HoldState>(backend_, ledger::hold_key(id(), n)))
        row["returned_minor"] = std::to_string(hold->amount_minor() - milestone.settled_minor());
    }
    // A metered month has no price before its bill.
    const auto first = ledger::is_metered(milestone) ? ledger::proto::CONTRACT_STATUS_ACCEPTED
                                                     : ledger::proto::CONTRACT_STATUS_DELIVERING;
    if (net_minor == 0 || milestone.status() < first) return;
    row["refundable"] = true;
    const bool has_disputed = std::ranges::any_of(disputed.milestones(), [n](const auto& one) {
      return one.milestone() == n &&
             std::ranges::contains(one.exhausted(), ledger::proto::DISPUTE_ENTITLEMENT_BUYER);
    });
    if (has_disputed || milestone.status() == ledger::proto::CONTRACT_STATUS_DELIVERING) return;
    const Seconds from_s = std::max(milestone.accepted_at_s(), milestone.accept_until_s());
    if (const auto parameters = read<ledger::proto::Parameters>(backend_, ledger::config_key("parameters")))
      put_time(row, "dispute_until", ledger::ledger_ms(ledger::dispute_window_end(*parameters, from_s)));
  }

  const Backend& backend_;
  const SubjectKey& key_;
  boost::json::object& view_;
  const std::uint64_t now_ms_ = backend_.status().ledger_time_ms;
  const Seconds now_s_ = static_cast<Seconds>(now_ms_ / 1000);
};

template <class Fields>
void put_standing_of(boost::json::object& view, const Backend& backend, const SubjectKey& key,
                     const ledger::Subject& subject) {
  Fields fields;
  if (!fields.ParseFromString(subject.fields)) return;
  const std::string_view standing = StandingReader(backend, key, view).of(fields);
  const boost::json::value word =
      standing.empty() ? view.at("fields").at("status") : boost::json::value(standing);
  view["standing"] = word;
}

}  // namespace

std::string_view licence_standing(const ledger::proto::LicenceState& licence, Seconds now_s) {
  const ledger::proto::LicenceTerms& terms = licence.terms();
  if (licence.status() == ledger::proto::LICENCE_STATUS_TERMINATED) return "terminated";
  if (licence.status() == ledger::proto::LICENCE_STATUS_ENDED || (terms.to_s() != 0 && terms.to_s() <= now_s))
    return "expired";
  return licence.status() == ledger::proto::LICENCE_STATUS_CONDITIONAL || terms.from_s() > now_s ? "upcoming"
                                                                                                 : "active";
}

ledger::proto::LicenceState as_licence(const ledger::proto::GrantState& grant) {
  ledger::proto::LicenceState licence;
  licence.set_product(grant.subject());
  licence.set_licensee(grant.licensee());
  *licence.mutable_terms() = grant.terms();
  if (grant.ended_at_s() != 0) licence.set_status(ledger::proto::LICENCE_STATUS_TERMINATED);
  return licence;
}

void put_standing(boost::json::object& view, const Backend& backend, const SubjectKey& key,
                  const ledger::Subject& subject) {
  using enum ledger::SubjectKind;
  const ledger::SubjectKind kind = ledger::kind_of(key);
  if (kind == kLicence) put_standing_of<ledger::proto::LicenceState>(view, backend, key, subject);
  if (kind == kGrant) put_standing_of<ledger::proto::GrantState>(view, backend, key, subject);
  if (kind == kOrder) put_standing_of<ledger::proto::OrderState>(view, backend, key, subject);
  if (kind == kContract) put_standing_of<ledger::proto::ContractState>(view, backend, key, subject);
  if (kind == kListing) put_standing_of<ledger::proto::ListingState>(view, backend, key, subject);
  if (kind == kShare) put_standing_of<ledger::proto::ShareState>(view, backend, key, subject);
}

}  // namespace circula::node::api
