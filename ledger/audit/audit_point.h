// Where an audit has ended, as a file from which the next one goes on: the executed state, and what the rules of the
// audit have learned. A node has no part in it, so it is as good as an audit from genesis on.
//
//   "circula/v1/audit\n" || SHA-256 of the rest || AuditMemory
//
// It belongs to the program that wrote it: a program whose audit learns other things refuses it (E_FORMAT_VERSION).
#pragma once

#include <string>

#include "ledger/storage/storage.h"

namespace circula::ledger {

// E_FILE for anything else, and for a file that was damaged.
[[nodiscard]] Result<Bytes> read_audit_point(const std::string& path);
[[nodiscard]] Result<void> write_audit_point(const std::string& path, ByteView point);

// The same without holding the content in memory.
using PointReader = std::function<Result<void>(ByteView point)>;
using PointWriter = std::function<Result<void>(const std::function<void(ByteView piece)>& append)>;
[[nodiscard]] Result<void> map_audit_point(const std::string& path, const PointReader& read);
[[nodiscard]] Result<void> stream_audit_point(const std::string& path, const PointWriter& write);

}  // namespace circula::ledger
