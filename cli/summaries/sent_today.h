// What this home has done lately, by its receipts. Whoever types the same once more may mean it, and is told.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "client/home/home.h"
#include "ledger/format/envelope.pb.h"

namespace circula::cli {

struct SentRecord {
  std::string id;  // hexadecimal
  std::uint64_t created_at_ms = 0;
};

// Another record with the same author, type and content that counted, and whose receipt is less than a day old.
[[nodiscard]] std::optional<SentRecord> find_sent_today(const Home& home,
                                                        const ledger::proto::Record& record);

}  // namespace circula::cli
