// A store's file closures.log: one JSON line for each revocation, withdrawal and pruning, so that a restore can repeat
// those that its backup lacks (docs/reference/folders.md, "Restores").
//
// Invariant: a line follows its change, and is durable before the change is confirmed. A backup reads the list first, so
// it has the change of every line that it has.
// Thread rule: any thread and process.
#pragma once

#include <boost/json/object.hpp>

#include "client/result.h"
#include "services/folders/statement.h"

namespace circula::cli::connector {

class Closures {
 public:
  explicit Closures(std::string store) : store_(std::move(store)) {}

  // Creates the list, so that a backup shows that it was being kept.
  [[nodiscard]] Result<void> begin() const { return append(""); }
  [[nodiscard]] Result<void> add_revocation(const std::string& deal, ledger::Seconds before_s) const;
  [[nodiscard]] Result<void> add_key(const std::string& deal, const boost::json::object& key) const;
  [[nodiscard]] Result<void> add_withdrawal(const std::string& id, const crypto::Digest& sha256) const;
  [[nodiscard]] Result<void> add_pruning(const std::string& seller, const folders::FolderId& id,
                                         std::uint32_t before) const;

  struct Repeated {
    std::uint64_t closures = 0;
    bool is_complete = false;  // nothing can have reopened
  };
  // For a store that has just been restored. `newer` is the lost store's list.
  [[nodiscard]] Result<Repeated> repeat(std::string_view newer) const;
  // `path` is a list, or a store that has one. E_FILE.
  [[nodiscard]] static Result<std::string> read(const std::string& path);

 private:
  [[nodiscard]] Result<void> append(std::string_view text) const;
  [[nodiscard]] Result<void> add(const boost::json::object& closure) const;
  [[nodiscard]] Result<void> apply(const boost::json::object& closure) const;

  const std::string store_;
};

}  // namespace circula::cli::connector
