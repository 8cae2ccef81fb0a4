#include "client/drafts/draft_file.h"

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/envelope.h"
#include "ledger/format/json_text.h"
#include "ledger/format/json_view.h"
#include "ledger/message_view.h"
#include "ledger/state/registry.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;
namespace proto = ledger::proto;

constexpr std::string_view kFormat = "circula-draft-1";
constexpr std::string_view kSm2Format = "circula-draft-2";

bool is_draft_format(std::string_view format) { return format == kFormat || format == kSm2Format; }

std::string_view string_field(const boost::json::object& object, std::string_view key) {
  const boost::json::value* value = object.if_contains(key);
  return value != nullptr && value->is_string() ? std::string_view(value->get_string()) : std::string_view{};
}

ledger::Error malformed(UserMessage detail, std::string field) {
  return error(Code::E_DRAFT, std::move(detail), std::move(field));
}

void read_hints(const boost::json::object& object, DraftFile& draft) {
  const boost::json::value* list = object.if_contains("required");
  if (list == nullptr || !list->is_array()) return;
  for (const boost::json::value& item : list->get_array()) {
    if (!item.is_object()) continue;
    auto key = crypto::fixed_from_hex<PublicKey>(string_field(item.get_object(), "key"), "key");
    if (key) draft.oid_hints[*key] = std::string(string_field(item.get_object(), "oid"));
  }
}

}  // namespace

void DraftFile::add_proof(std::string_view bundle) {
  if (bundle.empty() || bundle.size() > kDraftProofBytesMax || proofs.size() >= kDraftProofsMax) return;
  if (std::find(proofs.begin(), proofs.end(), bundle) == proofs.end()) proofs.emplace_back(bundle);
}

Result<std::vector<proto::Record>> DraftFile::decode() const {
  std::vector<proto::Record> decoded;
  for (const Bytes& bytes : records) {
    if (bytes.size() > ledger::kRecordBytesMax)
      return error(Code::E_SIZE, "the record exceeds the limit of 32 KiB");
    CIRCULA_TRY(auto record, ledger::parse_canonical<proto::Record>(bytes, Code::E_CANONICAL));
    decoded.push_back(std::move(record));
  }
  return decoded;
}

Result<std::vector<PublicKey>> DraftFile::required() const {
  CIRCULA_TRY(auto decoded, decode());
  std::set<PublicKey> keys;
  for (const proto::Record& record : decoded) {
    std::vector<std::string> named(record.signers().begin(), record.signers().end());
    named.push_back(record.author());
    for (const std::string& bytes : named) {
      if (bytes.size() != PublicKey::kSize) return malformed("a key must be 32 bytes long", "records");
      keys.insert(PublicKey::from(crypto::as_bytes(bytes)));
    }
  }
  return std::vector<PublicKey>(keys.begin(), keys.end());
}

Result<std::vector<PublicKey>> DraftFile::missing() const {
  CIRCULA_TRY(auto keys, required());
  std::erase_if(keys, [&](const PublicKey& key) { return signatures.contains(key); });
  return keys;
}

std::vector<Digest> DraftFile::record_ids() const {
  std::vector<Digest> ids;
  for (const Bytes& record : records) ids.push_back(crypto::leaf_hash(record));
  return ids;
}

Bytes DraftFile::signing_bytes(crypto::Scheme scheme) const {
  return ledger::envelope_signing_bytes(chain_id, records, scheme);
}

Result<void> DraftFile::sign(const ledger::KeyHandle& key) {
  CIRCULA_TRY(auto keys, required());
  if (!std::binary_search(keys.begin(), keys.end(), key.public_key())) {
    std::string who;
    for (const PublicKey& wanted : keys) who += (who.empty() ? "" : ", ") + describe(wanted);
    return error(Code::E_DRAFT, UserMessage("key {} is not a signer of this draft, which requires {}",
                                            crypto::to_hex(key.public_key().view()), who));
  }
  CIRCULA_TRY(const auto signature, key.sign(signing_bytes(key.scheme())));
  signatures[key.public_key()] = signature;
  return {};
}

Result<Bytes> DraftFile::seal() const {
  CIRCULA_TRY(auto absent, missing());
  if (!absent.empty()) {
    std::string who;
    for (const PublicKey& key : absent) who += (who.empty() ? "" : ", ") + describe(key);
    return error(Code::E_DRAFT, UserMessage("the draft is not signed by {}", who), "signatures");
  }
  return ledger::encode_envelope(records, signatures);
}

std::string DraftFile::describe(const PublicKey& key) const {
  std::string hex = crypto::to_hex(key.view());
  const auto hint = oid_hints.find(key);
  if (hint == oid_hints.end() || !ledger::check_oid(hint->second)) return hex;
  return hint->second + " (" + hex.substr(0, 16) + "…)";
}

boost::json::object record_view(const proto::Record& record) {
  boost::json::object view = ledger::json_view(record);
  view.erase("body");
  view.erase("type");
  view.erase("version");
  boost::json::object out =
      ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
  for (auto& [key, value] : view) out[key] = std::move(value);
  return out;
}

std::string write_draft(const DraftFile& draft) {
  boost::json::object out{{"format", ledger::has_sm2_signature(draft.signatures) ? kSm2Format : kFormat},
                          {"chain_id", crypto::to_hex(draft.chain_id.view())}};
  boost::json::array records;
  for (const Bytes& record : draft.records) records.emplace_back(crypto::to_base64(record));
  out["records"] = std::move(records);
  boost::json::array view;
  if (auto decoded = draft.decode(); decoded) {
    for (const proto::Record& record : *decoded) view.push_back(record_view(record));
  }
  out["view"] = std::move(view);
  boost::json::array required;
  if (auto keys = draft.required(); keys) {
    for (const PublicKey& key : *keys) {
      boost::json::object entry{{"key", crypto::to_hex(key.view())}};
      if (const auto hint = draft.oid_hints.find(key);
          hint != draft.oid_hints.end() && !hint->second.empty()) {
        entry["oid"] = hint->second;
      }
      entry["signed"] = draft.signatures.contains(key);
      required.push_back(std::move(entry));
    }
  }
  out["required"] = std::move(required);
  out["signatures"] = write_signatures(draft.signatures);
  if (!draft.proofs.empty()) out["proofs"] = boost::json::value_from(draft.proofs);
  return pretty(out);
}

bool looks_like_draft(std::string_view text) {
  const auto parsed = ledger::parse_json(text);
  const auto* object = parsed ? parsed->if_object() : nullptr;
  return object != nullptr && is_draft_format(string_field(*object, "format"));
}

Result<DraftFile> read_draft(std::string_view text) {
  const auto parsed = ledger::parse_json(text);
  if (!parsed) return malformed(UserMessage("not a draft: {}", parsed.error().detail), parsed.error().field);
  const auto* object = parsed->if_object();
  if (object == nullptr || !is_draft_format(string_field(*object, "format"))) {
    return malformed(UserMessage("not a draft: \"format\" must be \"{}\"", kFormat), "format");
  }
  DraftFile draft;
  auto chain = crypto::fixed_from_hex<Digest>(string_field(*object, "chain_id"), "chain id");
  if (!chain) return malformed(chain.error().detail, "chain_id");
  draft.chain_id = *chain;
  const boost::json::value* records = object->if_contains("records");
  if (records == nullptr || !records->is_array() || records->get_array().empty() ||
      records->get_array().size() > ledger::kEnvelopeRecordsMax) {
    return malformed("expected a list of 1 to 4,096 records", "records");
  }
  for (const boost::json::value& item : records->get_array()) {
    auto bytes =
        crypto::from_base64(item.is_string() ? std::string_view(item.get_string()) : std::string_view("?"));
    if (!bytes) return malformed(bytes.error().detail, "records");
    draft.records.push_back(std::move(*bytes));
  }
  read_hints(*object, draft);
  if (const auto* proofs = object->if_contains("proofs"); proofs != nullptr && proofs->is_array()) {
    for (const boost::json::value& proof : proofs->get_array()) {
      if (proof.is_string()) draft.add_proof(proof.get_string());
    }
  }
  CIRCULA_TRY(draft.signatures, read_signatures(*object));
  // An altered record may no longer be canonical; where it was signed, that is an altered signature first.
  if (auto good = check_signatures(draft); !good) {
    if (good.error().code == Code::E_CANONICAL && !draft.signatures.empty()) {
      return error(Code::E_SIG, UserMessage("the signed bytes were altered: {}", good.error().detail),
                   "records");
    }
    return good.error();
  }
  return draft;
}

Result<DraftFile> merge_drafts(const DraftFile& left, const DraftFile& right) {
  if (left.chain_id != right.chain_id) return error(Code::E_DRAFT, "the drafts belong to different chains");
  if (left.records != right.records) return error(Code::E_DRAFT, "the drafts contain different records");
  DraftFile merged = left;
  merged.signatures.insert(right.signatures.begin(), right.signatures.end());
  merged.oid_hints.insert(right.oid_hints.begin(), right.oid_hints.end());
  for (const std::string& proof : right.proofs) merged.add_proof(proof);
  return merged;
}

Result<void> check_signatures(const DraftFile& draft) {
  CIRCULA_TRY(auto required, draft.required());
  std::map<crypto::Scheme, Bytes> statements;
  for (const auto& [key, signature] : draft.signatures) {
    const std::string hex = crypto::to_hex(key.view());
    if (!std::binary_search(required.begin(), required.end(), key)) {
      return error(Code::E_SIG,
                   UserMessage("unexpected signature by {}: no record lists this key as a signer", hex),
                   "signatures");
    }
    Bytes& bytes = statements[signature.scheme()];
    if (bytes.empty()) bytes = draft.signing_bytes(signature.scheme());
    const crypto::VerifyJob job{key, bytes, signature};
    if (!crypto::verify_batch({&job, 1})[0]) {
      return error(
          Code::E_SIG,
          UserMessage(
              "invalid signature by {}: the draft was altered after signing, or belongs to another chain",
              draft.describe(key)),
          "signatures");
    }
  }
  return {};
}

bool has_edited_view(const DraftFile& draft, const std::string& text) {
  const auto view_of = [](const std::string& file) {
    const auto json = ledger::parse_json(file);
    const auto* view = json && json->is_object() ? json->get_object().if_contains("view") : nullptr;
    return view == nullptr ? boost::json::value() : *view;
  };
  const boost::json::value view = view_of(text);
  return !view.is_null() && view != view_of(write_draft(draft));
}

ledger::Error edited_view_error(const std::string& path) {
  return error(Code::E_DRAFT,
               UserMessage("not signed: the readable \"view\" in {} was edited and differs from the bytes "
                           "to be signed; inspect the real contents with `circula draft show`, then run "
                           "`circula draft merge` on this file alone to regenerate the view",
                           path));
}

}  // namespace circula::cli
