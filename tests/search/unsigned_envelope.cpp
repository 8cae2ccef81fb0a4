#include "tests/search/unsigned_envelope.h"

#include <set>

#include "ledger/format/canonical.h"

namespace circula::ledger::testing {

EnvelopePtr unsigned_envelope(const Ledger& ledger, std::span<const proto::Record> records) {
  proto::Envelope message;
  message.set_suite(kSuiteEd25519);
  std::set<std::string> keys;
  for (const proto::Record& record : records) {
    message.add_records(canonical_text(record));
    keys.insert(record.author());
    keys.insert(record.signers().begin(), record.signers().end());
  }
  for (const std::string& key : keys) {
    proto::EnvelopeSignature& signature = *message.add_signatures();
    signature.set_public_key(key);
    signature.set_signature(std::string(Signature::kSize, '\0'));
  }
  const auto envelope = Envelope::decode(serialise_canonical(message), ledger.genesis().chain_id());
  return envelope ? *envelope : nullptr;
}

std::vector<Requirement> missing_signatures(const DryRun& run) {
  std::vector<Requirement> missing = run.requirements;
  if (run.by_policies) missing.insert(missing.end(), run.by_policies->begin(), run.by_policies->end());
  std::erase_if(missing, [](const Requirement& required) { return required.met; });
  return missing;
}

}  // namespace circula::ledger::testing
