#include "tests/bench/trade_mix.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/merkle.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/format/canonical.h"
#include "ledger/money/funds.pb.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/settlement.pb.h"

namespace circula::bench {
namespace {

namespace proto = ledger::proto;

constexpr std::uint64_t kLifetimeMs = 600'000;
constexpr std::uint64_t kMovesForOneOfTheBusiest = 9;
constexpr std::uint64_t kValidForMs = 365ULL * 24 * 3'600'000;
constexpr std::uint32_t kSellerPpm = 700'000;
constexpr std::uint32_t kMovedPpm = 1'000;
constexpr std::int64_t kDepositMinor = 100;
constexpr std::int64_t kDealMinor = 123'457;
constexpr std::uint64_t kRecordsAnAgreement = 200;
constexpr proto::RightKind kRights[] = {proto::RIGHT_KIND_HOLDING, proto::RIGHT_KIND_USE,
                                        proto::RIGHT_KIND_OPERATION};

std::string text_of(const ledger::ShortId& id) { return std::string(id.text()); }

ledger::ShortId id_created_by(const ledger::Bytes& record) {
  return ledger::ShortId::from(crypto::leaf_hash(record).view().first(ledger::ShortId::kSize));
}

void add_holder(google::protobuf::RepeatedPtrField<proto::Holder>& table, const Trader& trader,
                std::uint32_t ppm) {
  proto::Holder& holder = *table.Add();
  holder.set_oid(trader.oid);
  holder.set_ppm(ppm);
}

// Both sides of the market, as a table wants them: ascending.
void open_table(google::protobuf::RepeatedPtrField<proto::Holder>& table, const Trader& seller,
                const Trader& buyer) {
  add_holder(table, seller, kSellerPpm);
  add_holder(table, buyer, 1'000'000 - kSellerPpm);
  if (buyer.oid < seller.oid) table.SwapElements(0, 1);
}

// As seal_envelope() makes it, with signatures of zeros.
ledger::Bytes blank_envelope(const std::vector<ledger::Bytes>& records,
                             const std::vector<const crypto::SigningKey*>& keys) {
  proto::Envelope envelope;
  envelope.set_suite(ledger::kSuiteEd25519);
  for (const ledger::Bytes& record : records) envelope.add_records(std::string(crypto::as_text(record)));
  for (const crypto::SigningKey* key : keys) {
    proto::EnvelopeSignature& signature = *envelope.add_signatures();
    signature.set_public_key(std::string(key->public_key().text()));
    signature.set_signature(std::string(crypto::Signature::kSize, '\0'));
  }
  return ledger::serialise_canonical(envelope);
}

}  // namespace

ledger::Bytes TradeMix::envelope(std::size_t records, std::uint64_t time_ms, Signatures signatures) {
  std::vector<ledger::Bytes> all;
  Signers keys;
  for (std::size_t at = 0; at < records; ++at) {
    Record record = next(time_ms);
    all.push_back(std::move(record.bytes));
    keys.insert(keys.end(), record.keys.begin(), record.keys.end());
  }
  std::ranges::sort(keys, {}, &crypto::SigningKey::public_key);
  keys.erase(std::ranges::unique(keys).begin(), keys.end());
  return signatures == Signatures::kGood ? ledger::seal_envelope(market_.chain_id, all, keys)
                                         : blank_envelope(all, keys);
}

TradeMix::Record TradeMix::next(std::uint64_t time_ms) {
  if (account_) return deposited(time_ms);
  if (only_ == Step::kApplication) return count_++ % 2 == 0 ? registered(time_ms) : published(time_ms);
  if (only_) return only_ == Step::kCertificate ? certified(time_ms) : moved(time_ms);
  const std::uint64_t step = count_++ % (parties_ ? kRecordsAnAgreement : kRecordsAnAsset);
  switch (step) {
    case 0:
      return registered(time_ms);
    case 1:
      return published(time_ms);
    case 2:
      return certified(time_ms);
    default:
      if (!parties_) return moved(time_ms);
      if (step == 3) return agreed(time_ms);
      return step % 2 == 0 ? contracted(time_ms) : settled(time_ms);
  }
}

TradeMix::Record TradeMix::registered(std::uint64_t time_ms) {
  proto::AssetRegister body;
  proto::AssetDescription& description = *body.mutable_description();
  description.set_asset_class(proto::ASSET_CLASS_ENTERPRISE);
  description.set_form(proto::ASSET_FORM_DATASET);
  description.set_title("Bus positions no. " + std::to_string(++registered_));
  description.set_region("3501");
  description.set_industry("G54");
  description.set_grade(2);
  description.set_personal_information(proto::PERSONAL_INFORMATION_NONE);
  description.set_size_bytes(1'000'000);
  description.set_update(proto::UPDATE_RHYTHM_DAY);
  description.mutable_content()->set_suite(1);
  description.mutable_content()->set_digest(drawn_bytes(crypto::Digest::kSize));
  description.add_sources()->set_how(proto::SOURCE_KIND_COLLECTED);
  for (const proto::RightKind right : kRights) description.add_rights_claimed(right);
  Record record = signed_by({market_.seller.key}, time_ms, 6, ledger::serialise_canonical(body));
  pending_.push_back(id_created_by(record.bytes));
  return record;
}

TradeMix::Record TradeMix::published(std::uint64_t time_ms) {
  proto::Certify body;
  body.mutable_notice()->set_subject(text_of(pending_.back()));
  return signed_by({market_.registrar.key}, time_ms, 8, ledger::serialise_canonical(body));
}

TradeMix::Record TradeMix::certified(std::uint64_t time_ms) {
  proto::Certify body;
  proto::CertifyIssue& issue = *body.mutable_issue();
  issue.set_subject(text_of(pending_.back()));
  issue.set_valid_to_s(static_cast<std::int64_t>((time_ms + kValidForMs) / 1000));
  for (auto* table : {issue.mutable_holding(), issue.mutable_use(), issue.mutable_operation()})
    open_table(*table, market_.seller, market_.buyer);
  assets_.push_back({pending_.back(), 0});
  pending_.pop_back();
  return signed_by({market_.registrar.key, market_.seller.key}, time_ms, 8,
                   ledger::serialise_canonical(body));
}

// Back and forth, so that no table ever runs dry.
TradeMix::Record TradeMix::moved(std::uint64_t time_ms) {
  const bool is_busiest = draw_.below(kMovesForOneOfTheBusiest) == 0;
  Asset& asset = assets_[is_busiest ? 0 : draw_.below(assets_.size())];
  const std::size_t right = is_busiest ? 0 : draw_.below(std::size(kRights));
  const bool back = (asset.lent >> right & 1) != 0;
  asset.lent ^= static_cast<std::uint8_t>(1U << right);
  const Trader& from = back ? market_.buyer : market_.seller;
  const Trader& to = back ? market_.seller : market_.buyer;
  proto::Rights body;
  proto::RightsTransfer& transfer = *body.mutable_transfer();
  transfer.set_subject(text_of(asset.id));
  transfer.set_right(kRights[right]);
  transfer.set_from(from.oid);
  add_holder(*transfer.mutable_to(), to, kMovedPpm);
  transfer.set_ppm(kMovedPpm);
  return signed_by({from.key, to.key, market_.registrar.key}, time_ms, 11, ledger::serialise_canonical(body));
}

TradeMix::Record TradeMix::deposited(std::uint64_t time_ms) {
  proto::FundsIn body;
  body.set_oid(account_->owner);
  body.set_exchange(account_->exchange);
  body.set_currency("CNY");
  body.set_amount_minor(kDepositMinor);
  body.mutable_bank_reference()->set_suite(1);
  body.mutable_bank_reference()->set_digest(drawn_bytes(crypto::Digest::kSize));
  body.set_value_date_s(static_cast<std::int64_t>(time_ms / 1000));
  return signed_by({account_->bank.key}, time_ms, 18, ledger::serialise_canonical(body));
}

// The holders of the newest asset share its income.
TradeMix::Record TradeMix::agreed(std::uint64_t time_ms) {
  proto::Agreement body;
  proto::AgreementRegister& version = *body.mutable_register_();
  version.set_version(1);
  version.set_product(text_of(assets_.back().id));
  version.set_currency("CNY");
  version.mutable_terms()->set_rounding(proto::ROUNDING_LARGEST_REMAINDER);
  proto::SplitStep& split = *version.mutable_terms()->add_steps()->mutable_split();
  google::protobuf::RepeatedPtrField<proto::Holder> holders;
  open_table(holders, market_.seller, market_.buyer);
  for (const proto::Holder& holder : holders) {
    proto::SplitPayee& payee = *split.add_payees();
    payee.set_party(holder.oid());
    payee.set_share_ppm(holder.ppm());
  }
  Record record =
      signed_by({market_.seller.key, market_.buyer.key}, time_ms, 26, ledger::serialise_canonical(body));
  assets_.back().agreement = id_created_by(record.bytes);
  return record;
}

TradeMix::Record TradeMix::contracted(std::uint64_t time_ms) {
  const Asset& asset = assets_[draw_.below(assets_.size())];
  proto::Contract body;
  proto::ContractReport& report = *body.mutable_report();
  report.set_seller(market_.seller.oid);
  report.set_buyer(parties_->customer.oid);
  report.set_product(text_of(asset.id));
  report.set_signed_at_s(static_cast<std::int64_t>(time_ms / 1000));
  report.set_currency("CNY");
  report.set_total_minor(kDealMinor);
  proto::Milestone& milestone = *report.add_milestones();
  milestone.set_n(1);
  milestone.set_amount_minor(kDealMinor);
  milestone.set_trigger(proto::MILESTONE_TRIGGER_DELIVERY);
  report.set_agreement(text_of(asset.agreement));
  report.set_agreement_version(1);
  report.mutable_text()->set_suite(1);
  report.mutable_text()->set_digest(drawn_bytes(crypto::Digest::kSize));
  Record record = signed_by({market_.seller.key, market_.buyer.key, parties_->customer.key}, time_ms, 17,
                            ledger::serialise_canonical(body));
  unsettled_ = id_created_by(record.bytes);
  return record;
}

TradeMix::Record TradeMix::settled(std::uint64_t time_ms) {
  proto::Settle body;
  body.set_contract(text_of(unsettled_));
  body.set_milestone(1);
  body.set_amount_minor(kDealMinor);
  body.set_accepted_at_s(static_cast<std::int64_t>(time_ms / 1000));
  body.mutable_invoice()->set_suite(1);
  body.mutable_invoice()->set_digest(drawn_bytes(crypto::Digest::kSize));
  return signed_by({parties_->seller_finance, parties_->customer_finance}, time_ms, 23,
                   ledger::serialise_canonical(body));
}

// The first key is the author's.
TradeMix::Record TradeMix::signed_by(Signers keys, std::uint64_t time_ms, std::uint32_t type,
                                     const ledger::Bytes& body) {
  proto::Record record;
  record.set_author(std::string(keys.front()->public_key().text()));
  for (std::size_t at = 1; at < keys.size(); ++at)
    record.add_signers(std::string(keys[at]->public_key().text()));
  std::ranges::sort(*record.mutable_signers());
  record.set_created_at_ms(time_ms);
  record.set_expires_at_ms(time_ms + kLifetimeMs);
  record.set_nonce(drawn_bytes(ledger::ShortId::kSize));
  record.set_type(type);
  record.set_version(1);
  record.set_body(std::string(crypto::as_text(body)));
  return {ledger::serialise_canonical(record), std::move(keys)};
}

std::string TradeMix::drawn_bytes(std::size_t count) {
  ledger::Bytes bytes;
  while (bytes.size() < count) crypto::put_u64be(bytes, draw_.next());
  return std::string(crypto::as_text(crypto::ByteView(bytes).first(count)));
}

}  // namespace circula::bench
