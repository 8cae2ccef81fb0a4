#include "cli/summaries/sent_today.h"

#include <chrono>
#include <filesystem>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/receipt_file.h"

namespace circula::cli {
namespace {

constexpr std::chrono::hours kDay{24};

bool is_of_today(const std::filesystem::directory_entry& file) {
  std::error_code failed;
  const auto written = file.last_write_time(failed);
  return !failed && written > std::filesystem::file_time_type::clock::now() - kDay;
}

}  // namespace

std::optional<SentRecord> find_sent_today(const Home& home, const ledger::proto::Record& record) {
  std::error_code failed;  // without the directory nothing was sent
  for (const auto& file : std::filesystem::directory_iterator(home.path("receipts"), failed)) {
    if (!file.path().string().ends_with(".receipt.json") || !is_of_today(file)) continue;
    const auto text = read_text(file.path());
    const auto read = text ? ledger::read_receipt(*text) : text.error();
    if (!read || read->receipt.outcome != 0) continue;
    ledger::proto::Record sent;
    if (!sent.ParseFromString(std::string(crypto::as_text(read->receipt.record)))) continue;
    if (sent.author() != record.author() || sent.on_behalf() != record.on_behalf() ||
        sent.type() != record.type() || sent.body() != record.body() ||
        sent.SerializeAsString() == record.SerializeAsString())
      continue;
    return SentRecord{crypto::to_hex(crypto::leaf_hash(read->receipt.record).view()), sent.created_at_ms()};
  }
  return std::nullopt;
}

}  // namespace circula::cli
