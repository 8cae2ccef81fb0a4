#include "ledger/assets/idempotency.h"

#include "tests/ledger/trade_records.h"

namespace circula::ledger {
namespace {

using namespace testing;

class IdempotencyKeys : public ::testing::Test {
 protected:
  Code submit(const std::string& nonce, const RecordSpec& what) {
    chain_.advance_ms(kDayMs);
    proto::Record record = parse_canonical<proto::Record>(chain_.record_bytes(what)).value();
    record.set_nonce(nonce);
    const Digest& id = chain_.genesis().chain_id();
    const Bytes sealed = seal_envelope(id, {serialise_canonical(record)}, {&chain_.key(what.author)});
    return chain_.execute({Envelope::decode(sealed, id).value()}).outcomes.at(0).error.code;
  }
  static RecordSpec asset(const std::string& title, const std::string& applicant = "provider") {
    return spec(applicant + ".cdo", kAssetRegister, asset_body(title));
  }
  RecordSpec product(const std::string& title) const {
    return spec("provider.cdo", kProduct, product_body(description(title, {of_asset(source_)})));
  }

  MarketChain chain_;
  const ShortId source_ = chain_.product("provider", "Source");
  const std::string key_ = idempotency_nonce("row 1"), other_key_ = idempotency_nonce("row 2");
  const Code repeated_ =
      chain_.ledger().rules().has(Feature::kIdempotentRegistration) ? Code::E_DUPLICATE : Code::E_OK;
};

TEST_F(IdempotencyKeys, register_one_product) {
  EXPECT_EQ(submit(key_, product("Speeds")), Code::E_OK);
  EXPECT_EQ(submit(key_, product("Speeds by road")), repeated_);
  EXPECT_EQ(submit(other_key_, product("Speeds")), Code::E_OK);
}

TEST_F(IdempotencyKeys, register_one_asset_per_key_and_content) {
  EXPECT_EQ(submit(key_, asset("Roads")), Code::E_OK);
  EXPECT_EQ(submit(key_, asset("Rails")), repeated_);
  EXPECT_EQ(submit(other_key_, asset("Roads")),
            chain_.ledger().rules().has(Feature::kTitles) ? repeated_ : Code::E_DUP_CONTENT);
  EXPECT_EQ(submit(other_key_, asset("Ports")), Code::E_OK) << "a rejected record leaves its key unused";
}

TEST_F(IdempotencyKeys, cannot_be_taken_by_another_organisation) {
  EXPECT_EQ(submit(key_, asset("Roads", "vendor-b")), Code::E_OK);
  EXPECT_EQ(submit(key_, asset("Rails")), Code::E_OK);
}

TEST_F(IdempotencyKeys, leave_other_nonces_unrestricted) {
  const std::string constant(ShortId::kSize, 'x');
  EXPECT_EQ(submit(constant, product("Speeds")), Code::E_OK);
  EXPECT_EQ(submit(constant, product("Speeds")), Code::E_OK);
}

}  // namespace
}  // namespace circula::ledger
