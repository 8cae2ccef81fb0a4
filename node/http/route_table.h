// The one table of HTTP routes: what a path is called, who may read it, who answers. The server, the OpenAPI
// document and the documentation read it.
//
// A pattern is literal segments and parameters: `/v1/records/{id}`; a last segment `{rest*}` takes the rest
// of the path with its slashes, also when they are written as %2F. Where several patterns match, the one that
// is literal earlier wins.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "node/http/http_message.h"

namespace circula::node {

// Who may read (docs/reference/api.md, "Access control"). The server lets a request to a `party` or `regulator` route
// pass only with a session; whether its key is a party is the handler's question (E_NOT_PARTY). `operator_`
// routes exist only on the operator's listener.
enum class Visibility : std::uint8_t { public_, party, regulator, operator_ };
[[nodiscard]] std::string_view to_string(Visibility visibility);

// A visibility that somebody wrote down: it has no default, so a row without one does not compile.
struct VisibleTo {
  constexpr VisibleTo(Visibility visibility) : value(visibility) {}  // NOLINT: a row reads as a table
  Visibility value;
};

// What a route is to programs: /v1/openapi.json is made of this (node/openapi/). A summary alone is enough for
// what is no part of the API.
struct Operation {
  Operation(const char* its_summary) : summary(its_summary) {}  // NOLINT: a row reads as a table
  Operation(std::string its_id, std::string its_summary, std::string its_answer,
            std::vector<std::uint16_t> its_statuses = {200})
      : id(std::move(its_id)),
        summary(std::move(its_summary)),
        answer(std::move(its_answer)),
        statuses(std::move(its_statuses)) {}

  std::string id;  // by which programs call it: "getClock"
  std::string summary;
  std::string answer;                   // the schema of the answer, or its media type when it is no JSON
  std::vector<std::uint16_t> statuses;  // of success
};

struct QueryParameter {
  std::string name;
  std::string summary;
  std::string schema = {};  // of its value; without one it is any text
  bool is_required = false;
};

struct RequestBody {
  std::string schema;  // of the JSON
  std::string summary = {};
  bool may_be_bytes = false;  // application/octet-stream, too
};

struct Route {
  Method method;
  std::string pattern;
  VisibleTo visibility;
  Operation operation;
  Handler handler;
  std::vector<QueryParameter> query = {};  // others are refused
  std::optional<RequestBody> request_body = {};
  std::vector<ledger::Code> errors = {};  // besides those that every route has
  // Whether a request waits for what is to come, for as long as the client likes: its connection then takes
  // the place of a stream, and none of those who ask.
  std::function<bool(const Request&)> is_stream = {};
  // Asked by machines that watch the node and know only its address: answered whatever host or page the
  // request names, and when all connections are taken. So it must tell no more than how the node is.
  bool is_probe = false;
};

class RouteTable {
 public:
  struct Match {
    const Route* route;
    std::map<std::string, std::string> params;
  };
  struct NoRoute {
    std::string nearest;  // pattern that begins most alike
  };
  struct NoMethod {
    std::string allow;  // for the header of that name
  };
  struct Malformed {
    std::string what;
  };
  using Found = std::variant<Match, NoRoute, NoMethod, Malformed>;

  // E_CONFIG when a pattern is malformed or two rows mean the same.
  [[nodiscard]] static ledger::Result<RouteTable> make(std::vector<Route> routes);

  // `path` as it stands in the request. Rows for which `visible` is false are as if they did not exist.
  [[nodiscard]] Found find(Method method, std::string_view path, bool with_operator) const;
  // When no method of ours was meant at all.
  [[nodiscard]] Found find_any(std::string_view path, bool with_operator) const;

  [[nodiscard]] const std::vector<Route>& routes() const { return routes_; }

 private:
  struct Shape {
    std::vector<std::string> segments;
    bool takes_rest = false;
    std::string literal_mask;  // 'l' sorts before 'p': literal earlier wins
  };
  [[nodiscard]] static bool matches(const Shape& shape, const std::vector<std::string>& path,
                                    std::size_t written);
  [[nodiscard]] std::vector<std::size_t> candidates(const std::vector<std::string>& path, std::size_t written,
                                                    bool with_operator) const;
  [[nodiscard]] Found find_among(const Method* method, std::string_view path, bool with_operator) const;

  std::vector<Route> routes_;
  std::vector<Shape> shapes_;  // of each route
};

// The query of a request target, decoded. E_REQUEST when it is malformed or names something twice.
[[nodiscard]] ledger::Result<std::map<std::string, std::string>> parse_query(std::string_view query);

}  // namespace circula::node
