// Signed envelopes that are not known to be final: outbox/<envelope id>.env in the home.
//
// Invariant: an envelope stands in the outbox, synced, before its first byte is sent, and leaves it only when
// its receipts are written or it has expired (submission.h). So whatever a crash or a lie leaves can be sent
// again as it is, and nothing is signed twice.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/drafts/draft_file.h"
#include "client/home/home.h"
#include "ledger/format/envelope.h"

namespace circula::cli {

struct OutboxEntry {
  std::string path;
  ledger::EnvelopePtr envelope;
};

[[nodiscard]] ledger::Result<OutboxEntry> put_in_outbox(const Home& home, const Bytes& envelope,
                                                        const Digest& chain_id);

struct OutboxContent {
  std::vector<OutboxEntry> entries;
  std::vector<ledger::Error> damaged;  // files that are left where they are; each error names its file
};
[[nodiscard]] OutboxContent read_outbox(const Home& home, const Digest& chain_id);
[[nodiscard]] ledger::Result<void> remove_from_outbox(const OutboxEntry& entry);

// The command that sent it has ended as it was asked to, before it is final: who repeats that command means
// it. Where that cannot be written down the command has ended well all the same.
void mark_as_told(const OutboxEntry& entry);

// What says the same as one of these records, with another id, and was sent by a command that did not end
// well: its path. Repeated after a time-out, that command would pay twice.
[[nodiscard]] std::optional<std::string> find_in_outbox(const Home& home, const Bytes& envelope,
                                                        const Digest& chain_id);

}  // namespace circula::cli
