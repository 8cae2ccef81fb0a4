#include "demo/market/demo_directory.h"

#include <cerrno>

#include "client/files/local_file.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::string_view kDemoName = "circula-demo";
constexpr int kDemosMax = 100;  // in one place: more than any machine runs, so they were kept

// False when something has this name already.
Result<bool> make_new_directory(const std::string& path) {
  ledger::DiskCalls& disk = ledger::system_disk();
  if (auto above = ledger::create_directory(disk, ledger::parent_directory(path)); !above)
    return error(Code::E_FILE, above.error().detail);
  if (disk.mkdir(path) == 0) return true;
  if (errno == EEXIST) return false;
  return error(Code::E_FILE, ledger::disk_error("cannot create directory {}", path).detail);
}

}  // namespace

Result<std::string> make_demo_directory(const std::string& name, const std::string& place) {
  for (int number = 1; number <= kDemosMax; ++number) {
    const std::string free_name =
        place + "/" + std::string(kDemoName) + (number == 1 ? "" : "-" + std::to_string(number));
    CIRCULA_TRY(auto path, absolute_path(name.empty() ? free_name : name));
    CIRCULA_TRY(auto made, make_new_directory(path));
    if (made) return path;
    if (!name.empty())
      return error(Code::E_FILE, UserMessage("{} already exists; remove it or choose another --dir", path));
  }
  return error(Code::E_FILE,
               UserMessage("{} directories named {}-N already exist; remove them or specify --dir", kDemosMax,
                           kDemoName));
}

}  // namespace circula::cli
