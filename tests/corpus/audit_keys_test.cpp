// No rule accepts the signature of an audit key (docs/reference/records/common.md, "Signatures"): what the chains have accepted would
// have been refused if audit keys of the same organisations had signed it.
#include <gtest/gtest.h>

#include <algorithm>
#include <list>

#include "ledger/format/canonical.h"
#include "ledger/format/signing.h"
#include "ledger/members/identity.h"
#include "ledger/members/identity.pb.h"
#include "tests/corpus/corpus.h"
#include "tests/corpus/released_rules.h"
#include "tests/ledger/test_chain.h"

namespace circula::corpus {
namespace {

using crypto::SigningKey;
using ledger::Bytes;
using ledger::PublicKey;
using ledger::testing::named_key;

constexpr std::uint32_t kKeyRecord = 2;

// A record with audit keys in the places of its own, behind the records that register them.
class Replaced {
 public:
  explicit Replaced(ledger::Ledger& ledger) : ledger_(ledger) {}

  // Whether the ledger would accept it; none when no officer could register a key, or the keys do not fit an envelope.
  [[nodiscard]] std::optional<bool> is_accepted(const ledger::proto::Record& original,
                                                std::uint64_t time_ms) {
    ledger::proto::Record record = original;
    const auto author = audit_key_for(original.author(), original);
    if (!author) return std::nullopt;
    record.set_author(*author);
    std::vector<std::string> signers;
    for (const std::string& key : original.signers()) {
      const auto signer = audit_key_for(key, original);
      if (!signer) return std::nullopt;
      signers.push_back(*signer);
    }
    std::ranges::sort(signers);
    record.mutable_signers()->Assign(signers.begin(), signers.end());
    records_.push_back(ledger::serialise_canonical(record));
    return dry_run(time_ms);
  }

 private:
  template <class Fields>
  [[nodiscard]] std::optional<Fields> read(const ledger::SubjectKey& key) const {
    const auto subject = ledger_.subject(key).value();
    Fields fields;
    if (!subject || !fields.ParseFromString(subject->fields)) return std::nullopt;
    return fields;
  }

  // Tests name an organisation's first officer key as the organisation.
  std::optional<std::string> audit_key_for(const std::string& signer, const ledger::proto::Record& like) {
    const auto state =
        read<ledger::proto::KeyState>(ledger::key_key(PublicKey::from(crypto::as_bytes(signer))));
    const auto owner = state ? read<ledger::proto::OrgState>(ledger::org_key(state->oid())) : std::nullopt;
    if (!owner) return std::nullopt;
    const ledger::Digest& chain = ledger_.genesis().chain_id();
    const SigningKey& key = keys_.emplace_back(named_key("audit key " + std::to_string(keys_.size())));
    const SigningKey& officer = keys_.emplace_back(named_key(owner->profile().name()));
    ledger::proto::Key body;
    body.mutable_add()->set_public_key(std::string(key.public_key().text()));
    body.mutable_add()->set_usage(ledger::proto::KEY_USAGE_AUDIT);
    body.mutable_add()->set_possession(
        std::string(key.sign(ledger::possession_statement(chain, state->oid())).text()));
    ledger::proto::Record addition;
    addition.set_author(std::string(officer.public_key().text()));
    addition.set_created_at_ms(like.created_at_ms());
    addition.set_expires_at_ms(like.expires_at_ms());
    addition.set_nonce(like.nonce());
    addition.set_type(kKeyRecord);
    addition.set_version(1);
    addition.set_body(std::string(crypto::as_text(ledger::serialise_canonical(body))));
    records_.push_back(ledger::serialise_canonical(addition));
    return body.add().public_key();
  }

  std::optional<bool> dry_run(std::uint64_t time_ms) {
    std::map<PublicKey, const SigningKey*> signers;
    for (const SigningKey& key : keys_) signers[key.public_key()] = &key;
    std::vector<const SigningKey*> ordered;
    for (const auto& [unused, key] : signers) ordered.push_back(key);
    if (ordered.size() > ledger::kEnvelopeSignaturesMax) return std::nullopt;
    const ledger::Digest& chain = ledger_.genesis().chain_id();
    const auto envelope =
        ledger::Envelope::decode(ledger::seal_envelope(chain, records_, ordered), chain).value();
    const auto came_to = ledger_.dry_run(*envelope, time_ms).value();
    // It names the signatures that are missing, and goes on.
    const auto is_good = [](const ledger::DryRun& one) {
      return one.error.code == ledger::Code::E_OK &&
             std::ranges::all_of(one.requirements, &ledger::Requirement::met);
    };
    if (!std::all_of(came_to.begin(), came_to.end() - 1, is_good)) return std::nullopt;
    return is_good(came_to.back());
  }

  ledger::Ledger& ledger_;
  std::list<SigningKey> keys_;
  std::vector<Bytes> records_;
};

class AuditKeys : public ::testing::TestWithParam<std::uint32_t> {};
INSTANTIATE_TEST_SUITE_P(Rules, AuditKeys, ::testing::ValuesIn(kReleasedVersions),
                         ::testing::PrintToStringParamName());

TEST_P(AuditKeys, would_have_signed_no_record_that_was_accepted) {
  ASSERT_TRUE(crypto::init());
  std::set<std::uint32_t> refused;
  for (const Chain& chain : read_corpus(corpus_file(GetParam()))) {
    const auto genesis = ledger::Genesis::decode(chain.genesis.genesis).value();
    ledger::MemoryStorage state, index;
    const auto running = ledger::Ledger::open(genesis, state, index).value();
    for (const proto::ExecutedBlock& executed : chain.blocks) {
      const auto block =
          ledger::decode_block(crypto::as_bytes(executed.stored()), genesis.chain_id()).value();
      for (const ledger::EnvelopePtr& body : block.bodies) {
        if (body->records().size() != 1) continue;
        const ledger::proto::Record& record = body->records()[0].fields;
        const ledger::DryRun as_it_was = running->dry_run(*body, block.frame.header.time_ms).value().front();
        if (as_it_was.error.code != ledger::Code::E_OK) continue;
        const auto accepted = Replaced(*running).is_accepted(record, block.frame.header.time_ms);
        EXPECT_NE(accepted, true) << "type " << record.type();
        if (accepted == false) refused.insert(record.type());
      }
      (void)running->execute(block).value();
    }
  }
  for (const ledger::Family* family : ledger::rule_book().find(GetParam())->families()) {
    for (const ledger::RecordType& type : family->records)
      EXPECT_TRUE(refused.contains(type.number)) << type.name;
  }
}

}  // namespace
}  // namespace circula::corpus
