#include "node/http/route_table.h"

#include <algorithm>
#include <boost/url/pct_string_view.hpp>

namespace circula::node {
namespace {

constexpr std::size_t kQueryParametersMax = 32;  // more than any route has

bool is_parameter(std::string_view segment) { return segment.size() > 2 && segment.front() == '{'; }

std::string parameter_name(std::string_view segment) {
  std::string name(segment.substr(1, segment.size() - 2));
  if (name.ends_with('*')) name.pop_back();
  return name;
}

std::vector<std::string> split(std::string_view path) {
  std::vector<std::string> segments;
  path.remove_prefix(1);
  for (;;) {
    const std::size_t slash = path.find('/');
    segments.emplace_back(path.substr(0, slash));
    if (slash == std::string_view::npos) return segments;
    path.remove_prefix(slash + 1);
  }
}

// Percent-decoding. Control characters are refused: no id, name or cursor has one.
std::optional<std::string> decode(std::string_view text, bool plus_is_space) {
  const auto encoded = boost::urls::make_pct_string_view({text.data(), text.size()});
  if (!encoded) return std::nullopt;
  boost::urls::encoding_opts options;
  options.space_as_plus = plus_is_space;
  std::string out = encoded->decode(options);
  const auto is_control = [](unsigned char byte) { return byte < 0x20 || byte == 0x7F; };
  if (std::ranges::any_of(out, is_control)) return std::nullopt;
  return out;
}

// The segments of a path. Its last one may have parts with %2F between them, since programs made from OpenAPI
// write a parameter as one segment; only a parameter that takes the rest can match those.
bool decode_segments(std::vector<std::string>& segments) {
  for (std::string& segment : segments) {
    auto decoded = decode(segment, false);
    if (!decoded) return false;
    segment = std::move(*decoded);
  }
  const auto has_slash = [](const std::string& text) { return text.find('/') != std::string::npos; };
  if (std::any_of(segments.begin(), segments.end() - 1, has_slash)) return false;
  const std::vector<std::string> parts = split("/" + segments.back());
  segments.pop_back();
  segments.insert(segments.end(), parts.begin(), parts.end());
  return std::ranges::none_of(segments, [](const std::string& text) { return text == "." || text == ".."; });
}

std::size_t common_prefix(std::string_view a, std::string_view b) {
  const auto [end, other] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
  return static_cast<std::size_t>(end - a.begin());
}

}  // namespace

std::string_view to_string(Visibility visibility) {
  switch (visibility) {
    case Visibility::public_:
      return "public";
    case Visibility::party:
      return "party";
    case Visibility::regulator:
      return "regulator";
    case Visibility::operator_:
      return "operator";
  }
  return "";
}

ledger::Result<RouteTable> RouteTable::make(std::vector<Route> routes) {
  RouteTable table;
  table.routes_ = std::move(routes);
  std::map<std::string, const Route*> meanings;
  for (const Route& route : table.routes_) {
    const auto bad = [&](const std::string& why) {
      return ledger::error(ledger::Code::E_CONFIG, UserMessage("{}: {}", "route " + route.pattern, why));
    };
    if (!route.pattern.starts_with('/')) return bad("does not begin with a slash");
    if (!route.handler) return bad("has no handler");
    Shape shape{split(route.pattern), false, ""};
    std::string meaning = std::string(to_string(route.method)) + " ";
    for (std::size_t n = 0; n < shape.segments.size(); ++n) {
      const std::string& segment = shape.segments[n];
      if (shape.takes_rest) return bad("goes on after the parameter that takes the rest");
      shape.takes_rest = is_parameter(segment) && segment.ends_with("*}");
      shape.literal_mask += is_parameter(segment) ? (shape.takes_rest ? 'r' : 'p') : 'l';
      meaning += "/" + (is_parameter(segment) ? std::string("{}") : segment);
    }
    if (!meanings.try_emplace(meaning, &route).second) {
      return bad("means the same as " + meanings[meaning]->pattern);
    }
    table.shapes_.push_back(std::move(shape));
  }
  return table;
}

// `written` segments were sent: what came out of the last one is all of it for the parameter with the rest.
bool RouteTable::matches(const Shape& shape, const std::vector<std::string>& path, std::size_t written) {
  const std::size_t size = shape.segments.size();
  if (shape.takes_rest ? written < size : path.size() != size || written != size) return false;
  for (std::size_t n = size; n-- > 0;) {  // backwards, because most patterns start alike
    if (is_parameter(shape.segments[n]) ? path[n].empty() : shape.segments[n] != path[n]) return false;
  }
  return true;
}

std::vector<std::size_t> RouteTable::candidates(const std::vector<std::string>& path, std::size_t written,
                                                bool with_operator) const {
  std::vector<std::size_t> found;
  for (std::size_t n = 0; n < routes_.size(); ++n) {
    if (!matches(shapes_[n], path, written)) continue;  // first, because each Route is a cache miss
    if (with_operator || routes_[n].visibility.value != Visibility::operator_) found.push_back(n);
  }
  std::stable_sort(found.begin(), found.end(), [this](std::size_t a, std::size_t b) {
    return shapes_[a].literal_mask < shapes_[b].literal_mask;
  });
  return found;
}

RouteTable::Found RouteTable::find_among(const Method* method, std::string_view path,
                                         bool with_operator) const {
  if (!path.starts_with('/')) return Malformed{"the path does not begin with a slash"};
  std::vector<std::string> segments = split(path);
  const std::size_t written = segments.size();
  const Malformed malformed{"the path has invalid encoding"};
  if (!decode_segments(segments)) return malformed;
  const std::vector<std::size_t> found = candidates(segments, written, with_operator);
  if (found.empty() && segments.size() > written) return malformed;
  if (found.empty()) {
    NoRoute none;
    std::size_t alike = 1;  // the slash alone is no likeness
    for (const Route& route : routes_) {
      if (!with_operator && route.visibility.value == Visibility::operator_) continue;
      const std::size_t common = common_prefix(path, route.pattern);
      if (common > alike) {
        alike = common;
        none.nearest = route.pattern;
      }
    }
    return none;
  }
  NoMethod other;
  for (const std::size_t n : found) {
    if (shapes_[n].literal_mask != shapes_[found.front()].literal_mask) break;
    if (method == nullptr || routes_[n].method != *method) {
      if (!other.allow.empty()) other.allow += ", ";
      other.allow += to_string(routes_[n].method);
      if (routes_[n].method == Method::get) other.allow += ", HEAD";
      continue;
    }
    Match match{&routes_[n], {}};
    const Shape& shape = shapes_[n];
    for (std::size_t s = 0; s < shape.segments.size(); ++s) {
      if (is_parameter(shape.segments[s])) match.params[parameter_name(shape.segments[s])] = segments[s];
    }
    if (shape.takes_rest) {
      std::string& rest = match.params[parameter_name(shape.segments.back())];
      for (std::size_t s = shape.segments.size(); s < segments.size(); ++s) rest += "/" + segments[s];
    }
    return match;
  }
  return other;
}

RouteTable::Found RouteTable::find(Method method, std::string_view path, bool with_operator) const {
  return find_among(&method, path, with_operator);
}

RouteTable::Found RouteTable::find_any(std::string_view path, bool with_operator) const {
  return find_among(nullptr, path, with_operator);
}

ledger::Result<std::map<std::string, std::string>> parse_query(std::string_view query) {
  std::map<std::string, std::string> values;
  while (!query.empty()) {
    const std::size_t end = std::min(query.find('&'), query.size());
    const std::string_view pair = query.substr(0, end);
    query.remove_prefix(std::min(end + 1, query.size()));
    const std::size_t equals = std::min(pair.find('='), pair.size());
    auto name = decode(pair.substr(0, equals), true);
    auto value = decode(pair.substr(std::min(equals + 1, pair.size())), true);
    if (!name || !value || name->empty()) {
      return ledger::error(ledger::Code::E_REQUEST, "the query has invalid encoding");
    }
    if (values.size() == kQueryParametersMax) {
      return ledger::error(ledger::Code::E_REQUEST, "the query has too many parameters");
    }
    if (!values.try_emplace(*name, std::move(*value)).second) {
      return ledger::error(ledger::Code::E_REQUEST, "duplicate query parameter", *name);
    }
  }
  return values;
}

}  // namespace circula::node
