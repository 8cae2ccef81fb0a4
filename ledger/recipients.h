// Determines which licences have provided a title's data. Thread rule: any thread.
#pragma once

#include "ledger/duties/received_data.h"
#include "ledger/format/genesis.h"

namespace circula::ledger {

struct TracedTitle {
  ShortId id{};
  bool with_products = true;
};

struct DataRecipient {
  ReceivedData data;
  std::string title;  // of the licence: "as-…" or "pd-…"
};

struct Recipients {
  std::map<SubjectKey, DataRecipient> by_key;
  bool is_incomplete = false;  // a rule faulted on one of the keys
};

// Omits the keys under which nobody has received the title's data.
[[nodiscard]] Result<Recipients> find_recipients(const Genesis& genesis, SubjectReader read,
                                                 std::uint64_t time_ms, std::span<const SubjectKey> keys,
                                                 const TracedTitle& title);

}  // namespace circula::ledger
