#include "node/witness/witnessed_notes.h"

#include <boost/json.hpp>

#include "crypto/checkpoint.h"

namespace circula::node {

void WitnessedNotes::add(std::uint64_t size, const crypto::Note& note, std::size_t witness,
                         const crypto::NoteSignature& cosignature) {
  Witnessed& held = by_size_.try_emplace(size, Witnessed{note, {}}).first->second;
  if (held.by.test(witness)) return;
  held.note.signatures.push_back(cosignature);
  held.by.set(witness);
  drop_superseded();
}

void WitnessedNotes::drop_superseded() {
  for (auto older = by_size_.begin(); older != by_size_.end();) {
    const WitnessSet& by = older->second.by;
    older = newest({by, by.count()}) > older->first ? by_size_.erase(older) : std::next(older);
  }
}

std::uint64_t WitnessedNotes::newest(const WitnessQuorum& quorum) const {
  for (const auto& [size, held] : by_size_) {
    if ((held.by & quorum.among).count() >= quorum.threshold) return size;
  }
  return 0;
}

std::string WitnessedNotes::serialise() const {
  boost::json::array notes;
  for (const auto& [size, held] : by_size_) notes.emplace_back(held.note.format());
  return boost::json::serialize(notes) + "\n";
}

WitnessedNotes WitnessedNotes::parse(const std::string& text, std::span<const crypto::VerifierKey> witnesses,
                                     const crypto::HashSource& log, std::uint64_t log_size) {
  WitnessedNotes notes;
  boost::system::error_code failed;
  const boost::json::value list = boost::json::parse(text, failed);
  if (!list.is_array()) return notes;
  for (const boost::json::value& item : list.get_array()) {
    if (!item.is_string()) continue;
    const auto note = crypto::Note::parse(item.get_string());
    if (!note) continue;
    const auto checkpoint = crypto::Checkpoint::parse(note->text);
    const auto signers = crypto::verify_note(*note, witnesses);
    if (!checkpoint || !signers || checkpoint->size > log_size) continue;
    if (const auto root = crypto::head_at(log, checkpoint->size); !root || *root != checkpoint->root)
      continue;
    WitnessSet by;
    for (const crypto::NoteSigner& signer : *signers) by.set(signer.key);
    notes.by_size_[checkpoint->size] = {*note, by};
  }
  return notes;
}

}  // namespace circula::node
