#include "ledger/audit/audit_point.h"

#include <fcntl.h>
#include <fmt/core.h>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/format/signing.h"
#include "ledger/storage/durable_file.h"

namespace circula::ledger {
namespace {

constexpr std::string_view kHead = "circula/v1/audit\n";
constexpr std::size_t kBytesMax = std::size_t{64} << 30;  // of a state that is held in memory

// Rejects other files before they are read into memory.
Result<void> check_audit_point_head(const std::string& path) {
  const Descriptor file(system_disk(), system_disk().open(path, O_RDONLY));
  std::string head(kHead.size(), '\0');
  if (!file.is_open() || pread_all(system_disk(), file.number(), head.data(), head.size(), 0) < 0)
    return error(Code::E_FILE, disk_error("cannot read {}", path).detail);
  if (head == kHead) return {};
  return error(Code::E_FILE,
               fmt::format("{} was not written by `circula audit --continue`; specify another file", path));
}

}  // namespace

Result<Bytes> read_audit_point(const std::string& path) {
  if (auto known = check_audit_point_head(path); !known) return known.error();
  auto bytes = read_file(system_disk(), path, kBytesMax);
  if (!bytes) return error(Code::E_FILE, bytes.error().detail);
  constexpr std::size_t kPrefixBytes = kHead.size() + Digest::kSize;
  const ByteView all(*bytes);
  if (all.size() < kPrefixBytes ||
      crypto::sha256(all.subspan(kPrefixBytes)) != Digest::from(all.subspan(kHead.size(), Digest::kSize)))
    return error(Code::E_FILE, fmt::format("{} is damaged; remove it to audit from genesis", path));
  bytes->erase(bytes->begin(), bytes->begin() + kPrefixBytes);
  return bytes;
}

Result<void> write_audit_point(const std::string& path, ByteView point) {
  Bytes bytes;
  bytes.reserve(kHead.size() + Digest::kSize + point.size());
  crypto::put_bytes(bytes, kHead);
  crypto::put_bytes(bytes, crypto::sha256(point).view());
  crypto::put_bytes(bytes, point);
  auto written = write_file_durably(system_disk(), path, bytes);
  return written ? written : error(Code::E_FILE, written.error().detail);
}

}  // namespace circula::ledger
