// What organisations, objects and keys are called, for somebody who reads a file without a node: as the
// reader's own home and genesis have it, or as a verified proof shows it. Nobody's word is taken.
#pragma once

#include <boost/json/fwd.hpp>
#include <functional>
#include <map>
#include <string>

#include "cli/display/subject_words.h"
#include "client/nodes/names.h"
#include "ledger/format/genesis.h"
#include "ledger/format/subject_key.h"
#include "ledger/values/object_id.h"

namespace circula::cli {

class KnownNames {
 public:
  void add_aliases(const Aliases& aliases);
  void add_genesis(const ledger::Genesis& genesis);
  // The state of an organisation, an asset, a product or a key; anything else has no name. Without fields it
  // is known at least whether an id is an asset's or a product's.
  void add_proven(const ledger::SubjectKey& subject, const std::string& fields);

  // "@vendor-b", else "\"Harbour Exchange\" (9199…)" or "\"Traffic index\" (pd-…)", else the id.
  [[nodiscard]] std::string described(const std::string& id) const;
  // As it is recorded, for files: without quotes, empty where it is not known.
  [[nodiscard]] std::string recorded(const std::string& id) const;
  // "as-…" of an id that a record names as "pd-…", where it is an asset's; any other as it is.
  [[nodiscard]] std::string whole_id(const std::string& id) const;
  // The organisation whose key it is; empty: not known.
  [[nodiscard]] std::string owner_of(const ledger::PublicKey& key) const;
  [[nodiscard]] NameOf name_of() const {
    return [this](const std::string& id) { return described(id); };
  }

 private:
  struct Titled {
    std::string id;
    std::string title;
  };
  [[nodiscard]] const Titled* find_object(const std::string& id) const;
  void add_object(ledger::ObjectKind kind, const ledger::SubjectKey& subject, const std::string& title);

  std::map<std::string, std::string> aliases_;  // by code
  std::map<std::string, std::string> names_;    // of organisations, by code
  // Assets and products by their ids without the prefix: a record names both by the same bytes.
  std::map<std::string, Titled> objects_;
  std::map<ledger::PublicKey, std::string> keys_;
};

// {"id", "name"} of an organisation or an object; without a name where no proof shows one.
[[nodiscard]] boost::json::object named(const std::string& id, const KnownNames& names);

}  // namespace circula::cli
