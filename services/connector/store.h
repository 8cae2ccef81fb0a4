// The connector's directory:
//   files/SHA256          published data, read-only
//   published/ID.json     the publications for one title or contract, oldest first; withdrawn ones are listed apart,
//                         where 0.4.0 does not find them
//   revocations/ID        the time before which that deal's tokens are invalid
//   revocations/ID.KEY    the same for the tokens of one system key
//   api-keys/ID           that deal's named keys (named_keys.h)
//   closures.log          what a restore must repeat (closures.h)
//   transfers.log         one JSON line for each transfer
//
// Invariants: 1. paths consist of digests and parsed ids, never of a request's text; 2. a file is durable before a
// publication names it, and each is replaced atomically, so a crash or a running connector sees all or nothing.
// Thread rule: any thread and process, but one writer of revocations.
#pragma once

#include <algorithm>
#include <map>

#include "services/common/file_store.h"
#include "services/connector/deal.h"

namespace circula::cli::connector {

using service::check_file_name;

// Deals whose tokens are all refused, because a damaged file may have revoked them.
using DamagedDeals = std::map<std::string, Error>;
[[nodiscard]] Error damaged_revocations(const std::string& path);

struct Publication {
  std::string name;
  std::uint32_t version = 0;  // of a product
  std::string period =
      {};  // the day or month in which its milestones are due; empty for the version's own file
  std::uint32_t milestone = 0;  // of a contract
  std::uint64_t size_bytes = 0;
  crypto::Digest sha256{};
  crypto::Digest digest{};  // for the ledger: `sha256`, unless there is a salt
  std::optional<crypto::Digest> salt = {};
  bool is_withdrawn = false;
  std::uint32_t revision = 0;  // if it stands for a folder's revision, whose statement has the digests
  friend bool operator==(const Publication&, const Publication&) = default;
};
using Publications = std::vector<Publication>;
using PublicationsById = std::map<std::string, Publications>;

// Ignores withdrawn publications.
[[nodiscard]] std::optional<Publication> newest_matching(const Publications& publications,
                                                         const auto& matches) {
  const auto found = std::find_if(publications.rbegin(), publications.rend(),
                                  [&](const Publication& one) { return !one.is_withdrawn && matches(one); });
  return found == publications.rend() ? std::nullopt : std::optional(*found);
}

class Store {
 public:
  explicit Store(std::string directory) : directory_(std::move(directory)) {}

  // Copies the file, and fills in its size and digests.
  [[nodiscard]] Result<Publication> publish(const std::string& path, const std::string& id,
                                            Publication publication);
  // Withdraws every publication of this content for `id`. The file stays on disk.
  [[nodiscard]] Result<void> withdraw(const std::string& id, const crypto::Digest& sha256);
  // Including withdrawn ones.
  [[nodiscard]] Result<Publications> publications(const std::string& id) const;
  // Whether the file is published for the deal or its title, and not withdrawn.
  [[nodiscard]] Result<bool> serves(const std::string& deal, const std::string& title,
                                    const crypto::Digest& digest) const;
  [[nodiscard]] Result<std::vector<std::string>> ids() const;
  [[nodiscard]] bool knows(const std::string& id) const;
  // E_DIGEST if the file is missing or differs.
  [[nodiscard]] Result<ledger::Descriptor> open(const Publication& publication);

  // Adds the deals whose files are damaged to `damaged`.
  [[nodiscard]] Result<std::map<std::string, ledger::Seconds>> revocations(DamagedDeals& damaged) const;
  [[nodiscard]] Result<void> save_revocation(const std::string& id, ledger::Seconds before_s);
  [[nodiscard]] Result<void> log_transfer(const boost::json::object& transfer);

 private:
  [[nodiscard]] std::string list_path(const std::string& id) const;
  // Replaces the list, while it excludes other writers.
  [[nodiscard]] Result<void> update(const std::string& id,
                                    const std::function<Result<void>(Publications&)>& change);

  std::string directory_;
  service::FileStore files_{directory_ + "/files"};
};

}  // namespace circula::cli::connector
