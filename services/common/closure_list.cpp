#include "services/common/closure_list.h"

#include <fcntl.h>
#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "client/files/local_file.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/common/jwt.h"

namespace circula::cli::service {
namespace {

constexpr const char* kReopenedName = "/reopened";

}  // namespace

Result<void> ClosureList::append(std::string_view text) const {
  ledger::DiskCalls& disk = ledger::system_disk();
  const std::string path = store_ + kClosuresName;
  const ledger::Descriptor list(disk, disk.open(path, O_WRONLY | O_CREAT | O_APPEND));
  if (!list.is_open() || ledger::write_all(disk, list.number(), text.data(), text.size()) != 0 ||
      disk.fsync(list.number()) != 0)
    return ledger::disk_error("cannot write {}", path);
  return ledger::sync_directory(disk, store_);
}

// The line feed comes first, so that a torn line does not spoil the next one.
Result<void> ClosureList::add(const boost::json::object& closure) const {
  return append("\n" + boost::json::serialize(closure));
}

Result<Repeated> ClosureList::repeat(
    const std::optional<std::string>& newer,
    const std::function<Result<void>(const boost::json::object&)>& apply) const {
  const auto own = read(store_);
  Repeated repeated{0, own && newer && newer->starts_with(*own)};
  std::string later = newer.value_or("");
  if (own) later.erase(later.begin(), std::ranges::mismatch(later, *own).in1);
  std::istringstream lines(later);
  for (std::string line; std::getline(lines, line);) {
    if (line.empty()) continue;
    boost::system::error_code malformed;
    const boost::json::value closure = boost::json::parse(line, malformed);
    if (apply(object_in(closure)))
      ++repeated.closures;
    else
      repeated.is_complete = false;
  }
  const auto store = [&](const char* name, const std::string& text) {
    return ledger::write_file_durably(ledger::system_disk(), store_ + name, crypto::as_bytes(text));
  };
  // Older backups of the lost store are then continued by this list too.
  CIRCULA_TRY(store(kClosuresName, (own ? *own : "") + later));
  CIRCULA_TRY(repeated.is_complete ? Result<void>() : store(kReopenedName, std::to_string(wall_seconds())));
  return repeated;
}

std::int64_t ClosureList::reopened_s() const {
  const auto text = read_text(store_ + kReopenedName);
  const auto time_s = crypto::u64_from_decimal(text ? *text : "");
  const bool is_recent = time_s && std::cmp_greater(*time_s, wall_seconds() - 7 * ledger::kSecondsPerDay);
  return is_recent ? static_cast<std::int64_t>(*time_s) : 0;
}

Result<std::string> ClosureList::read(const std::string& path) {
  return read_text(std::filesystem::is_directory(path) ? path + kClosuresName : path);
}

}  // namespace circula::cli::service
