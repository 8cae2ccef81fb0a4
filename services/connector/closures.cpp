#include "services/connector/closures.h"

#include <fmt/format.h>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/connector/named_keys.h"
#include "services/folders/folder_store.h"

namespace circula::cli::connector {

Result<void> Closures::add_revocation(const std::string& id, ledger::Seconds before_s) const {
  return add({{"closed", "tokens"}, {"of", id}, {"before", before_s}});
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

Result<void> Closures::withdraw(folders::FolderStore& store, const std::string& seller,
                                const folders::FolderId& id, const std::set<std::uint32_t>& revisions) const {
  CIRCULA_TRY(store.withdraw(id, revisions));
  CIRCULA_TRY(add({{"closed", "revision"},
                   {"of", id.id},
                   {"seller", seller},
                   {"version", id.version},
                   {"revisions", fmt::format("{}\n", fmt::join(revisions, "\n"))}}));
  // While another of the seller's lists is damaged, the files stay until a pruning.
  const auto freed = store.free_space(id);
  return freed || freed.error().code == Code::E_FILE ? Result<void>() : freed.error();
}

Result<void> Closures::apply(const boost::json::object& closure) const {
  const auto text = [&](std::string_view name) { return text_at(closure, name); };
  const std::string closed = text("closed"), id = text("of");
  const std::int64_t before = signed_at(closure, "before");
  Store store(store_);
  DamagedDeals damaged;
  if (closed == "tokens") {
    CIRCULA_TRY(auto known, store.revocations(damaged));
    return store.save_revocation(id, std::max(before, known[id]));
  }
  CIRCULA_TRY(ledger::parse_object_name(id));
  if (closed == "key") {
    NamedKeys keys(store_);
    CIRCULA_TRY(keys.load(damaged));
    return damaged.contains(id) ? Result<void>() : keys.revoke_again(id, object_at(closure, "key"));
  }
  if (const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(text("sha256")); sha256 && closed == "file")
    return store.knows(id) ? store.withdraw(id, *sha256) : Result<void>();
  auto withdrawn = folders::parse_withdrawn(text("revisions"));
  if (closed != "revisions" && !withdrawn) return error(Code::E_FORMAT, "the closure is unknown");
  folders::FolderStores stores(store_, {});
  if (!stores.has(text("seller"))) return {};
  folders::FolderStore& seller = stores.of(text("seller"));
  const folders::FolderId folder_id{id, static_cast<std::uint32_t>(number_at(closure, "version"))};
  CIRCULA_TRY(const auto folder, seller.folder(folder_id));
  if (folder->chain.newest() == 0) return {};
  if (withdrawn) {
    std::erase_if(*withdrawn, [&](std::uint32_t n) { return !folder->keeps(n); });
    return withdrawn->empty() ? Result<void>() : withdraw(seller, text("seller"), folder_id, *withdrawn);
  }
  // Even the newest revision of the backup may have been pruned since.
  CIRCULA_TRY(seller.prune(
      folder_id, static_cast<std::uint32_t>(std::min<std::int64_t>(before, folder->chain.newest() + 1))));
  return {};
}

}  // namespace circula::cli::connector
