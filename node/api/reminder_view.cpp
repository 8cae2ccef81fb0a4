#include "node/api/reminder_view.h"

#include <algorithm>
#include <sstream>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/operated.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/controls/mandate.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/reminders/reminders.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/lending.pb.h"
#include "node/api/access.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

using ledger::kSecondsPerDay;
using ledger::Result;
using ledger::Seconds;
using ledger::SubjectKey;
using ledger::SubjectKind;

constexpr std::size_t kRemindersMax = 200;
constexpr Seconds kWithoutEnd = std::numeric_limits<Seconds>::max();
// No record completes these two, so they end by themselves.
constexpr Seconds kReturnedPayoutTime = 30 * kSecondsPerDay, kFailedRequestTime = 7 * kSecondsPerDay;

Bytes reminder_row(const std::string& oid, Seconds end_s, std::string_view key = {}) {
  Bytes row{'e', 0};
  crypto::put_bytes(row, oid);
  crypto::put_u8(row, 0);
  crypto::put_u64be(row, static_cast<std::uint64_t>(end_s));
  crypto::put_bytes(row, key);
  return row;
}

class ReminderView final : public views::View {
 public:
  explicit ReminderView(const Backend& backend) : backend_(backend) {}

  [[nodiscard]] std::string_view version() const override { return "reminders 1"; }
  [[nodiscard]] bool follows(SubjectKind kind) const override {
    using enum SubjectKind;
    constexpr SubjectKind kKinds[] = {kAccount,  kAgreement, kApproval, kAsset, kGrant,  kKey,
                                      kLicence,  kListing,   kMandate,  kOrg,   kPayout, kProduct,
                                      kRegOrder, kRight,     kShare,    kTerms};
    return std::ranges::contains(kKinds, kind);
  }
  [[nodiscard]] Result<void> note(const views::Change& change, ledger::WriteBehind& rows) override {
    note_end(change, rows);
    if (change.subject.kind == SubjectKind::kApproval) return note_request(change, rows);
    if (change.subject.kind == SubjectKind::kRight) return note_new_holders(change, rows);
    if (change.subject.kind == SubjectKind::kListing)
      return note_listing(change.key, change.fields<ledger::proto::ListingState>(), rows);
    if (change.subject.kind == SubjectKind::kAgreement || change.subject.kind == SubjectKind::kTerms)
      return note_guarantees(change, rows);
    const auto concerned = stalled_parties(change);
    return concerned ? replace_endless(change.key, *concerned, rows) : Result<void>();
  }

 private:
  [[nodiscard]] Oids holders(const ledger::ShortId& title, char right) const {
    Oids found;
    if (const auto table = read<ledger::proto::RightState>(backend_, ledger::right_key(title, right))) {
      for (const ledger::proto::Holder& holder : table->holders()) found.insert(holder.oid());
    }
    return found;
  }

  static void put(const Oids& oids, Seconds end_s, const SubjectKey& key, ledger::WriteBehind& rows) {
    for (const std::string& oid : end_s != 0 ? oids : Oids()) rows.publish(reminder_row(oid, end_s, key), {});
  }

  static Result<void> replace_endless(const SubjectKey& key, Oids oids, ledger::WriteBehind& rows) {
    oids.erase("");
    Bytes own{'e', 1}, listed;
    crypto::put_bytes(own, key);
    CIRCULA_TRY(const auto before, rows.get(own));
    if (!before && oids.empty()) return {};
    ledger::WriteBatch batch;
    std::istringstream earlier(before ? std::string(crypto::as_text(*before)) : "");
    for (std::string oid; std::getline(earlier, oid, '\0');)
      batch.remove(reminder_row(oid, kWithoutEnd, key));
    for (const std::string& oid : oids) {
      batch.put(reminder_row(oid, kWithoutEnd, key), {});
      crypto::put_bytes(listed, oid + '\0');
    }
    oids.empty() ? batch.remove(own) : batch.put(own, listed);
    rows.publish(batch);
    return {};
  }

  template <class Title>
  void note_title(const SubjectKey& key, const std::optional<Title>& title, ledger::WriteBehind& rows) const {
    if (title && title->status() == ledger::proto::ASSET_STATUS_CERTIFIED)
      put(holders(ledger::first_id_in(key), 'H'), title->valid_to_s(), key, rows);
  }

  template <class Licence>
  static void note_licence(const views::Change& change, ledger::WriteBehind& rows) {
    const auto& licence = change.fields<Licence>();
    if (std::ranges::contains(licence.terms().modes(), ledger::proto::DELIVERY_MODE_API))
      put({licence.licensee()}, licence.terms().to_s(), change.key, rows);
  }

  void note_end(const views::Change& change, ledger::WriteBehind& rows) const {
    using enum SubjectKind;
    namespace proto = ledger::proto;
    const SubjectKind kind = change.subject.kind;
    if (std::ranges::count(change.key, '/') != 1) return;
    if (kind == kAsset && change.subject.count() > 1)
      note_title(change.key, std::optional(change.fields<proto::AssetState>()), rows);
    if (kind == kProduct) note_title(change.key, std::optional(change.fields<proto::ProductState>()), rows);
    if (kind == kLicence) note_licence<proto::LicenceState>(change, rows);
    if (kind == kGrant) note_licence<proto::GrantState>(change, rows);
    if (kind == kKey) {
      const auto& key = change.fields<proto::KeyState>();
      put({key.oid()}, key.not_after_s(), change.key, rows);
    } else if (kind == kMandate) {
      const auto& terms = change.fields<proto::MandateState>().terms();
      put({terms.principal()}, terms.to_s(), change.key, rows);
    } else if (kind == kAgreement) {
      const auto& agreement = change.fields<proto::AgreementState>();
      if (!agreement.versions().empty() && agreement.versions().rbegin()->to_s() != 0)
        put(holders(ledger::short_id(agreement.product()), 'O'), agreement.versions().rbegin()->to_s(),
            change.key, rows);
    } else if (kind == kPayout) {
      const auto& payout = change.fields<proto::PayoutState>();
      if (payout.status() == proto::PAYOUT_STATUS_RETURNED)
        put({payout.payee()}, payout.ended_at_s() + kReturnedPayoutTime, change.key, rows);
    }
  }

  // Nothing for a subject that never stalls.
  [[nodiscard]] std::optional<Oids> stalled_parties(const views::Change& change) const {
    namespace proto = ledger::proto;
    const SubjectKey& key = change.key;
    if (key.starts_with("account/claw/") || key.starts_with("account/susp/"))
      return change.fields<proto::AccountState>().balance_minor() > 0 ? parties_of_subject(backend_, key)
                                                                      : Oids();
    if (change.subject.kind == SubjectKind::kOrg) {
      const auto& member = change.fields<proto::OrgState>();
      if (member.suspended_by().empty() && member.suspending_exchange().empty()) return Oids();
      return Oids{key.substr(key.find('/') + 1), member.suspended_by(), member.suspending_exchange()};
    }
    if (change.subject.kind == SubjectKind::kShare) {
      const auto& share = change.fields<proto::ShareState>();
      return share.status() == proto::SHARE_STATUS_SUSPENDED ? organisations_named(share) : Oids();
    }
    if (change.subject.kind != SubjectKind::kRegOrder) return std::nullopt;
    const auto& order = change.fields<proto::RegOrderState>();
    if (order.lifted_at_s() != 0) return Oids();
    Oids concerned = organisations_named(order);
    if (order.freeze().has_subject())
      concerned.merge(holders(ledger::short_id(order.freeze().subject()), 'H'));
    return concerned;
  }

  static Result<void> note_request(const views::Change& change, ledger::WriteBehind& rows) {
    const auto& approval = change.fields<ledger::proto::ApprovalState>();
    if (approval.status() <= ledger::proto::APPROVAL_STATUS_EXECUTED) return {};
    CIRCULA_TRY(const auto time_ms, change.time_ms());
    put({approval.requester()}, static_cast<Seconds>(time_ms / 1000) + kFailedRequestTime, change.key, rows);
    return {};
  }

  // Closing the periods is left to the query, so the rows of a guarantee stay.
  static Result<void> note_guarantees(const views::Change& change, ledger::WriteBehind& rows) {
    if (std::ranges::count(change.key, '/') != 2) return {};  // not a version
    for (const auto& guarantee : change.fields<ledger::proto::AgreementVersionState>().terms().guarantees())
      put({guarantee.party(), guarantee.guarantor()}, kWithoutEnd,
          ledger::agreement_key(ledger::first_id_in(change.key)), rows);
    return {};
  }

  Result<void> note_listing(const SubjectKey& key, const ledger::proto::ListingState& listing,
                            ledger::WriteBehind& rows) const {
    const ledger::ShortId product = ledger::short_id(listing.product());
    const Oids sellers = holders(product, 'O');
    const bool is_listed = listing.status() == ledger::proto::LISTING_STATUS_LISTED;
    if (is_listed) put(sellers, listing.to_s(), key, rows);
    const bool can_stall =
        is_listed ? read<ledger::proto::OperatedState>(backend_, ledger::operated_key(product)).has_value()
                  : listing.status() == ledger::proto::LISTING_STATUS_SUSPENDED;
    return replace_endless(key, can_stall ? sellers : Oids(), rows);
  }

  Result<void> note_listings(const ledger::ShortId& product, ledger::WriteBehind& rows) const {
    CIRCULA_TRY(
        const auto listings,
        views::related_places(rows, {views::Name(product.text()), SubjectKind::kListing}, {}, kRemindersMax));
    for (const views::RelatedPlace& place : listings) {
      if (const auto listing = read<ledger::proto::ListingState>(backend_, place.key)) {
        CIRCULA_TRY(note_listing(place.key, *listing, rows));
      }
    }
    return {};
  }

  Result<void> note_new_holders(const views::Change& right, ledger::WriteBehind& rows) const {
    if (right.subject.count() == 1) return {};
    const ledger::ShortId title = ledger::first_id_in(right.key);
    if (right.key.ends_with("/O")) return note_listings(title, rows);
    if (!right.key.ends_with("/H")) return {};
    const SubjectKey asset = ledger::asset_key(title), product = ledger::product_key(title);
    const auto found = read<ledger::proto::AssetState>(backend_, asset);
    found ? note_title(asset, found, rows)
          : note_title(product, read<ledger::proto::ProductState>(backend_, product), rows);
    return {};
  }

  const Backend& backend_;
};

}  // namespace

std::unique_ptr<views::View> reminder_view(const Backend& backend) {
  return std::make_unique<ReminderView>(backend);
}

Result<std::vector<SubjectKey>> reminder_candidates(const ledger::WriteBehind& rows, const std::string& oid,
                                                    Seconds now_s) {
  std::vector<SubjectKey> keys;
  const std::size_t prefix_bytes = reminder_row(oid, 0).size();
  const ledger::KeyRange dated{reminder_row(oid, now_s + 1),
                               reminder_row(oid, now_s + ledger::kReminderLeadMax + 1)};
  for (const ledger::KeyRange& range : {dated, ledger::KeyRange::prefix(reminder_row(oid, kWithoutEnd))}) {
    const std::size_t end = keys.size() + kRemindersMax;
    CIRCULA_TRY(rows.scan(range, ledger::Direction::kForward, [&](ByteView row, ByteView) {
      keys.emplace_back(crypto::as_text(row.subspan(prefix_bytes)));
      return keys.size() < end;
    }));
  }
  return keys;
}

}  // namespace circula::node::api
