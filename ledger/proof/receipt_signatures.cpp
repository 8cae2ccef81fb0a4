#include "ledger/proof/receipt_signatures.h"

#include <algorithm>
#include <set>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/known_signatures.h"
#include "crypto/sm2.h"
#include "crypto/try.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

// Author and signers, ascending: the keys whose signatures count for the record.
std::set<std::string> signer_keys(const proto::Record& record) {
  std::set<std::string> keys(record.signers().begin(), record.signers().end());
  keys.insert(record.author());
  return keys;
}

// The log does not contain the SM3 root, so only the path binds it to the record.
Result<Bytes> sm2_signing_bytes(const Receipt& receipt, const RecordEntry& entry) {
  if (!receipt.has_sm2_signature()) return Bytes();
  const auto included = crypto::verify_inclusion(crypto::sm3_leaf_hash(receipt.record), entry.position,
                                                 receipt.envelope_records, receipt.sm3.path, receipt.sm3.root,
                                                 crypto::sm3_node_hash);
  if (!included)
    return proof_error(UserMessage("the record's path in its envelope: {}", included.error().detail));
  return envelope_signing_bytes(receipt.chain_id, receipt.envelope_records, receipt.sm3.root, Scheme::kSm2);
}

crypto::WholeTree tree_of_records(const Envelope& body, Scheme scheme) {
  const bool is_sm2 = scheme == Scheme::kSm2;
  std::vector<Digest> leaves;
  for (const SignedRecord& record : body.records())
    leaves.push_back(is_sm2 ? crypto::sm3_leaf_hash(record.bytes) : record.id);
  return {std::move(leaves), is_sm2 ? crypto::sm3_node_hash : crypto::node_hash};
}

}  // namespace

EnvelopeSignatures::EnvelopeSignatures(const Digest& chain_id, const Envelope& body)
    : chain_id_(chain_id), body_(body), tree_(tree_of_records(body, Scheme::kEd25519)) {
  if (body.sm2_signatures() > 0) sm3_tree_ = tree_of_records(body, Scheme::kSm2);
}

void EnvelopeSignatures::add_to(Receipt& receipt, std::uint16_t position) const {
  crypto::Inclusion place = tree_.inclusion(position);
  receipt.envelope_path = std::move(place.path);
  receipt.envelope_root = place.root;
  receipt.envelope_records = static_cast<std::uint32_t>(body_.records().size());
  receipt.chain_id = chain_id_;
  const std::set<std::string> keys = signer_keys(body_.records()[position].fields);
  for (const crypto::VerifyJob& job : body_.signature_jobs()) {
    if (keys.contains(std::string(job.key.text()))) receipt.signatures.push_back({job.key, job.signature});
  }
  if (sm3_tree_ && receipt.has_sm2_signature()) receipt.sm3 = sm3_tree_->inclusion(position);
}

json::object signatures_json(const Receipt& receipt) {
  json::array signatures;
  for (const Receipt::Signed& one : receipt.signatures) {
    signatures.push_back(
        {{"key", json_hex(one.key.view())}, {"signature", json_base64(one.signature.view())}});
  }
  json::object envelope{{"chain_id", json_hex(receipt.chain_id.view())},
                        {"records", json_number(receipt.envelope_records)},
                        {"root", json_hex(receipt.envelope_root.view())},
                        {"path", json_path(receipt.envelope_path)}};
  if (receipt.has_sm2_signature()) {
    envelope["sm3_root"] = json_hex(receipt.sm3.root.view());
    envelope["sm3_path"] = json_path(receipt.sm3.path);
  }
  envelope["signatures"] = std::move(signatures);
  return envelope;
}

bool shares_signatures(const Receipt& receipt, const Receipt& previous) {
  const auto is_same = [](const Receipt::Signed& one, const Receipt::Signed& other) {
    return one.key == other.key && std::ranges::equal(one.signature.view(), other.signature.view());
  };
  return receipt.envelope_root == previous.envelope_root &&
         std::ranges::equal(receipt.signatures, previous.signatures, is_same);
}

json::object paths_json(const Receipt& receipt) {
  json::object paths;
  paths["path"] = json_path(receipt.envelope_path);
  if (receipt.has_sm2_signature()) paths["sm3_path"] = json_path(receipt.sm3.path);
  return paths;
}

void read_paths(ProofFields paths, Receipt& receipt) {
  receipt.envelope_path = paths.path("path");
  if (receipt.has_sm2_signature()) receipt.sm3.path = paths.path("sm3_path");
}

Result<void> read_signatures(ProofFields envelope, bool is_sm2, Receipt& receipt) {
  receipt.chain_id = envelope.hex<Digest>("chain_id");
  receipt.envelope_records = static_cast<std::uint32_t>(envelope.number("records"));
  receipt.envelope_root = envelope.hex<Digest>("root");
  receipt.envelope_path = envelope.path("path");
  if (is_sm2) receipt.sm3 = {envelope.hex<Digest>("sm3_root"), envelope.path("sm3_path")};
  for (ProofFields& one : envelope.objects("signatures")) {
    const auto key = one.hex<PublicKey>("key");
    const auto signature = MemberSignature::parse(one.base64("signature"));
    if (!signature || (signature->is_sm2() && !is_sm2))
      return error(Code::E_PROOF, "a signature must be 64 bytes long");
    receipt.signatures.push_back({key, *signature});
  }
  return {};
}

// The signatures stand for the envelope; the path shows that the record is part of it.
Result<UserMessage> check_signatures(const Receipt& receipt, const RecordEntry& entry,
                                     const proto::Record& record) {
  const Bytes message =
      envelope_signing_bytes(receipt.chain_id, receipt.envelope_records, receipt.envelope_root);
  if (crypto::sha256(message) != entry.envelope_id) {
    return proof_error(
        "the envelope's chain, record count and root hash do not match the entry's envelope id");
  }
  if (auto included = crypto::verify_inclusion(entry.record_id, entry.position, receipt.envelope_records,
                                               receipt.envelope_path, receipt.envelope_root);
      !included) {
    return proof_error(UserMessage("the record's path in its envelope: {}", included.error().detail));
  }
  const std::set<std::string> keys = signer_keys(record);
  if (!std::equal(keys.begin(), keys.end(), receipt.signatures.begin(), receipt.signatures.end(),
                  [](const std::string& key, const Receipt::Signed& one) { return key == one.key.text(); })) {
    return proof_error("the signatures do not match the record's author and signers");
  }
  CIRCULA_TRY(const Bytes sm2_message, sm2_signing_bytes(receipt, entry));
  std::vector<crypto::VerifyJob> jobs;
  for (const Receipt::Signed& one : receipt.signatures)
    jobs.push_back({one.key, one.signature.is_sm2() ? sm2_message : message, one.signature});
  const std::vector<bool> good = crypto::verify_or_recall(jobs);
  for (std::size_t number = 0; number < jobs.size(); ++number) {
    if (!good[number]) {
      return proof_error(
          UserMessage("the signature of {} does not verify", crypto::to_hex(jobs[number].key.view())));
    }
  }
  return UserMessage(
      "{} by author and signers over the envelope of {}",
      jobs.size() == 1 ? "1 signature" : UserMessage("{} signatures", jobs.size()),
      receipt.envelope_records == 1 ? "1 record" : UserMessage("{} records", receipt.envelope_records));
}

}  // namespace circula::ledger
