#include "services/connector/closures.h"

#include <fcntl.h>
#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/connector/named_keys.h"
#include "services/folders/folder_store.h"

namespace circula::cli::connector {
namespace {

constexpr const char* kClosuresName = "/closures.log";

}  // namespace

Result<void> Closures::append(std::string_view text) const {
  ledger::DiskCalls& disk = ledger::system_disk();
  const std::string path = store_ + kClosuresName;
  const ledger::Descriptor list(disk, disk.open(path, O_WRONLY | O_CREAT | O_APPEND));
  if (!list.is_open() || ledger::write_all(disk, list.number(), text.data(), text.size()) != 0 ||
      disk.fsync(list.number()) != 0)
    return ledger::disk_error("cannot write {}", path);
  return ledger::sync_directory(disk, store_);
}

// The line feed comes first, so that a torn line does not spoil the next one.
Result<void> Closures::add(const boost::json::object& closure) const {
  return append("\n" + boost::json::serialize(closure));
}

Result<void> Closures::add_revocation(const std::string& deal, ledger::Seconds before_s) const {
  return add({{"closed", "tokens"}, {"of", deal}, {"before", before_s}});
}

Result<void> Closures::add_key(const std::string& deal, const boost::json::object& key) const {
  return add({{"closed", "key"}, {"of", deal}, {"key", key}});
}

Result<void> Closures::add_withdrawal(const std::string& id, const crypto::Digest& sha256) const {
  return add({{"closed", "file"}, {"of", id}, {"sha256", crypto::to_hex(sha256.view())}});
}

Result<void> Closures::add_pruning(const std::string& seller, const folders::FolderId& id,
                                   std::uint32_t before) const {
  return add({{"closed", "revisions"},
              {"of", id.id},
              {"seller", seller},
              {"version", id.version},
              {"before", before}});
}

Result<void> Closures::apply(const boost::json::object& closure) const {
  const auto text = [&](std::string_view name) { return text_at(closure, name); };
  const std::string closed = text("closed"), id = text("of");
  const std::int64_t before = signed_at(closure, "before");
  CIRCULA_TRY(ledger::parse_object_name(id));
  Store store(store_);
  DamagedDeals damaged;
  if (closed == "tokens") {
    CIRCULA_TRY(auto known, store.revocations(damaged));
    return store.save_revocation(id, std::max(before, known[id]));
  }
  if (closed == "key") {
    NamedKeys keys(store_);
    CIRCULA_TRY(keys.load(damaged));
    return damaged.contains(id) ? Result<void>() : keys.revoke_again(id, object_at(closure, "key"));
  }
  if (const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(text("sha256")); sha256 && closed == "file")
    return store.knows(id) ? store.withdraw(id, *sha256) : Result<void>();
  if (closed != "revisions") return error(Code::E_FORMAT, "the closure is unknown");
  folders::FolderStores stores(store_, {});
  if (!stores.has(text("seller"))) return {};
  folders::FolderStore& seller = stores.of(text("seller"));
  const folders::FolderId folder_id{id, static_cast<std::uint32_t>(number_at(closure, "version"))};
  CIRCULA_TRY(const auto folder, seller.folder(folder_id));
  if (folder->chain.newest() == 0) return {};
  // Even the newest revision of the backup may have been pruned since.
  CIRCULA_TRY(seller.prune(
      folder_id, static_cast<std::uint32_t>(std::min<std::int64_t>(before, folder->chain.newest() + 1))));
  return {};
}

Result<Closures::Repeated> Closures::repeat(std::string_view newer) const {
  const auto own = read(store_);
  Repeated repeated{0, own && newer.starts_with(*own)};
  if (own)
    newer.remove_prefix(static_cast<std::size_t>(std::ranges::mismatch(newer, *own).in1 - newer.begin()));
  std::istringstream lines{std::string(newer)};
  for (std::string line; std::getline(lines, line);) {
    if (line.empty()) continue;
    boost::system::error_code malformed;
    const boost::json::value closure = boost::json::parse(line, malformed);
    if (apply(object_in(closure)))
      ++repeated.closures;
    else
      repeated.is_complete = false;
  }
  // Older backups of the lost store are then continued by this list too.
  const std::string whole = (own ? *own : "") + std::string(newer);
  CIRCULA_TRY(
      ledger::write_file_durably(ledger::system_disk(), store_ + kClosuresName, crypto::as_bytes(whole)));
  return repeated;
}

Result<std::string> Closures::read(const std::string& path) {
  return read_text(std::filesystem::is_directory(path) ? path + kClosuresName : path);
}

}  // namespace circula::cli::connector
