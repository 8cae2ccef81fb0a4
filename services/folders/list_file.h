// A revision's file N.files: a line "SHA256 SIZE TIME PATH" for each file, ascending by path.
//
// Thread rule: any thread.
#pragma once

#include <optional>

#include "ledger/storage/durable_file.h"
#include "services/folders/file_list.h"

namespace circula::cli::folders {

[[nodiscard]] std::string format_list(const FileList& files);
// Up to the first malformed line.
[[nodiscard]] FileList parse_list(std::string_view text);

// Searches the file in place, so that a lookup reads a few dozen lines. E_FILE.
class ListFile {
 public:
  ListFile(ledger::Descriptor file, std::uint64_t size_bytes)
      : file_(std::move(file)), size_bytes_(size_bytes) {}

  [[nodiscard]] Result<std::optional<Entry>> find(const std::string& path) const;
  // `directory` is empty or ends with a slash, and so do the names of its subdirectories.
  [[nodiscard]] Result<std::vector<std::string>> names_in(const std::string& directory) const;

 private:
  struct Line {
    std::optional<Entry> entry;  // none at the end of the file
    std::uint64_t end = 0;
  };
  // The first line that starts at or after the offset.
  [[nodiscard]] Result<Line> line_from(std::uint64_t offset) const;
  [[nodiscard]] Result<Line> first_not_before(const std::string& path) const;

  ledger::Descriptor file_;
  std::uint64_t size_bytes_;
};

}  // namespace circula::cli::folders
