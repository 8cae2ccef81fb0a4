// What people type or paste in place of organisations and objects: @alias, an oid, as-… or its beginning.
//
// @name is looked up in aliases.json of the home. Who only reads may also use the names of organisations on
// the ledger: anybody can choose somebody else's, and the node that is asked may make them up, so nothing is
// signed by them.
#pragma once

#include <boost/json/fwd.hpp>
#include <map>
#include <string>
#include <vector>

#include "client/nodes/node_client.h"

namespace circula::cli {

// Names that the owner of a home gave to others, and their oids. E_FILE.
using Aliases = std::map<std::string, std::string, std::less<>>;
[[nodiscard]] Result<Aliases> read_aliases(const Home& home);

enum class NamesFrom : std::uint8_t { kHome, kLedgerToo };

class Names {
 public:
  Names(NodeClient& client, Home home, NamesFrom from = NamesFrom::kHome)
      : client_(client), home_(std::move(home)), from_(from) {}

  [[nodiscard]] NodeClient& client() const { return client_; }
  [[nodiscard]] Result<std::string> oid(const std::string& typed);
  // The name of an organisation for people: its alias, else its name on the ledger, else the oid.
  [[nodiscard]] std::string display(const std::string& oid);
  // The name of an organisation or the title of an object as it is recorded, which anybody may choose; empty
  // when there is none.
  [[nodiscard]] std::string recorded(const std::string& id);
  // For sentences: "@vendor-b", else "\"Harbour Exchange\" (9199…)" with the name as the node tells it, else the
  // oid.
  [[nodiscard]] std::string described(const std::string& oid);
  // The same of an object that has a title: "\"Traffic index\" (pd-3c9x2m)"; others as their short id.
  [[nodiscard]] std::string titled(const std::string& object);
  // The whole id of an object of which at least the first six characters after the hyphen are given.
  // E_UNAVAILABLE when the node completes it to one that begins otherwise.
  [[nodiscard]] Result<std::string> object(const std::string& typed);
  // The same, of an object of this kind of subject: E_USAGE for an id of another.
  [[nodiscard]] Result<std::string> object(const std::string& typed, std::string_view kind);
  // The path below /v1/subjects of a certificate, of registration or of a trade, by its number.
  [[nodiscard]] Result<std::string> certificate_path(const std::string& number);
  // An organisation as oid() takes it, and an alias also without its @.
  [[nodiscard]] Result<std::string> organisation(const std::string& typed);
  // A subject as the node has it, with its version, and what the ledger says of it; by its path below
  // /v1/subjects.
  [[nodiscard]] Result<boost::json::object> subject(const std::string& path);
  [[nodiscard]] Result<boost::json::object> fields(const std::string& path);
  // The same, but nothing where is_absence().
  [[nodiscard]] Result<std::optional<boost::json::object>> find(const std::string& path);
  // Ledger time, or 0 when the node does not say.
  [[nodiscard]] std::uint64_t time_ms();
  // The exchange that a user named; without a name the one that admitted the organisation, or the only one that there
  // is. E_USAGE when the organisation came with genesis, and has accounts at several.
  [[nodiscard]] Result<std::string> exchange_of(const std::string& text, const std::string& oid);
  // Every text of the document that begins with @ becomes an oid.
  [[nodiscard]] Result<void> resolve_aliases(boost::json::value& document);

 private:
  [[nodiscard]] Result<void> load_aliases();
  [[nodiscard]] Result<void> load_organisations();

  NodeClient& client_;
  Home home_;
  NamesFrom from_;
  bool aliases_loaded_ = false;
  bool organisations_loaded_ = false;
  Aliases aliases_;
  // Names on the ledger to oids: anybody may choose somebody else's.
  std::map<std::string, std::vector<std::string>, std::less<>> organisations_;
  std::vector<std::string> exchanges_;                        // oids of those that have not left
  std::map<std::string, std::string, std::less<>> recorded_;  // names and titles by id
};

// The id as people type it: "pd-3c9x2m" of "pd-3c9x2m…". Anything else as it is.
[[nodiscard]] std::string short_id(const std::string& object);
// The kind of subjects that an object's prefix names: "asset" of "as-".
[[nodiscard]] Result<std::string> subject_kind(std::string_view object);

// An organisation as a sentence calls it: "@bank-02 (9199…)" when the home has a name for it, else its code.
using NameOf = std::function<std::string(const std::string& oid)>;
[[nodiscard]] NameOf names_of(const Home& home);

}  // namespace circula::cli
