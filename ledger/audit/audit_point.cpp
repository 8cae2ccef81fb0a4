#include "ledger/audit/audit_point.h"

#include <fcntl.h>

#include <boost/interprocess/file_mapping.hpp>
#include <boost/interprocess/mapped_region.hpp>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/signing.h"
#include "ledger/storage/durable_file.h"

namespace circula::ledger {
namespace {

constexpr std::string_view kHead = "circula/v1/audit\n";
constexpr std::size_t kPointOffset = kHead.size() + Digest::kSize;

// Rejects other files before they are hashed.
Result<void> check_audit_point_head(const std::string& path) {
  const Descriptor file(system_disk(), system_disk().open(path, O_RDONLY));
  std::string head(kHead.size(), '\0');
  if (!file.is_open() || pread_all(system_disk(), file.number(), head.data(), head.size(), 0) < 0)
    return error(Code::E_FILE, disk_error("cannot read {}", path).detail);
  if (head == kHead) return {};
  return error(Code::E_FILE,
               UserMessage("{} was not written by `circula audit --continue`; specify another file", path));
}

}  // namespace

Result<void> map_audit_point(const std::string& path, const PointReader& read) try {
  namespace mapping = boost::interprocess;
  CIRCULA_TRY(check_audit_point_head(path));
  const mapping::mapped_region region(mapping::file_mapping(path.c_str(), mapping::read_only),
                                      mapping::read_only);
  const ByteView all(static_cast<const std::uint8_t*>(region.get_address()), region.get_size());
  if (all.size() < kPointOffset ||
      crypto::sha256(all.subspan(kPointOffset)) != Digest::from(all.subspan(kHead.size(), Digest::kSize)))
    return error(Code::E_FILE, UserMessage("{} is damaged; remove it to audit from genesis", path));
  return read(all.subspan(kPointOffset));
} catch (const boost::interprocess::interprocess_exception& failure) {
  return error(Code::E_FILE, UserMessage("{}: {}", UserMessage("cannot read {}", path), failure.what()));
}

Result<void> stream_audit_point(const std::string& path, const PointWriter& write) {
  DiskCalls& disk = system_disk();
  const auto fill = [&](int file) -> Result<void> {
    Result<void> outcome;
    const auto append = [&](ByteView piece) {
      if (outcome && write_all(disk, file, piece.data(), piece.size()) != 0)
        outcome = disk_error("cannot write {}", path);
    };
    append(crypto::as_bytes(kHead));
    const Digest placeholder{};
    append(placeholder.view());
    crypto::Sha256 hash;
    const auto append_hashed = [&](ByteView piece) {
      hash.update(piece);
      append(piece);
    };
    CIRCULA_TRY(write(append_hashed));
    const Digest digest = hash.finish();
    if (outcome && disk.pwrite(file, digest.data(), digest.size(), kHead.size()) != std::ssize(digest))
      return disk_error("cannot write {}", path);
    return outcome;
  };
  auto written = replace_file_durably(disk, path, fill);
  return written ? written : error(Code::E_FILE, written.error().detail);
}

Result<Bytes> read_audit_point(const std::string& path) {
  Bytes bytes;
  const auto copy = [&bytes](ByteView point) {
    crypto::put_bytes(bytes, point);
    return Result<void>();
  };
  CIRCULA_TRY(map_audit_point(path, copy));
  return bytes;
}

Result<void> write_audit_point(const std::string& path, ByteView point) {
  return stream_audit_point(path, [point](const auto& append) {
    append(point);
    return Result<void>();
  });
}

}  // namespace circula::ledger
