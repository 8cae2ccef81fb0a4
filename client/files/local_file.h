// Files of the user, read and written with errors that name them.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstdint>
#include <istream>
#include <string>
#include <string_view>

#include "ledger/storage/durable_file.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

inline constexpr std::size_t kLocalFileBytesMax = std::size_t{256} * 1024 * 1024;  // an exported bundle

[[nodiscard]] bool exists(const std::string& path);
// Of a regular file: E_FILE for a directory, a pipe, or nothing.
[[nodiscard]] ledger::Result<std::uint64_t> file_bytes(const std::string& path);
// All of a stream, `name` in errors: E_FILE for more than `bytes_max`.
[[nodiscard]] ledger::Result<std::string> read_stream(std::istream& in, const std::string& name,
                                                      std::size_t bytes_max);
// A file or, to its end, a pipe.
[[nodiscard]] ledger::Result<std::string> read_text(const std::string& path,
                                                    std::size_t bytes_max = kLocalFileBytesMax);
// Durable, in a directory that is made when it is missing. A file that was there keeps its permissions, and
// one that a link names is replaced where it is; devices and pipes are written to.
[[nodiscard]] ledger::Result<void> write_text(const std::string& path, std::string_view text);
// Excludes other threads and processes until it is destroyed, where the file system supports locks. A file that
// write_text() replaces cannot take a lock itself.
[[nodiscard]] ledger::Descriptor lock_directory(const std::string& directory);
// Whether write_text() could write there now: E_FILE. Its directory is made.
[[nodiscard]] ledger::Result<void> check_writable(const std::string& path);
// The same, but a file with other content is not replaced: E_FILE.
[[nodiscard]] ledger::Result<void> write_text_once(const std::string& path, std::string_view text);
// Whether a draft is there that somebody has signed.
[[nodiscard]] bool is_signed_draft(const std::string& path);
// Where a draft goes that was given no -o. E_FILE when one with signatures is there: a new one would lose
// them.
[[nodiscard]] ledger::Result<std::string> place_for_draft(const std::string& given, std::string usual);
[[nodiscard]] ledger::Result<boost::json::value> read_json(const std::string& path);
// A file of a home's own: whatever is wrong with it is E_FILE, not a fault of a record.
[[nodiscard]] ledger::Result<boost::json::object> read_own_json(const std::string& path);
// E_DRAFT when the file does not have this text any more: somebody else has signed it meanwhile.
[[nodiscard]] ledger::Result<void> check_unchanged(const std::string& path, std::string_view text);
[[nodiscard]] ledger::Result<std::string> absolute_path(const std::string& path);

// Indented by two, keys in their order: for files that people open.
[[nodiscard]] std::string pretty(const boost::json::value& value);

}  // namespace circula::cli
