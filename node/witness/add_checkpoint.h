// The request and the response of add-checkpoint (c2sp.org/tlog-witness), as pure functions.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "crypto/merkle.h"
#include "crypto/note.h"
#include "node/http/http_client.h"

namespace circula::node {

enum class WitnessResult : std::uint8_t {
  kCosigned,
  kConflict,      // the witness's latest checkpoint has another size than the request assumed
  kUnreachable,   // no response, or a temporary failure
  kRefused,       // typically, it does not know the log or the key
  kInconsistent,  // it has cosigned a different history
  kInvalid,       // the response violates the protocol
};
inline constexpr std::array kWitnessResultNames{"cosigned", "conflict",     "unreachable",
                                                "refused",  "inconsistent", "invalid"};

struct WitnessResponse {
  WitnessResult result;
  std::string reason = {};                 // of a failure
  crypto::NoteSignature cosignature = {};  // with kCosigned; verified
  std::uint64_t size = 0;                  // with kConflict: of the witness's latest checkpoint
  std::uint64_t retry_after_s = 0;         // of a failure: the delay that the witness requested
};

struct AddCheckpoint {
  std::uint64_t old_size = 0;
  crypto::HashPath consistency;
  crypto::Note note;

  [[nodiscard]] std::string body() const;
  [[nodiscard]] WitnessResponse interpret(const ledger::Result<HttpReply>& reply,
                                          const crypto::VerifierKey& witness, std::int64_t now_s) const;
};

}  // namespace circula::node
