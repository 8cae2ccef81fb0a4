#include "ledger/proof/receipt.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/format/canonical.h"
#include "ledger/proof/receipt_file.h"
#include "ledger/proof/receipt_signatures.h"
#include "ledger/proof/trust_policy.h"

namespace circula::ledger {
namespace {

UserMessage effects_text(std::size_t count) {
  return count == 1 ? "1 effect" : UserMessage("{} effects", count);
}

// The first line of the checkpoint: the log's origin.
std::string origin_of(const crypto::TlogProof& proof) {
  return proof.checkpoint.substr(0, proof.checkpoint.find('\n'));
}

Result<crypto::Checkpoint> checkpoint_of(const crypto::TlogProof& proof) {
  auto note = crypto::Note::parse(proof.checkpoint);
  if (!note) return proof_error(note.error().detail);
  auto checkpoint = crypto::Checkpoint::parse(note->text);
  if (!checkpoint) return proof_error(checkpoint.error().detail);
  return std::move(*checkpoint);
}

// Verifies one receipt, one member function a step.
class ReceiptCheck {
 public:
  ReceiptCheck(const ReceiptFile& file, const crypto::Policy& policy, ReceiptVerdict& verdict)
      : file_(file), receipt_(file.receipt), policy_(policy), verdict_(verdict) {}

  void run() {
    if (!verdict_.add("record", record())) return;
    if (!verdict_.add("signatures", check_signatures(receipt_, *verdict_.entry, *verdict_.record))) return;
    if (!verdict_.add("effects", effects())) return;
    if (!verdict_.add("inclusion", inclusion())) return;
    verdict_.checkpoint = verify_final_note(policy_, receipt_.proof.checkpoint, verdict_);
    if (!verdict_.checkpoint) return;
    verdict_.add("words", words());
  }

 private:
  Result<UserMessage> record() {
    auto entry = decode_entry(receipt_.entry);
    const auto* found = entry ? std::get_if<RecordEntry>(&*entry) : nullptr;
    if (found == nullptr) return proof_error("the entry is not a record entry");
    // The salt of each effect is a hash of the whole record: both are bounded before any is made.
    if (receipt_.record.size() > kRecordBytesMax) return proof_error("the record exceeds 32 KiB");
    constexpr std::size_t kEffectsMax = kSubjectsPerEntryMax + 1;  // and `spent`
    if (found->effects > kEffectsMax) return proof_error("more effects than a record can have");
    // A leader may list the envelope again: then its records are out of time or decided already.
    if (found->effects == 0)
      return error(Code::E_STATE, "this entry did not decide the record's outcome; another entry may have");
    auto record = parse_canonical<proto::Record>(receipt_.record, Code::E_PROOF);
    if (!record) return proof_error(UserMessage("invalid record: {}", record.error().detail));
    const Digest id = crypto::leaf_hash(receipt_.record);
    if (id != found->record_id) {
      return proof_error(UserMessage("the record's id is {}, but the entry refers to {}",
                                     crypto::to_hex(id.view()), crypto::to_hex(found->record_id.view())));
    }
    if (record->type() != found->type || record->version() != found->type_version) {
      return proof_error("the record's type does not match the entry");
    }
    const auto code = code_from_number(found->outcome);
    if (receipt_.outcome == found->outcome && !code)
      return error(Code::E_VERSION,
                   UserMessage("outcome {} is unknown to this version; verify the file with a newer release",
                               found->outcome));
    if (receipt_.outcome != found->outcome || name(*code) != receipt_.outcome_name) {
      return proof_error(
          UserMessage("the entry has outcome {}, but the receipt has {} {}",
                      std::to_string(found->outcome) + (code ? " " + std::string(name(*code)) : ""),
                      receipt_.outcome, receipt_.outcome_name));
    }
    verdict_.entry = *found;
    verdict_.record = std::move(*record);
    return UserMessage("{}, outcome {}", crypto::to_hex(id.view()), receipt_.outcome_name);
  }

  Result<UserMessage> effects() {
    if (receipt_.effects.size() != verdict_.entry->effects) {
      return proof_error(UserMessage("the entry has {}, but the receipt has {}",
                                     effects_text(verdict_.entry->effects), receipt_.effects.size()));
    }
    std::vector<Digest> leaves;
    for (const Receipt::Effect& effect : receipt_.effects) {
      leaves.push_back(effect.withheld
                           ? *effect.withheld
                           : effect_leaf(receipt_.record, static_cast<std::uint16_t>(leaves.size()),
                                         effect.subject, effect.effect));
    }
    if (crypto::tree_head(leaves) != verdict_.entry->effects_root) {
      return proof_error("the effects do not match the entry's effects root");
    }
    return UserMessage("{} as the entry commits", effects_text(leaves.size()));
  }

  Result<UserMessage> inclusion() {
    auto tree = checkpoint_of(receipt_.proof);
    if (!tree) return tree.error();
    if (auto included = crypto::verify_inclusion(crypto::leaf_hash(receipt_.entry), receipt_.proof.index,
                                                 tree->size, receipt_.proof.path, tree->root);
        !included) {
      return proof_error(included.error().detail);
    }
    return UserMessage("entry {} of {}, {} hashes", receipt_.proof.index, tree->size,
                       receipt_.proof.path.size());
  }

  Result<UserMessage> words() {
    if (file_.shows != receipt_.shows().text() || file_.does_not_show != receipt_.does_not_show()) {
      return proof_error("the receipt's description does not match its contents");
    }
    return receipt_.shows();
  }

  const ReceiptFile& file_;
  const Receipt& receipt_;
  const crypto::Policy& policy_;
  ReceiptVerdict& verdict_;
};

}  // namespace

bool Receipt::has_sm2_signature() const {
  return std::ranges::any_of(signatures, &MemberSignature::is_sm2, &Signed::signature);
}

UserMessage Receipt::shows() const {
  const auto decoded = decode_entry(entry);
  const auto* found = decoded ? std::get_if<RecordEntry>(&*decoded) : nullptr;
  if (found == nullptr) return {};
  const auto withheld =
      std::ranges::count_if(effects, [](const Effect& one) { return one.withheld.has_value(); });
  const UserMessage listed = withheld == 0 ? effects_text(effects.size())
                                           : UserMessage("{}, of which {} are not for its reader",
                                                         effects_text(effects.size()), withheld);
  return UserMessage(
      "Record {} of type {} is entry {} of the log {}, signed by the keys in this file, with outcome {} and "
      "exactly these {}.",
      crypto::to_hex(found->record_id.view()), found->type, proof.index, origin_of(proof), outcome_name,
      listed);
}

std::string Receipt::does_not_show() const {
  return "It does not show what later records did to the same subjects, nor that a list of records is "
         "complete: ask for a bundle of the subject.";
}

Result<std::string> make_receipt(const LogIndex& index, std::uint64_t log_index, const Digest& chain_id,
                                 const Envelope& body, std::string_view final_note,
                                 const crypto::Policy& policy, const MayShowEffect& may_show) {
  auto row = index.entry(log_index);
  if (!row) return row.error();
  if (!*row) return error(Code::E_NOT_FOUND, UserMessage("entry {} does not exist", log_index));
  const ByteView entry = crypto::as_bytes((*row)->entry());
  auto decoded = decode_entry(entry);
  const auto* found = decoded ? std::get_if<RecordEntry>(&*decoded) : nullptr;
  if (found == nullptr) {
    return error(Code::E_NOT_FOUND, UserMessage("entry {} is not a record", log_index));
  }
  if (found->body_hash != body.body_hash() || found->position >= body.records().size()) {
    return error(Code::E_NOT_FOUND, UserMessage("the envelope does not match entry {}", log_index));
  }

  auto note = strip_note(policy, final_note);
  if (!note) return note.error();
  Receipt receipt;
  receipt.proof.index = log_index;
  receipt.proof.checkpoint = std::move(*note);
  auto tree = checkpoint_of(receipt.proof);
  if (!tree) return tree.error();
  if (tree->size <= log_index) {
    return error(Code::E_FINALITY_STALLED, UserMessage("entry {} is not final yet", log_index));
  }
  auto path = crypto::prove_inclusion(*index.log_hashes(), log_index, tree->size);
  if (!path) return error(Code::E_STORAGE_CORRUPT, path.error().detail);
  receipt.proof.path = std::move(*path);

  const SignedRecord& record = body.records()[found->position];
  receipt.entry.assign(entry.begin(), entry.end());
  receipt.record.assign(record.bytes.begin(), record.bytes.end());
  receipt.outcome = found->outcome;
  receipt.outcome_name = std::string(name(static_cast<Code>(found->outcome)));
  for (const proto::IndexedEffect& effect : (*row)->effects()) {
    const ByteView bytes = crypto::as_bytes(effect.effect());
    if (may_show && !may_show(effect.subject(), bytes)) {
      const auto number = static_cast<std::uint16_t>(receipt.effects.size());
      receipt.effects.push_back({{}, {}, effect_leaf(record.bytes, number, effect.subject(), bytes)});
      continue;
    }
    receipt.effects.push_back({effect.subject(), Bytes(bytes.begin(), bytes.end()), std::nullopt});
  }

  EnvelopeSignatures(chain_id, body).add_to(receipt, found->position);
  return write_receipt(receipt);
}

ReceiptVerdict verify_receipt(std::string_view text, const crypto::Policy& policy) {
  ReceiptVerdict verdict;
  auto file = read_receipt(text);
  if (!verdict.add("form", file ? Result<UserMessage>(UserMessage("{} bytes, in their one form", text.size()))
                                : Result<UserMessage>(file.error()))) {
    return verdict;
  }
  verdict.receipt = file->receipt;
  ReceiptCheck(*file, policy, verdict).run();
  return verdict;
}

}  // namespace circula::ledger
