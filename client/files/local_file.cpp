#include "client/files/local_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <boost/json.hpp>
#include <cerrno>
#include <filesystem>
#include <fstream>

#include "crypto/try.h"
#include "ledger/format/json_text.h"
#include "ledger/storage/durable_file.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;
using ledger::system_disk;
namespace fs = std::filesystem;

// A pipe, a terminal, /dev/null.
bool is_stream(const std::string& path) {
  std::error_code failed;
  const fs::file_status status = fs::status(path, failed);
  return !failed && fs::exists(status) && !fs::is_regular_file(status) && !fs::is_directory(status);
}

ledger::Result<void> write_stream(const std::string& path, std::string_view text) {
  std::ofstream out(path, std::ios::binary);
  out << text << std::flush;
  if (!out) return error(Code::E_FILE, UserMessage("cannot write to {}", path));
  return {};
}

// Where a file is that may be named by a link.
std::string linked_place(const std::string& path) {
  std::error_code failed;
  const fs::path linked = fs::canonical(path, failed);
  return failed ? path : linked.string();
}

void print_value(std::string& out, const boost::json::value& value, std::size_t indent) {
  const std::string inner(indent + 2, ' ');
  const std::string outer(indent, ' ');
  if (const auto* object = value.if_object(); object != nullptr && !object->empty()) {
    out += "{";
    const char* before = "\n";
    for (const auto& [key, item] : *object) {
      out += before + inner + boost::json::serialize(key) + ": ";
      print_value(out, item, indent + 2);
      before = ",\n";
    }
    out += "\n" + outer + "}";
  } else if (const auto* array = value.if_array(); array != nullptr && !array->empty()) {
    out += "[";
    const char* before = "\n";
    for (const boost::json::value& item : *array) {
      out += before + inner;
      print_value(out, item, indent + 2);
      before = ",\n";
    }
    out += "\n" + outer + "]";
  } else {
    out += boost::json::serialize(value);
  }
}

}  // namespace

bool exists(const std::string& path) { return ledger::file_exists(system_disk(), path); }

ledger::Result<std::uint64_t> file_bytes(const std::string& path) {
  std::error_code failed;
  const auto size_bytes = fs::file_size(path, failed);
  if (failed) return error(Code::E_FILE, UserMessage("cannot access {}: {}", path, failed.message()));
  return size_bytes;
}

ledger::Result<std::string> read_stream(std::istream& in, const std::string& name, std::size_t bytes_max) {
  std::string text;
  char part[4096];
  while (in.read(part, sizeof part) || in.gcount() > 0) {
    text.append(part, static_cast<std::size_t>(in.gcount()));
    if (text.size() > bytes_max)
      return error(Code::E_FILE, UserMessage("{} exceeds the limit of {} bytes", name, bytes_max));
  }
  return text;
}

ledger::Result<std::string> read_text(const std::string& path, std::size_t bytes_max) {
  if (is_stream(path)) {
    std::ifstream in(path, std::ios::binary);
    if (!in) return error(Code::E_FILE, UserMessage("cannot open {}", path));
    return read_stream(in, path, bytes_max);
  }
  auto content = ledger::read_file(system_disk(), path, bytes_max);
  if (!content) return error(Code::E_FILE, content.error().detail);
  return std::string(crypto::as_text(*content));
}

ledger::Result<void> write_text(const std::string& path, std::string_view text) {
  if (is_stream(path)) return write_stream(path, text);
  std::error_code failed;
  const fs::file_status before = fs::status(path, failed);
  const std::string place = linked_place(path);
  auto made = ledger::create_directory(system_disk(), ledger::parent_directory(place));
  if (made) made = ledger::write_file_durably(system_disk(), place, crypto::as_bytes(text));
  if (!made) return error(Code::E_FILE, made.error().detail);
  if (fs::exists(before)) fs::permissions(place, before.permissions(), failed);  // as good as its owner can
  return {};
}

ledger::Descriptor lock_directory(const std::string& directory) {
  ledger::Descriptor opened(system_disk(), system_disk().open(directory, O_RDONLY | O_DIRECTORY));
  ::flock(opened.number(), LOCK_EX);
  return opened;
}

ledger::Result<void> check_writable(const std::string& path) {
  const auto refused = [&path](int number) {
    return error(Code::E_FILE,
                 UserMessage("cannot write to {}: {}", path, std::generic_category().message(number)));
  };
  // Whoever reads a pipe would take its opening and closing for the end.
  if (is_stream(path)) return ::access(path.c_str(), W_OK) == 0 ? ledger::Result<void>{} : refused(errno);
  if (fs::is_directory(path)) return refused(EISDIR);
  const std::string place = linked_place(path);
  if (auto made = ledger::create_directory(system_disk(), ledger::parent_directory(place)); !made)
    return error(Code::E_FILE, UserMessage("cannot write to {}: {}", path, made.error().detail));
  const std::string trial = place + ".trial";
  ledger::Descriptor file(system_disk(), system_disk().open(trial, O_WRONLY | O_CREAT | O_TRUNC));
  if (!file.is_open()) return refused(errno);
  system_disk().unlink(trial);
  return {};
}

ledger::Result<void> write_text_once(const std::string& path, std::string_view text) {
  if (!exists(path)) return write_text(path, text);
  CIRCULA_TRY(auto there, read_text(path));
  if (there == text) return {};
  return error(Code::E_FILE, UserMessage("{} already exists with different content", path));
}

bool is_signed_draft(const std::string& path) {
  std::error_code ignored;  // then it is no file to read
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  const auto there = read_json(path);
  const auto* object = there ? there->if_object() : nullptr;
  const auto* signatures = object == nullptr ? nullptr : object->if_contains("signatures");
  return signatures != nullptr && signatures->is_array() && !signatures->get_array().empty();
}

ledger::Result<std::string> place_for_draft(const std::string& given, std::string usual) {
  if (!given.empty()) return given;
  if (!is_signed_draft(usual)) return usual;
  return error(Code::E_FILE,
               UserMessage("{} already exists and contains signatures; choose another file with -o", usual));
}

ledger::Result<boost::json::value> read_json(const std::string& path) {
  CIRCULA_TRY(auto text, read_text(path));
  auto value = ledger::parse_json(text);
  if (!value)
    return error(Code::E_FORMAT, UserMessage("{}: {}", path, value.error().detail), value.error().field);
  return value;
}

ledger::Result<boost::json::object> read_own_json(const std::string& path) {
  auto value = read_json(path);
  if (!value) return error(Code::E_FILE, value.error().detail, value.error().field);
  if (!value->is_object()) return error(Code::E_FILE, UserMessage("{} must contain a JSON object", path));
  return std::move(value->get_object());
}

ledger::Result<void> check_unchanged(const std::string& path, std::string_view text) {
  CIRCULA_TRY(auto now, read_text(path));
  if (now == text) return {};
  return error(
      Code::E_DRAFT,
      UserMessage(
          "{} changed while you were reviewing it, possibly because another party signed; sign it again",
          path));
}

ledger::Result<std::string> absolute_path(const std::string& path) {
  std::error_code failed;
  const fs::path absolute = fs::absolute(path, failed);
  if (failed) return error(Code::E_FILE, UserMessage("{}: {}", path, failed.message()));
  std::string text = absolute.lexically_normal().string();
  while (text.size() > 1 && text.back() == '/') text.pop_back();
  return text;
}

std::string pretty(const boost::json::value& value) {
  std::string out;
  print_value(out, value, 0);
  return out + "\n";
}

}  // namespace circula::cli
