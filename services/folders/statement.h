// A seller's signed statement of one revision, and the chain that a folder's statements form.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "services/common/jwt.h"
#include "services/folders/file_list.h"

namespace circula::cli::folders {

using ledger::Seconds;

inline constexpr std::uint32_t kRevisionsMax = 10'000;

struct FolderId {
  std::string id;             // of a product, asset, catalogue entry or contract
  std::uint32_t version = 0;  // of a product
  friend auto operator<=>(const FolderId&, const FolderId&) = default;
};

// What a publisher chooses besides the files.
struct Labels {
  std::uint32_t milestone = 0;
  std::string due = {};  // a day or a month
  std::optional<crypto::PublicKey> publisher = {};
  friend bool operator==(const Labels&, const Labels&) = default;
};

struct Statement {
  crypto::Digest chain_id{};
  FolderId folder;
  std::uint32_t n = 1;
  std::optional<crypto::Digest> previous = {};
  crypto::Digest sums{};
  std::uint64_t files = 0, size_bytes = 0;
  Seconds time_s = 0;
  Labels labels = {};
  std::uint64_t hidden = 0;  // the number of hidden_paths()
  crypto::PublicKey key{};   // the signer's
  crypto::Digest digest{};   // of the signed text
};

// Ignores `key` and `digest`.
[[nodiscard]] Result<std::string> sign_statement(const Statement& statement, const ledger::KeyHandle& key);
// Checks the form and the signature, but not whose key it is. E_PROOF.
[[nodiscard]] Result<Statement> parse_statement(std::string_view text);
// The files of the statement's revision. E_PROOF if `sums` is not its list.
[[nodiscard]] Result<FileList> files_of(const Statement& statement, std::string_view sums);
[[nodiscard]] bool follows(const Statement& statement, const Statement& previous);

// Consecutive statements of one folder, from any revision on.
class Chain {
 public:
  // E_PROOF unless it follows the newest.
  [[nodiscard]] Result<void> append(Statement statement);

  // These are 0 if there is none.
  [[nodiscard]] std::uint32_t first() const { return all_.empty() ? 0 : all_.front().n; }
  [[nodiscard]] std::uint32_t newest() const { return all_.empty() ? 0 : all_.back().n; }
  [[nodiscard]] std::uint32_t number_of(std::string_view digest) const;
  [[nodiscard]] std::uint32_t last_before(Seconds time_s) const;
  // Ignores withdrawn revisions.
  [[nodiscard]] std::uint32_t served_up_to(std::uint32_t n) const;
  [[nodiscard]] std::uint32_t newest_served() const { return served_up_to(newest()); }

  // Null if there is none.
  [[nodiscard]] const Statement* at(std::uint32_t n) const;
  [[nodiscard]] const std::vector<Statement>& all() const { return all_; }

  std::set<std::uint32_t> withdrawn;  // known only to the store

 private:
  std::vector<Statement> all_;
  std::map<std::string, std::uint32_t, std::less<>> numbers_;  // by digest
};

}  // namespace circula::cli::folders
