#include "node/pages/pages.h"

#include <algorithm>
#include <array>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "node/http/header_fields.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

constexpr std::string_view kIndex = "index.html";
constexpr std::string_view kHashedFiles = "assets/";
constexpr std::string_view kApi = "/v1/";

constexpr std::array<std::pair<std::string_view, std::string_view>, 10> kTypes{{
    {".html", "text/html; charset=utf-8"},
    {".js", "text/javascript; charset=utf-8"},
    {".css", "text/css; charset=utf-8"},
    {".svg", "image/svg+xml"},
    {".png", "image/png"},
    {".ico", "image/x-icon"},
    {".json", "application/json"},
    {".webmanifest", "application/manifest+json"},
    {".txt", "text/plain; charset=utf-8"},
    {".md", "text/plain; charset=utf-8"},
}};

std::string_view type_of(std::string_view path) {
  const auto* type =
      std::ranges::find_if(kTypes, [path](const auto& row) { return path.ends_with(row.first); });
  return type == kTypes.end() ? "application/octet-stream" : type->second;
}

// Who names no type, or any, is shown the first page; for the others a client must know what it gets.
bool wants_page(const Request& request) {
  const std::string_view accepted = request.header("accept");
  if (lists_as_acceptable(accepted, "text/html")) return true;
  return request.path == "/" && (accepted.empty() || accepted == "*/*");
}

struct Encoding {
  std::string_view name, suffix;
};
constexpr Encoding kEncodings[] = {{"br", ".br"}, {"gzip", ".gz"}};  // the smallest first

std::optional<Response> answer_file(const PageFiles& files, const std::string& path, const Request& request) {
  Response response{200, std::string(type_of(path)), {}, {{"Vary", "Accept-Encoding"}}, nullptr};
  std::optional<std::string> body;
  for (const Encoding& encoding : kEncodings) {
    if (body || !lists_as_acceptable(request.header("accept-encoding"), encoding.name)) continue;
    body = files(path + std::string(encoding.suffix));
    if (body) response.headers.emplace_back("Content-Encoding", encoding.name);
  }
  if (!body) body = files(path);
  if (!body) return std::nullopt;
  response.body = std::move(*body);
  if (path.starts_with(kHashedFiles)) {
    response.headers.emplace_back("Cache-Control", "public, max-age=31536000, immutable");
    return response;
  }
  const std::string tag = "\"" + crypto::to_hex(crypto::sha256(response.body)) + "\"";
  response.headers.emplace_back("Cache-Control", "no-cache");
  response.headers.emplace_back("ETag", tag);
  if (matches_entity_tag(request.header("if-none-match"), tag)) {
    response.status = 304;
    response.body.clear();
  }
  return response;
}

}  // namespace

PageFiles pages_in(std::filesystem::path directory) {
  return [directory = std::move(directory)](const std::string& path) -> std::optional<std::string> {
    const std::filesystem::path file = directory / path;
    std::error_code failed;
    if (path.starts_with('/') || path.find("..") != std::string::npos || !is_regular_file(file, failed))
      return std::nullopt;
    return read_whole(file);
  };
}

std::optional<Response> answer_page(const PageFiles& files, const Request& request) {
  if (request.path.starts_with(kApi)) return std::nullopt;
  if (request.path.find('.') != std::string::npos) return answer_file(files, request.path.substr(1), request);
  if (!wants_page(request)) return std::nullopt;
  auto page = answer_file(files, std::string(kIndex), request);
  if (page) page->headers.emplace_back("Vary", "Accept");
  return page;
}

}  // namespace circula::node
