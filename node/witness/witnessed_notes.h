// The final checkpoints that witnesses have cosigned.
//
// A checkpoint is kept until a newer one has all of its witnesses. A proof that was once available therefore stays
// available during an outage, and there is at most one checkpoint for each subset of the witnesses.
// Thread rule: one thread.
#pragma once

#include <bitset>
#include <map>
#include <span>
#include <string>

#include "crypto/merkle.h"
#include "node/witness/witness_config.h"

namespace circula::node {

using WitnessSet = std::bitset<kWitnessesMax>;  // by position in the configuration

struct WitnessQuorum {
  WitnessSet among;
  std::size_t threshold = 0;
};

class WitnessedNotes {
 public:
  // `note` is the final checkpoint of that size. REQUIRES a verified cosignature.
  void add(std::uint64_t size, const crypto::Note& note, std::size_t witness,
           const crypto::NoteSignature& cosignature);

  // The size of the newest checkpoint that satisfies the quorum, or 0.
  [[nodiscard]] std::uint64_t newest(const WitnessQuorum& quorum) const;
  // REQUIRES a size that newest() has just returned.
  [[nodiscard]] std::string note(std::uint64_t size) const { return by_size_.at(size).note.format(); }

  // A JSON array of signed notes.
  [[nodiscard]] std::string serialise() const;
  // Skips checkpoints that are damaged, or that are not part of `log`, as after a restore.
  [[nodiscard]] static WitnessedNotes parse(const std::string& text,
                                            std::span<const crypto::VerifierKey> witnesses,
                                            const crypto::HashSource& log, std::uint64_t log_size);

 private:
  struct Witnessed {
    crypto::Note note;
    WitnessSet by;
  };
  void drop_superseded();

  std::map<std::uint64_t, Witnessed, std::greater<>> by_size_;
};

}  // namespace circula::node
