// One request to the portal: its caller as the ledger describes it, and strict readers for its body.
//
// Thread rule: one thread. Everything here can block, and nothing here may be called inside a transaction.
#pragma once

#include <set>

#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "node/http/route_table.h"
#include "services/portal/site.h"

namespace circula::cli::portal {

struct Caller {
  std::string key;  // in hex; empty without a token
  std::string oid;  // empty unless the key is active
  std::string usage;
  std::string registered_for;  // its organisation, even if it is not active
  bool can_write = false, is_suspended = false;
};

// The node's answer about one object.
struct Readers {
  std::string access;  // the caller's: "party", "supervisor" or "public"
  std::set<std::string> parties, agents;
  boost::json::array documents = {};
};

enum class Need : std::uint8_t {
  kNothing,
  kKey,     // a valid token
  kMember,  // of an active key
  kWriter,  // that can write
};

inline constexpr std::size_t kBodyValuesMax = 200;  // an application with 8 keys has under 100

struct Call {
  Site& site;
  const node::Request& request;
  Caller caller = {};

  // Fills in the caller.
  [[nodiscard]] Result<void> admit(Need need);
  [[nodiscard]] Result<void> require(Need need) const;
  // E_NOT_PARTY unless the caller can read the subject.
  [[nodiscard]] Result<Readers> readers(const std::string& subject, const std::string& with,
                                        bool with_documents) const;
  template <class State>
  [[nodiscard]] Result<State> read(const std::string& subject) const {
    CIRCULA_TRY(const auto answer, site.nodes.get_or_recent("/v1/subjects/" + subject));
    return decode_subject<State>(answer);
  }
  [[nodiscard]] Result<boost::json::object> body(std::initializer_list<std::string_view> members,
                                                 std::size_t bytes_max = 65'536,
                                                 std::size_t values_max = kBodyValuesMax) const;
};

// The entry for the one key that /v1/readers was asked about.
[[nodiscard]] api::ReadersKeysItem only_key(api::Readers readers);
// The organisation whose token this is, if its key has been active lately; otherwise empty. Never blocks.
[[nodiscard]] std::string recent_member(const Site& site, std::string_view authorization);

using Answer = Result<node::Response>;

struct PortalRoute {
  node::Method method;
  const char* pattern;
  Need need;
  Answer (*answer)(const Call&);
  std::vector<node::QueryParameter> query = {};
};

[[nodiscard]] node::Response json_response(const boost::json::object& body, std::uint16_t status = 200);
[[nodiscard]] node::Response no_content();
// An attachment that occupies little memory however slowly it is fetched. `read` takes an offset and a size.
using ReadPiece = std::function<void(std::uint64_t, std::size_t, const node::Deliver&)>;
[[nodiscard]] node::Response download_response(std::string_view name, std::uint64_t size_bytes,
                                               ReadPiece read);
[[nodiscard]] std::int64_t now_ms();
// Adds `name` and `name`_ms.
void put_time(boost::json::object& view, const std::string& name, std::int64_t time_ms);

// These return E_REQUEST, and name the field. A null is the same as an absent member.
[[nodiscard]] Result<boost::json::object> object_with(const boost::json::value* value,
                                                      std::initializer_list<std::string_view> members,
                                                      const std::string& field);
[[nodiscard]] const boost::json::value* member_of(const boost::json::object& object, std::string_view name);
enum class Text : std::uint8_t { kRequired, kOptional, kLines /* also optional */ };
[[nodiscard]] Result<std::string> text_of(const boost::json::object& object, std::string_view name,
                                          std::size_t bytes_max, Text kind = Text::kRequired);
[[nodiscard]] Result<std::string> choice_of(const boost::json::object& object, std::string_view name,
                                            const std::vector<std::string>& choices);
[[nodiscard]] Result<std::optional<std::int64_t>> integer_of(const boost::json::object& object,
                                                             std::string_view name, std::int64_t min,
                                                             std::int64_t max);
[[nodiscard]] Result<void> check_hex(std::string_view text, std::size_t bytes, std::string_view field);

}  // namespace circula::cli::portal
