// Extracts a stream from a compound file (MS-CFB), the container of an .xls workbook.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace circula::cli::tables {

// The top-level stream with this name, in upper-case ASCII; empty if there is none. Throws Refusal.
[[nodiscard]] std::optional<std::string> compound_stream(std::string_view file, std::string_view name);

// An unsigned number of at most 4 bytes. Throws Refusal if it is out of bounds.
[[nodiscard]] std::uint32_t little_endian(std::string_view bytes, std::size_t offset, std::size_t size);

}  // namespace circula::cli::tables
