#include "node/api/follow_up_view.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/assets/rights.h"
#include "ledger/controls/policy.pb.h"
#include "ledger/restrictions.h"
#include "ledger/trade/buy.h"
#include "ledger/trade/milestone.h"
#include "ledger/values/apportion.h"
#include "node/api/stored_fields.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

namespace proto = ledger::proto;
using ledger::Result;
using ledger::Seconds;
using ledger::SubjectKey;
using ledger::SubjectKind;

constexpr std::size_t kFollowUpsMax = 200;

Bytes follow_up_row(char tag, std::initializer_list<std::string_view> parts) {
  Bytes row{'f', static_cast<std::uint8_t>(tag)};
  for (const std::string_view part : parts) {
    crypto::put_bytes(row, part);
    crypto::put_u8(row, 0);
  }
  return row;
}

void put_follow_up(ledger::WriteBehind& rows, FollowUpKind kind, const std::string& oid, Seconds time_s,
                   const SubjectKey& subject) {
  Bytes row = follow_up_row(static_cast<char>(kind), {oid});
  crypto::put_u64be(row, ~static_cast<std::uint64_t>(time_s));
  crypto::put_bytes(row, subject);
  rows.publish(row, {});
}

Bytes purchase_total_row(const proto::ContractState& contract) {
  return follow_up_row('t', {contract.exchange(), contract.buyer(), contract.currency(),
                             ledger::day_key(contract.signed_at_s())});
}

// The steps that name a payee, for comparing two versions.
std::string steps_naming(const proto::AgreementTerms& terms, const std::string& oid) {
  std::string named;
  for (const auto* steps : {&terms.steps(), &terms.royalty_steps()}) {
    for (const proto::AgreementStep& step : *steps) {
      if (const std::string bytes = step.SerializeAsString(); bytes.find(oid) != std::string::npos)
        named += bytes;
    }
  }
  return named;
}

class FollowUpView final : public views::View {
 public:
  explicit FollowUpView(const Backend& backend) : backend_(backend) {}

  [[nodiscard]] std::string_view version() const override { return "follow-ups 1"; }
  [[nodiscard]] bool follows(SubjectKind kind) const override {
    using enum SubjectKind;
    return kind == kRight || kind == kAgreement || kind == kTerms || kind == kContract;
  }
  [[nodiscard]] Result<void> note(const views::Change& change, ledger::WriteBehind& rows) override {
    if (change.subject.kind == SubjectKind::kRight) return note_holders(change, rows);
    if (change.subject.kind == SubjectKind::kContract) return note_purchase(change, rows);
    return std::ranges::count(change.key, '/') == 2 ? note_version(change, rows) : Result<void>();
  }

 private:
  // The query decides whether the agreement pays a former holder.
  Result<void> note_holders(const views::Change& change, ledger::WriteBehind& rows) const {
    if (!change.key.ends_with("/O") || change.subject.count() == 1) return {};
    const auto& table = change.fields<proto::RightState>();
    bool has_former_holder = false;
    CIRCULA_TRY(change.each_new_effect([&](const ledger::HistoryRow& move) {
      const std::string from = ledger::previous_holder(move.effect);
      has_former_holder = has_former_holder || (!from.empty() && ledger::held_ppm(table, from) == 0);
    }));
    if (!has_former_holder) return {};
    const ledger::ShortId title = ledger::first_id_in(change.key);
    CIRCULA_TRY(
        const auto versions,
        views::related_places(rows, {views::Name(title.text()), SubjectKind::kProduct}, {}, kFollowUpsMax));
    std::set<ledger::ShortId> titles{title};
    for (const views::RelatedPlace& version : versions) titles.insert(ledger::first_id_in(version.key));
    for (const ledger::ShortId& one : titles) {
      CIRCULA_TRY(const auto governing,
                  stored_fields<proto::UniqueState>(backend_, ledger::governing_key(one)));
      if (!governing) continue;
      CIRCULA_TRY(const auto time_ms, change.time_ms());
      for (const proto::Holder& holder : table.holders())
        put_follow_up(rows, FollowUpKind::kPayees, holder.oid(), static_cast<Seconds>(time_ms / 1000),
                      governing->subject());
    }
    return {};
  }

  Result<proto::AgreementTerms> terms_of(const ledger::ShortId& agreement, std::uint32_t version) const {
    CIRCULA_TRY(auto state,
                stored_fields<proto::AgreementVersionState>(backend_, ledger::terms_key(agreement, version)));
    if (!state) {
      CIRCULA_TRY(state, stored_fields<proto::AgreementVersionState>(
                             backend_, ledger::agreement_key(agreement, version)));
    }
    return state.value_or(proto::AgreementVersionState()).terms();
  }

  // A payee that has signed the version knows of it.
  Result<void> note_version(const views::Change& change, ledger::WriteBehind& rows) const {
    const auto number = crypto::u64_from_decimal(change.key.substr(change.key.rfind('/') + 1));
    if (!number || *number < 2) return {};
    proto::AgreementVersionRegistered next;
    CIRCULA_TRY(change.each_new_effect([&](const ledger::HistoryRow& row) {
      if (const auto effect = ledger::decode_effect(row.effect)) next.ParseFromString(effect->fields);
    }));
    if (next.terms().steps().empty()) return {};  // the public subject of a confidential version
    const ledger::ShortId id = ledger::first_id_in(change.key);
    CIRCULA_TRY(const auto previous, terms_of(id, static_cast<std::uint32_t>(*number - 1)));
    CIRCULA_TRY(const auto agreement,
                stored_fields<proto::AgreementState>(backend_, ledger::agreement_key(id)));
    const Seconds from_s = ledger::must(agreement).versions(static_cast<int>(*number) - 1).from_s();
    for (const std::string& oid : ledger::payees_of(ledger::must(ledger::read_terms(previous)))) {
      if (std::ranges::count(next.signed_by(), oid) == 0 &&
          steps_naming(previous, oid) != steps_naming(next.terms(), oid))
        put_follow_up(rows, FollowUpKind::kShares, oid, from_s, ledger::agreement_key(id));
    }
    return {};
  }

  // The lowest amount above the purchase's from which either party's policy requires further keys; 0 if there is none.
  Result<std::int64_t> next_threshold(const proto::ContractState& contract) const {
    std::int64_t lowest = 0;
    for (const std::string& oid : {contract.buyer(), contract.exchange()}) {
      CIRCULA_TRY(const auto policy, stored_fields<proto::PolicyState>(backend_, ledger::policy_key(oid)));
      if (!policy) continue;
      const bool has_changed =
          policy->pending_from_s() != 0 && policy->pending_from_s() <= contract.signed_at_s();
      const proto::PolicyTerms& terms = has_changed ? policy->pending() : policy->current();
      for (const proto::PolicyRule& rule : terms.approval_rules()) {
        const std::uint32_t type = rule.record_type();
        const bool applies = (type == ledger::kRecordContract || type == ledger::kRecordOrder ||
                              type == ledger::kRecordHold) &&
                             terms.currency() == contract.currency() &&
                             rule.min_amount_minor() > contract.total_minor();
        if (applies && (lowest == 0 || rule.min_amount_minor() < lowest)) lowest = rule.min_amount_minor();
      }
    }
    return lowest;
  }

  Result<void> note_purchase(const views::Change& change, ledger::WriteBehind& rows) const {
    if (change.new_effects != nullptr &&
        (change.new_effects->empty() || change.new_effects->front().seq != 0))
      return {};
    const auto& contract = change.fields<proto::ContractState>();
    if (contract.order() != ledger::first_id_in(change.key).text()) return {};
    CIRCULA_TRY(const auto threshold, next_threshold(contract));
    if (threshold == 0) return {};
    const Bytes counted_row = follow_up_row('c', {change.key});
    CIRCULA_TRY(const auto is_counted, rows.get(counted_row));
    if (is_counted) return {};
    CIRCULA_TRY(const auto before, purchase_total(rows, contract));
    const std::int64_t total = std::min(before + contract.total_minor(), ledger::kAmountMax);
    Bytes value;
    crypto::put_u64be(value, static_cast<std::uint64_t>(total));
    rows.publish(purchase_total_row(contract), value);
    rows.publish(counted_row, {});
    if (before < threshold && threshold <= total)
      put_follow_up(rows, FollowUpKind::kPurchases, contract.exchange(), contract.signed_at_s(), change.key);
    return {};
  }

  const Backend& backend_;
};

}  // namespace

std::unique_ptr<views::View> follow_up_view(const Backend& backend) {
  return std::make_unique<FollowUpView>(backend);
}

Result<DatedSubjects> follow_ups_since(const ledger::WriteBehind& rows, FollowUpKind kind,
                                       const std::string& oid, Seconds since_s) {
  const Bytes prefix = follow_up_row(static_cast<char>(kind), {oid});
  DatedSubjects found;
  CIRCULA_TRY(
      rows.scan(ledger::KeyRange::prefix(prefix), ledger::Direction::kForward, [&](ByteView row, ByteView) {
        crypto::Reader in(row.subspan(prefix.size()));
        const auto time_s = static_cast<Seconds>(~in.u64be());
        if (time_s >= since_s) found.emplace_back(crypto::as_text(in.bytes(in.remaining())), time_s);
        return time_s >= since_s && found.size() < kFollowUpsMax;
      }));
  return found;
}

Result<std::int64_t> purchase_total(const ledger::WriteBehind& rows, const proto::ContractState& contract) {
  CIRCULA_TRY(const auto total, rows.get(purchase_total_row(contract)));
  return total ? static_cast<std::int64_t>(crypto::Reader(*total).u64be()) : 0;
}

}  // namespace circula::node::api
