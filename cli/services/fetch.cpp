#include "cli/services/fetch.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <thread>

#include "client/files/local_file.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"

namespace circula::cli::connector {
namespace {

// Passes on the bytes from `have` on, which it advances, and returns why it stopped early.
Result<void> fetch_rest(Recipient& recipient, const std::string& target, std::uint64_t bytes_max,
                        std::uint64_t& have, const std::function<Result<void>(std::string_view)>& append) {
  CIRCULA_TRY(auto* http, recipient.connector());
  CIRCULA_TRY(auto headers, recipient.authorisation());
  headers["Range"] = fmt::format("bytes={}-", have);
  Result<void> written;
  std::uint64_t skipped = 0;
  const auto reply = http->download(target, headers, [&](std::uint16_t status, std::string_view piece) {
    // A proxy may ignore the range.
    const std::size_t repeated = status == 200 ? std::min<std::uint64_t>(piece.size(), have - skipped) : 0;
    const std::string_view fresh = piece.substr(repeated, bytes_max - have);
    written = append(fresh);
    if (written) have += fresh.size();
    skipped += repeated + fresh.size();
    return written && repeated + fresh.size() == piece.size();
  });
  CIRCULA_TRY(std::move(written));
  if (!reply) return connector_failure(reply.error());
  // A file that is too short fails the verification.
  if (reply->status == 200 || reply->status == 206 || reply->status == 416) return {};
  return connector_refusal(*reply);
}

Result<void> fetch_patiently(Recipient& recipient, const std::string& target, std::uint64_t bytes_max,
                             std::uint64_t have,
                             const std::function<Result<void>(std::string_view)>& append) {
  for (int attempt = 1; have < bytes_max; ++attempt) {
    const std::uint64_t before = have;
    auto fetched = fetch_rest(recipient, target, bytes_max, have, append);
    if (have > before) attempt = 0;
    if (fetched || !is_passing(fetched.error()) || attempt == kAttemptsMax) return fetched;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
  return {};
}

}  // namespace

Result<bool> fetch_file(Recipient& recipient, const Fetch& wanted) {
  ledger::DiskCalls& disk = ledger::system_disk();
  const std::string& path = wanted.path;
  const ledger::Descriptor file(disk,
                                ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NOFOLLOW,
                                       wanted.is_private ? 0600 : 0666));
  if (!file.is_open()) return error(Code::E_FILE, ledger::disk_error("cannot create {}", path).detail);
  if (disk.lock(file.number()) != 0)
    return error(Code::E_FILE, UserMessage("another download is writing {}; wait for it to end", path));
  CIRCULA_TRY(const std::uint64_t have, file_bytes(path));
  const auto fetched = fetch_patiently(
      recipient, wanted.target, wanted.bytes_max, have, [&](std::string_view piece) -> Result<void> {
        if (ledger::write_all(disk, file.number(), piece.data(), piece.size()) == 0) return {};
        return error(Code::E_FILE, ledger::disk_error("cannot write {}", path).detail);
      });
  if (!fetched) {
    if (const auto size = file_bytes(path); size && *size == 0) disk.unlink(path);
    return fetched.error();
  }
  ::sync_file_range(file.number(), 0, 0, SYNC_FILE_RANGE_WRITE);  // so that the later syncs overlap
  return have != 0;
}

Result<std::string> fetch_text(Recipient& recipient, const std::string& target, std::size_t bytes_max) {
  std::string text;
  CIRCULA_TRY(fetch_patiently(recipient, target, bytes_max, 0, [&](std::string_view piece) -> Result<void> {
    text += piece;
    return {};
  }));
  return text;
}

}  // namespace circula::cli::connector
