#include "client/home/seen_checkpoints.h"

#include <unistd.h>
#include <boost/json.hpp>
#include <filesystem>

#include "client/files/local_file.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

std::string checkpoint_path(const Home& home, const std::string& name) {
  return home.path("checkpoint-" + name + ".json");
}

Result<SeenCheckpoint> read_checkpoint(const std::string& path) {
  if (!exists(path)) return SeenCheckpoint();
  CIRCULA_TRY(const auto file, read_own_json(path));
  const auto root = crypto::fixed_from_hex<crypto::Digest>(text_at(file, "root"), "root");
  if (!root || number_at(file, "size") == 0)
    return error(Code::E_FILE, UserMessage("{} is damaged; restore it from a backup, or delete it", path));
  SeenCheckpoint seen{number_at(file, "size"), *root, number_at(file, "time_ms"),
                      number_at(file, "recovery_index")};
  if (file.contains("has_outages")) seen.has_outages = flag_at(file, "has_outages");
  if (file.contains("age_limit_ms")) seen.age_limit_ms = number_at(file, "age_limit_ms");
  return seen;
}

Result<void> write_checkpoint(const std::string& path, const SeenCheckpoint& seen) {
  boost::json::object file{{"size", std::to_string(seen.size)},
                           {"root", crypto::to_hex(seen.root.view())},
                           {"time_ms", std::to_string(seen.time_ms)},
                           {"recovery_index", std::to_string(seen.recovery_index)}};
  if (seen.has_outages) file["has_outages"] = *seen.has_outages;
  if (seen.age_limit_ms) file["age_limit_ms"] = std::to_string(*seen.age_limit_ms);
  CIRCULA_TRY(write_text(path, pretty(file)));
  // It is public, and a service must still read it after root has run a command in its home.
  std::error_code ignored;
  std::filesystem::permissions(path, std::filesystem::perms{0644}, ignored);
  return {};
}

}  // namespace

Result<SeenCheckpoint> SeenCheckpoints::newest(const Home& home, const std::string& name) {
  CIRCULA_TRY(const auto saved, read_checkpoint(checkpoint_path(home, name)));
  const node::Lock lock(mutex_);
  const auto unsaved = unsaved_.find(name);
  return unsaved != unsaved_.end() && unsaved->second.size >= saved.size ? unsaved->second : saved;
}

Result<void> SeenCheckpoints::remember(const Home& home, const std::string& name,
                                       const SeenCheckpoint& seen) {
  if (!home.has_settings || ::access(home.directory.c_str(), W_OK) != 0) {
    const node::Lock lock(mutex_);
    if (seen.size >= unsaved_[name].size) unsaved_[name] = seen;
    return {};
  }
  const std::string path = checkpoint_path(home, name);
  const auto lock = lock_directory(home.directory);
  CIRCULA_TRY(const auto saved, read_checkpoint(path));
  return seen.size >= saved.size ? write_checkpoint(path, seen) : Result<void>();
}

}  // namespace circula::cli
