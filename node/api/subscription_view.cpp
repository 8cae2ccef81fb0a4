#include "node/api/subscription_view.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/trade/renewal.h"

namespace circula::node::api {
namespace {

using ledger::Result;
using ledger::ShortId;

constexpr std::size_t kMonthlyContractsMax = 120, kEndingContractsMax = 200;

Bytes subscription_row(std::uint8_t tag, const std::string& buyer, std::string_view listing,
                       std::optional<std::uint64_t> number = {}, std::string_view contract = {}) {
  Bytes row{'w', tag};
  crypto::put_bytes(row, buyer);
  crypto::put_u8(row, 0);
  crypto::put_bytes(row, listing);
  if (number) crypto::put_u64be(row, *number);
  crypto::put_bytes(row, contract);
  return row;
}

Result<std::vector<ShortId>> contracts_in(const ledger::WriteBehind& rows, const ledger::KeyRange& range,
                                          ledger::Direction direction, std::size_t count_max) {
  std::vector<ShortId> ids;
  CIRCULA_TRY(rows.scan(range, direction, [&](ByteView row, ByteView) {
    ids.push_back(ShortId::from(row.last(ShortId::kSize)));
    return ids.size() < count_max;
  }));
  return ids;
}

class SubscriptionView final : public views::View {
 public:
  explicit SubscriptionView(const Backend& backend) : backend_(backend) {}

  [[nodiscard]] std::string_view version() const override { return "subscriptions 1"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override {
    return kind == ledger::SubjectKind::kContract;
  }
  // Contracts arrive in any order, and each can move the end of the later ones.
  [[nodiscard]] Result<void> note(const views::Change& change, ledger::WriteBehind& rows) override try {
    ledger::BlockState state([&](const ledger::SubjectKey& key) { return backend_.subject(key); });
    const ShortId id = ledger::first_id_in(change.key);
    const auto monthly = ledger::monthly_contract(state, id);
    if (!monthly) return {};
    const ledger::proto::ContractState& contract = monthly->contract.state;
    rows.publish(subscription_row(0, contract.buyer(), contract.listing(), monthly->entry, id.text()), {});
    ledger::SubscriptionFinder finder(state, monthly_contracts(rows));
    const ledger::PaidSubscription& subscription = ledger::must(finder.of(id));
    rows.publish(subscription_row(1, contract.buyer(), {}, subscription.paid_until_s(),
                                  subscription.terms.back().contract.id.text()),
                 {});
    return subscription.lookup;
  } catch (const ledger::StorageFault& fault) {
    return fault.error;
  }

 private:
  const Backend& backend_;
};

}  // namespace

std::unique_ptr<views::View> subscription_view(const Backend& backend) {
  return std::make_unique<SubscriptionView>(backend);
}

ledger::MonthlyContracts monthly_contracts(const ledger::WriteBehind& rows) {
  return [&rows](const std::string& buyer, const std::string& listing) {
    return contracts_in(rows, ledger::KeyRange::prefix(subscription_row(0, buyer, listing)),
                        ledger::Direction::kReverse, kMonthlyContractsMax);
  };
}

Result<std::vector<ShortId>> monthly_contracts_of(const ledger::WriteBehind& rows, const std::string& buyer) {
  return contracts_in(rows, ledger::KeyRange::prefix(subscription_row(0, buyer, {})),
                      ledger::Direction::kForward, SIZE_MAX);
}

ledger::MonthlyContracts monthly_contracts(views::Follower& followed) {
  return [&followed](const std::string& buyer, const std::string& listing) -> Result<std::vector<ShortId>> {
    CIRCULA_TRY(const auto rows, followed.read());
    auto ids = monthly_contracts(rows)(buyer, listing);
    if (!rows.has_failed()) return ids;
    return ledger::error(ledger::Code::E_UNAVAILABLE, "this node is rebuilding a damaged store");
  };
}

Result<std::vector<ShortId>> contracts_ending(const ledger::WriteBehind& rows, const std::string& buyer,
                                              ledger::Period period) {
  return contracts_in(
      rows, {subscription_row(1, buyer, {}, period.from), subscription_row(1, buyer, {}, period.to)},
      ledger::Direction::kForward, kEndingContractsMax);
}

}  // namespace circula::node::api
