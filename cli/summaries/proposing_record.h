// What a decision is about, for those who agree or object to it: out of the record that proposed it.
//
// Invariant: a decision's id begins the hash of that record's bytes, and they are compared. So a node can
// withhold what was proposed, but cannot show anything else.
#pragma once

#include <string>

#include "cli/shell/shell.h"
#include "client/drafts/draft_file.h"
#include "client/home/home.h"
#include "client/nodes/node_client.h"
#include "ledger/format/envelope.pb.h"

namespace circula::cli {

// `id`: 32 hex digits. E_PROOF when the node shows another record, or one that proposes nothing.
[[nodiscard]] Result<ledger::proto::Record> proposing_record(NodeClient& client, const std::string& id);

// What those of the records that are about decisions say, in rows; of an answer also what was proposed, when
// a node shows that. `client`: null without a node.
[[nodiscard]] std::string decided_rows(const std::vector<ledger::proto::Record>& records, const Home& home,
                                       NodeClient* client, std::size_t width);

// Shows what the draft's records about decisions propose, or what those that they answer have proposed. A
// person at a terminal is asked before anything is signed. Does nothing for other records.
[[nodiscard]] Result<void> show_decisions(Shell& shell, NodeClient& client, const Home& home,
                                          const DraftFile& draft);

}  // namespace circula::cli
