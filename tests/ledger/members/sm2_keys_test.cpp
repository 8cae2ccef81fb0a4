#include <gtest/gtest.h>

#include "ledger/approvals/approval.h"
#include "ledger/format/key_handle.h"
#include "ledger/format/recovery.h"
#include "ledger/officers.h"
#include "ledger/proof/receipt_file.h"
#include "ledger/proof/receipt_signatures.h"
#include "ledger/proof/trust_policy.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger::testing {
namespace {

// Adds the key to the exchange's officers.
Error add_sm2_officer(TestChain& chain, const crypto::Sm2Key& key,
                      const std::string& proven_for = "exchange") {
  proto::Key body;
  body.mutable_add()->set_public_key(std::string(key.public_key().text()));
  body.mutable_add()->set_usage(proto::KEY_USAGE_OFFICER);
  body.mutable_add()->set_possession(
      std::string(key.sign(possession_statement(chain.genesis().chain_id(), chain.oid(proven_for))).text()));
  return chain.submit(spec("exchange", kKey, body));
}

class Sm2Keys : public ::testing::Test {
 protected:
  void SetUp() override { require_ok(add_sm2_officer(chain, sm2)); }

  // By the exchange's Ed25519 officer, with the SM2 key as a signer.
  Bytes joint_record(const std::string& new_key = "new") {
    const auto body = addition(chain, new_key, chain.oid("exchange"), proto::KEY_USAGE_AUDIT);
    auto record = parse_canonical<proto::Record>(chain.record_bytes(spec("exchange", kKey, body))).value();
    record.add_signers(std::string(sm2.public_key().text()));
    return serialise_canonical(record);
  }
  Signatures sign(const std::vector<Bytes>& records) {
    Signatures signatures;
    for (const KeyHandle& key : {KeyHandle(sm2), KeyHandle(chain.key("exchange"))})
      signatures[key.public_key()] =
          key.sign(envelope_signing_bytes(chain_id, records, key.scheme())).value();
    return signatures;
  }
  EnvelopePtr seal(const std::vector<Bytes>& records, const Signatures& signatures) {
    return Envelope::decode(encode_envelope(records, signatures), chain_id).value();
  }
  Code ask(const Bytes& draft, const Signatures& signatures) {
    proto::Approval body;
    body.mutable_ask()->set_draft(std::string(crypto::as_text(draft)));
    *body.mutable_ask()->mutable_signatures() =
        parse_canonical<proto::Envelope>(encode_envelope({draft}, signatures)).value().signatures();
    return chain.submit(spec("exchange", kRecordApproval, body)).code;
  }

  TestChain chain{{.rules = TestChain::rules_from(4), .voters = 2, .owners = {"exchange", "bank"}}};
  const Digest chain_id = chain.genesis().chain_id();
  const crypto::Sm2Key sm2 = crypto::Sm2Key::generate();
};

TEST_F(Sm2Keys, records_that_share_signatures_each_need_their_own_sm3_path) {
  const std::vector<Bytes> records{joint_record("one"), joint_record("two")};
  const EnvelopePtr envelope = seal(records, sign(records));
  const EnvelopeSignatures signatures(chain_id, *envelope);
  Receipt first, second;
  signatures.add_to(first, 0);
  signatures.add_to(second, 1);
  ASSERT_TRUE(shares_signatures(second, first));
  const auto verifies = [&](const boost::json::object& paths) {
    Receipt receipt = first;
    receipt.record = records[1];
    const boost::json::value file = paths;
    std::optional<Error> fault;
    read_paths(ProofFields(file, "", fault), receipt);
    const SignedRecord& record = envelope->records()[1];
    RecordEntry entry;
    entry.record_id = record.id;
    entry.envelope_id = envelope->id();
    entry.position = 1;
    return check_signatures(receipt, entry, record.fields).has_value();
  };
  boost::json::object paths = paths_json(second);
  EXPECT_TRUE(verifies(paths));
  paths["sm3_path"] = paths_json(first).at("sm3_path");
  EXPECT_FALSE(verifies(paths));
}

TEST_F(Sm2Keys, require_rules_4_and_a_proof_of_possession) {
  EXPECT_EQ(chain.read<proto::KeyState>(key_key(sm2.public_key())).value().scheme(), proto::KEY_SCHEME_SM2);
  EXPECT_EQ(add_sm2_officer(chain, crypto::Sm2Key::generate(), "bank").code, Code::E_POP);
  TestChain older({.rules = 3});
  EXPECT_EQ(add_sm2_officer(older, sm2).detail, "the signature must be 64 bytes");
}

TEST_F(Sm2Keys, of_founders_and_institutions_require_rules_4) {
  proto::GenesisOrganisation entry = chain.genesis().message().organisations(0);
  entry.clear_keys();
  proto::GenesisKey& key = *entry.add_keys();
  key.set_public_key(std::string(sm2.public_key().text()));
  key.set_usage(proto::KEY_USAGE_OFFICER);
  key.set_possession(std::string(sm2.sign(possession_statement({}, entry.oid())).text()));
  const auto is_valid = [&](std::uint32_t rules) {
    std::set<std::string> keys;
    return check_organisation(rules, entry, "", keys).has_value();
  };
  EXPECT_TRUE(is_valid(4));
  EXPECT_FALSE(is_valid(3));
  key.mutable_possession()->front() ^= 1;
  EXPECT_FALSE(is_valid(4));
}

TEST_F(Sm2Keys, determine_the_suite) {
  const auto with_suite = [&](const EnvelopePtr& envelope, std::uint32_t suite) {
    auto message = parse_canonical<proto::Envelope>(envelope->bytes()).value();
    message.set_suite(suite);
    const auto decoded = Envelope::decode(serialise_canonical(message), chain_id);
    return decoded ? Code::E_OK : decoded.error().code;
  };
  const std::vector<Bytes> records{joint_record()};
  const EnvelopePtr mixed = seal(records, sign(records));
  EXPECT_EQ(with_suite(mixed, 1), Code::E_CANONICAL);
  EXPECT_EQ(with_suite(mixed, 2), Code::E_OK);
  EXPECT_EQ(with_suite(mixed, 3), Code::E_SUITE);
  EXPECT_EQ(with_suite(chain.envelope({spec("bank", kKey, proto::Key())}), 2), Code::E_SUITE);
}

TEST_F(Sm2Keys, cannot_repeat_a_record_with_a_new_signature) {
  const std::vector<Bytes> records{joint_record()};
  const EnvelopePtr first = seal(records, sign(records)), second = seal(records, sign(records));
  EXPECT_EQ(first->id(), second->id());
  const ExecutedBlock both = chain.execute({first, second});
  EXPECT_EQ(both.outcomes.at(0).error.code, Code::E_OK);
  EXPECT_EQ(both.outcomes.at(1).error.code, Code::E_REPLAY);
  EXPECT_EQ(chain.execute({second}).outcomes.at(0).error.code, Code::E_REPLAY);
  EXPECT_EQ(findings_in(chain), "");
}

// Nobody can compute such signatures, so the test relies on execution not verifying an envelope.
TEST_F(Sm2Keys, reject_a_signature_of_the_other_scheme) {
  const Signatures swapped{{sm2.public_key(), Signature{}},
                           {chain.key("exchange").public_key(), crypto::Sm2Signature{}}};
  chain.keep();
  for (const auto& [key, signature] : swapped) {
    const Bytes record = joint_record();
    Signatures signatures = sign({record});
    signatures[key] = signature;
    EXPECT_EQ(ask(record, signatures), Code::E_KEY_UNKNOWN);
    EXPECT_EQ(chain.execute({seal({record}, signatures)}).outcomes.at(0).error.code, Code::E_KEY_UNKNOWN);
  }
  EXPECT_NE(findings_in(chain), "");
  chain.rewind();  // keeps the invalid blocks out of a corpus
}

TEST_F(Sm2Keys, sign_the_sm3_statement_in_the_inbox) {
  const Bytes draft = joint_record();
  Signatures wrong = sign({draft});
  wrong[sm2.public_key()] = sm2.sign(envelope_signing_bytes(chain_id, {draft}, Scheme::kEd25519));
  EXPECT_EQ(ask(draft, wrong), Code::E_COSIGN);
  EXPECT_EQ(ask(draft, sign({draft})), Code::E_OK);
}

TEST_F(Sm2Keys, approve_a_recovery) {
  proto::Configuration now = chain.genesis().configuration();
  proto::Configuration next = members_after_loss(now, 1, {2}, 0).value();
  BlockHeader header;
  header.height = 2;
  header.proposer = 1;
  const Bytes text = recovery_statement(chain_id, header.height, {}, next);
  const crypto::SigningKey& bank = chain.key("bank");
  for (const auto& [key, signature] :
       Signatures{{sm2.public_key(), sm2.sign(text)}, {bank.public_key(), bank.sign(text)}}) {
    proto::RecoveryApproval& approval = *next.mutable_recovery()->add_approvals();
    approval.set_officer(std::string(key.text()));
    approval.set_signature(std::string(signature.text()));
  }
  EXPECT_TRUE(recovery_officers(chain.ledger(), header.height, {}, next));
  EXPECT_FALSE(recovery_officers(chain.ledger(), header.height + 1, {}, next));
  EXPECT_TRUE(check_recovery_step(now, serialise_canonical(next), header));
  now.mutable_rules()->set_number(3);
  next.mutable_rules()->set_number(3);
  EXPECT_FALSE(check_recovery_step(now, serialise_canonical(next), header));
}

TEST_F(Sm2Keys, are_bound_to_the_record_of_a_receipt) {
  const std::vector<Bytes> records{joint_record("a"), joint_record("b"),
                                   chain.record_bytes(spec("exchange", kKey, proto::Key()))};
  const EnvelopePtr body = seal(records, sign(records));
  const crypto::Policy policy = make_policy(chain.genesis());
  std::vector<std::string> texts;
  const ExecutedBlock block = chain.execute({body});
  for (const RecordOutcome& outcome : block.outcomes) {
    texts.push_back(
        make_receipt(chain.ledger().index(), outcome.log_index, chain_id, *body, chain.final_note(), policy)
            .value());
    EXPECT_TRUE(verify_receipt(texts.back(), policy).good());
  }
  EXPECT_NE(texts.at(1).find("circula-receipt-2"), std::string::npos);
  EXPECT_NE(texts.at(2).find("circula-receipt-1"), std::string::npos) << "the SM2 key is not its signer";

  // A valid signature of another envelope, with that envelope's root and path.
  const std::vector<Bytes> others{records[0], joint_record("c"), records[2]};
  Receipt forged = read_receipt(texts[1]).value().receipt;
  forged.sm3 = seal(others, sign(others))->inclusion(1, Scheme::kSm2);
  std::ranges::find(forged.signatures, sm2.public_key(), &Receipt::Signed::key)->signature =
      sign(others).at(sm2.public_key());
  EXPECT_EQ(verify_receipt(write_receipt(forged), policy).steps.back().name, "signatures");
}

}  // namespace
}  // namespace circula::ledger::testing
