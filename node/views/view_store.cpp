#include "node/views/view_store.h"

#include <filesystem>

#include "ledger/storage/memory_storage.h"
#include "ledger/storage/open_store.h"
#include "node/runtime/event_log.h"

namespace circula::node::views {

using ledger::Code;
using ledger::Result;

Result<std::unique_ptr<ViewStore>> ViewStore::open(const std::string& directory,
                                                   const ledger::FailureListener& on_failure) {
  if (directory.empty())
    return std::unique_ptr<ViewStore>(new ViewStore(std::make_unique<ledger::MemoryStorage>()));
  ledger::StoreOptions options;
  options.instance = ledger::Instance::kViews;
  options.directory = directory;
  options.notes_corruption = true;
  options.on_failure = options.on_read_failure = on_failure;
  auto opened = ledger::open_store(std::move(options));
  if (opened) return std::unique_ptr<ViewStore>(new ViewStore(std::move(*opened)));
  const Code code = opened.error().code;
  if (code != Code::E_STORAGE_CORRUPT && code != Code::E_FORMAT_VERSION) return opened.error();
  return make_again(directory, opened.error().detail.text(), on_failure);
}

Result<std::unique_ptr<ViewStore>> ViewStore::make_again(const std::string& directory,
                                                         const std::string& reason,
                                                         const ledger::FailureListener& on_failure) {
  if (directory.empty()) return open(directory, on_failure);
  log_event(LogLevel::kInfo, "views_rebuilt", {{"reason", reason}});
  std::error_code failed;
  std::filesystem::remove_all(directory, failed);
  if (failed)
    return ledger::error(Code::E_FILE, UserMessage("cannot remove {}: {}", directory, failed.message()));
  return open(directory, on_failure);
}

}  // namespace circula::node::views
