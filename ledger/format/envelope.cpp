#include "ledger/format/envelope.h"

#include <algorithm>
#include <set>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/sm2.h"
#include "ledger/format/canonical.h"
#include "ledger/values/feature.h"

namespace circula::ledger {
namespace {

std::string numbered(std::string_view what, std::size_t number) {
  return std::string(what) + "[" + std::to_string(number) + "]";
}

Result<void> check_key_size(const std::string& bytes, const std::string& field) {
  if (bytes.size() == PublicKey::kSize) return {};
  return error(Code::E_CANONICAL, UserMessage("a public key must be 32 bytes long, not {}", bytes.size()),
               field);
}

Error unexpected_suite(std::uint32_t suite) {
  return error(Code::E_SUITE, UserMessage("expected suite 1, found {}", suite), "suite");
}

}  // namespace

Result<void> check_record(const proto::Record& record, const std::string& field) {
  if (auto good = check_key_size(record.author(), field + ".author"); !good) return good;
  const std::string* previous = nullptr;
  for (const std::string& signer : record.signers()) {
    if (auto good = check_key_size(signer, field + ".signers"); !good) return good;
    if (signer == record.author() || (previous != nullptr && !(*previous < signer))) {
      return error(Code::E_CANONICAL, "signers must be sorted and unique, and exclude the author",
                   field + ".signers");
    }
    previous = &signer;
  }
  if (record.nonce().size() != ShortId::kSize) {
    return error(Code::E_CANONICAL, "a nonce must be 16 bytes long", field + ".nonce");
  }
  if (!record.delegation().empty() && record.delegation().size() != ShortId::kSize) {
    return error(Code::E_CANONICAL, "a delegation must be 16 bytes long or absent", field + ".delegation");
  }
  if (record.type() == 0 || record.type() > kTypeMax || record.version() == 0 ||
      record.version() > kTypeMax) {
    return error(Code::E_CANONICAL, "type and version must be 1 to 65,535", field + ".type");
  }
  if (static_cast<std::size_t>(record.expects_size()) > kExpectationsMax) {
    return error(Code::E_LIMIT, "at most 64 expectations are allowed", field + ".expects");
  }
  for (int item = 1; item < record.expects_size(); ++item) {
    if (!(record.expects(item - 1).subject() < record.expects(item).subject())) {
      return error(Code::E_CANONICAL, "expectations must be unique and sorted by subject",
                   field + ".expects");
    }
  }
  return {};
}

Bytes envelope_signing_bytes(const Digest& chain_id, std::uint32_t count, const Digest& root, Scheme scheme) {
  Bytes rest;
  crypto::put_u32be(rest, count);
  crypto::put_bytes(rest, root.view());
  return statement(scheme == Scheme::kSm2 ? kSm2EnvelopeContext : kEnvelopeContext, chain_id, rest);
}

Bytes envelope_signing_bytes(const Digest& chain_id, const std::vector<Digest>& record_ids) {
  return envelope_signing_bytes(chain_id, static_cast<std::uint32_t>(record_ids.size()),
                                crypto::tree_head(record_ids));
}

Bytes envelope_signing_bytes(const Digest& chain_id, const std::vector<Bytes>& records, Scheme scheme) {
  const bool is_sm2 = scheme == Scheme::kSm2;
  std::vector<Digest> leaves(records.size());
  std::ranges::transform(records, leaves.begin(), is_sm2 ? crypto::sm3_leaf_hash : crypto::leaf_hash);
  if (!is_sm2) return envelope_signing_bytes(chain_id, leaves);
  const Digest root = crypto::inclusion_in(std::move(leaves), 0, crypto::sm3_node_hash).root;
  return envelope_signing_bytes(chain_id, static_cast<std::uint32_t>(records.size()), root, scheme);
}

Result<std::shared_ptr<const Envelope>> Envelope::decode(Bytes bytes, const Digest& chain_id) {
  if (bytes.size() > kEnvelopeBytesMax) {
    return error(Code::E_SIZE, UserMessage("the envelope has {} bytes; the limit is 1 MiB", bytes.size()));
  }
  std::shared_ptr<Envelope> envelope(new Envelope(std::move(bytes)));
  if (auto good = envelope->read(chain_id); !good) return good.error();
  return std::shared_ptr<const Envelope>(std::move(envelope));
}

Result<void> Envelope::read(const Digest& chain_id) {
  auto message = parse_canonical<proto::Envelope>(bytes_, Code::E_CANONICAL);
  if (!message) return message.error();
  for (const proto::EnvelopeSignature& one : message->signatures()) {
    if (crypto::scheme_of_signature(one.signature()) == Scheme::kSm2) ++sm2_signatures_;
  }
  if (message->suite() != kSuiteEd25519 && (message->suite() != kSuiteSm2 || sm2_signatures_ == 0))
    return unexpected_suite(message->suite());
  const auto count = static_cast<std::size_t>(message->records_size());
  if (count == 0 || count > kEnvelopeRecordsMax) {
    return error(Code::E_LIMIT, UserMessage("an envelope must contain 1 to 4,096 records, not {}", count),
                 "records");
  }
  if (static_cast<std::size_t>(message->signatures_size()) > kEnvelopeSignaturesMax) {
    return error(Code::E_LIMIT, "the envelope has more than 32 signatures", "signatures");
  }

  records_.reserve(count);
  std::vector<Digest> ids;
  ids.reserve(count);
  std::size_t offset = 0;
  for (std::size_t number = 0; number < count; ++number) {
    const std::string& bytes = message->records(static_cast<int>(number));
    const std::string field = numbered("records", number);
    if (bytes.size() > kRecordBytesMax) return error(Code::E_SIZE, "the record exceeds 32 KiB", field);
    // The record's place in the envelope's own bytes: fields stand in order, so it begins after the last.
    const auto place = std::search(bytes_.begin() + static_cast<std::ptrdiff_t>(offset), bytes_.end(),
                                   crypto::as_bytes(bytes).begin(), crypto::as_bytes(bytes).end());
    offset = static_cast<std::size_t>(place - bytes_.begin());
    const ByteView view = ByteView(bytes_).subspan(offset, bytes.size());
    offset += bytes.size();
    auto record = parse_canonical<proto::Record>(view, Code::E_CANONICAL);
    if (!record) {
      const std::string& inside = record.error().field;
      return error(record.error().code, record.error().detail, inside.empty() ? field : field + "." + inside);
    }
    if (auto good = check_record(*record, field); !good) return good;
    ids.push_back(crypto::leaf_hash(view));
    records_.push_back({view, std::move(*record), ids.back()});
  }
  if (auto good = check_signers(*message); !good) return good;
  signing_bytes_ = envelope_signing_bytes(chain_id, ids);
  if (sm2_signatures_ != 0) {
    sm2_signing_bytes_ = envelope_signing_bytes(chain_id, static_cast<std::uint32_t>(count),
                                                inclusion(0, Scheme::kSm2).root, Scheme::kSm2);
  }
  id_ = crypto::sha256(signing_bytes_);
  body_hash_ = crypto::sha256(bytes_);
  return {};
}

Result<void> Envelope::check_signers(const proto::Envelope& message) {
  std::set<std::string> expected;
  for (const SignedRecord& record : records_) {
    expected.insert(record.fields.author());
    expected.insert(record.fields.signers().begin(), record.fields.signers().end());
  }
  if (expected.size() != static_cast<std::size_t>(message.signatures_size())) {
    return error(Code::E_SIGNERS,
                 UserMessage("wrong number of signatures: expected {}, found {}", expected.size(),
                             message.signatures_size()),
                 "signatures");
  }
  int number = 0;
  for (const std::string& key : expected) {  // a set is ascending
    const proto::EnvelopeSignature& found = message.signatures(number);
    const std::string field = numbered("signatures", static_cast<std::size_t>(number++));
    if (found.public_key() != key) {
      return error(
          Code::E_SIGNERS,
          UserMessage("expected a signature by {}, found one by {}", crypto::to_hex(crypto::as_bytes(key)),
                      crypto::to_hex(crypto::as_bytes(found.public_key()))),
          field);
    }
    const auto signature = MemberSignature::parse(crypto::as_bytes(found.signature()));
    if (!signature || (signature->is_sm2() && message.suite() != kSuiteSm2)) {
      return error(Code::E_CANONICAL, "a signature must be 64 bytes long", field);
    }
    keys_.push_back(PublicKey::from(crypto::as_bytes(key)));
    signatures_.push_back(*signature);
  }
  return {};
}

Scheme Envelope::scheme_of(const PublicKey& key) const {
  return signatures_.at(static_cast<std::size_t>(std::ranges::find(keys_, key) - keys_.begin())).scheme();
}

Result<void> Envelope::check_suite(std::uint64_t rules) const {
  if (sm2_signatures_ == 0 || has_feature(rules, Feature::kSm2Keys)) return {};
  return unexpected_suite(kSuiteSm2);
}

crypto::Inclusion Envelope::inclusion(std::size_t position, Scheme scheme) const {
  const bool is_sm2 = scheme == Scheme::kSm2;
  std::vector<Digest> leaves;
  leaves.reserve(records_.size());
  for (const SignedRecord& record : records_)
    leaves.push_back(is_sm2 ? crypto::sm3_leaf_hash(record.bytes) : record.id);
  return crypto::inclusion_in(std::move(leaves), position,
                              is_sm2 ? crypto::sm3_node_hash : crypto::node_hash);
}

std::uint64_t Envelope::latest_created_at_ms() const {
  std::uint64_t latest = 0;
  for (const SignedRecord& record : records_) latest = std::max(latest, record.fields.created_at_ms());
  return latest;
}

std::uint64_t Envelope::earliest_expiry_ms() const {
  std::uint64_t earliest = UINT64_MAX;
  for (const SignedRecord& record : records_) earliest = std::min(earliest, record.fields.expires_at_ms());
  return earliest;
}

std::vector<crypto::VerifyJob> Envelope::signature_jobs() const {
  std::vector<crypto::VerifyJob> jobs;
  jobs.reserve(keys_.size());
  for (std::size_t number = 0; number < keys_.size(); ++number) {
    const MemberSignature& signature = signatures_[number];
    jobs.push_back({keys_[number], signature.is_sm2() ? sm2_signing_bytes_ : signing_bytes_, signature});
  }
  return jobs;
}

Bytes encode_envelope(const std::vector<Bytes>& records, const Signatures& signatures) {
  proto::Envelope message;
  message.set_suite(has_sm2_signature(signatures) ? kSuiteSm2 : kSuiteEd25519);
  for (const Bytes& record : records) message.add_records(std::string(crypto::as_text(record)));
  for (const auto& [key, signature] : signatures) {
    proto::EnvelopeSignature& entry = *message.add_signatures();
    entry.set_public_key(std::string(key.text()));
    entry.set_signature(std::string(signature.text()));
  }
  return serialise_canonical(message);
}

Bytes seal_envelope(const Digest& chain_id, const std::vector<Bytes>& records,
                    const std::vector<const crypto::SigningKey*>& keys) {
  const Bytes signing_bytes = envelope_signing_bytes(chain_id, records, Scheme::kEd25519);
  Signatures signatures;
  for (const crypto::SigningKey* key : keys) signatures[key->public_key()] = key->sign(signing_bytes);
  return encode_envelope(records, signatures);
}

}  // namespace circula::ledger
