// member.json: what an organisation gives to the others before a chain is founded, all of it public.
//
//   {"format": "circula-member-1", "organisation": a GenesisOrganisation as JSON, with a proof of possession
//    for each record key, "node": {"address", "node_key", "cosign_key", "log_key", "transport_key"}}
//
// Its fingerprint, over the bytes of the file, is what members compare by telephone.
#pragma once

#include <string>
#include <string_view>

#include "crypto/bytes.h"
#include "ledger/format/genesis.pb.h"
#include "ledger/format/key_handle.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

struct MemberFile {
  ledger::proto::GenesisOrganisation organisation;
  ledger::proto::Member node;  // its four keys
  std::string address;         // host:port of the node for its peers
};

struct RecordKey {
  std::string_view name;
  std::string_view usage;
  ledger::proto::KeyUsage number;
};
// Large payouts and holds take two finance keys, so every organisation begins with two.
inline constexpr RecordKey kFirstRecordKeys[] = {{"officer", "officer", ledger::proto::KEY_USAGE_OFFICER},
                                                 {"cdo", "cdo", ledger::proto::KEY_USAGE_CDO},
                                                 {"finance", "finance", ledger::proto::KEY_USAGE_FINANCE},
                                                 {"finance-2", "finance", ledger::proto::KEY_USAGE_FINANCE}};

[[nodiscard]] ledger::Result<ledger::proto::OrgKind> kind_from_text(const std::string& text);
// Keeps the keys sorted. No chain is known yet, so the proof of possession is for a chain id of zeros.
[[nodiscard]] ledger::Result<void> add_founding_key(const ledger::KeyHandle& key,
                                                    ledger::proto::KeyUsage usage,
                                                    ledger::proto::GenesisOrganisation& organisation);

[[nodiscard]] std::string write_member(const MemberFile& member);
// The proofs are checked when a genesis is made of it.
[[nodiscard]] ledger::Result<MemberFile> read_member(const std::string& path);
[[nodiscard]] ledger::Result<std::string> member_fingerprint(const std::string& path);

}  // namespace circula::cli
