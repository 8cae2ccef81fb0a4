#include "cli/deploy/description.h"

#include <boost/algorithm/string/case_conv.hpp>
#include <sstream>

#include "cli/deploy/description_reader.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "readers/tables/file_text.h"

namespace circula::cli::deploy {
namespace {

constexpr std::size_t kDescriptionBytesMax = 1 << 20;

// A missing key belongs to the line of its table.
std::uint32_t line_of(const toml::table& source, std::string key) {
  while (!key.empty() && !source.at_path(key)) {
    const std::size_t end = key.find_last_of(".[");
    key.resize(end == std::string::npos ? 0 : end);
  }
  return key.empty() ? 1 : source.at_path(key).node()->source().begin.line;
}

}  // namespace

std::vector<std::string> Host::services() const {
  std::vector<std::string> all;
  for (const std::string_view service : {kNode, kPortal, kConnector}) {
    if (names.contains(service)) all.emplace_back(service);
  }
  if (has_feed) all.emplace_back(kFeed);
  return all;
}

std::string Person::code() const {
  if (!file) return {};
  const std::string hex = boost::to_upper_copy(crypto::to_hex(file->key.view()));
  return fmt::format("{} {} {} {}", hex.substr(0, 4), hex.substr(4, 4), hex.substr(8, 4), hex.substr(12, 4));
}

const Host* Description::host_of(std::string_view service) const {
  const auto found = std::ranges::find_if(
      hosts, [&](const Host& host) { return std::ranges::count(host.services(), service) != 0; });
  return found == hosts.end() ? nullptr : &*found;
}

std::string Description::origin_of(std::string_view service) const {
  const Host* host = host_of(service);
  return host == nullptr ? "" : host->names.find(service)->second.origin;
}

std::vector<std::string> Description::node_urls() const {
  std::vector<std::string> urls;
  for (const Host& host : hosts) {
    if (const auto node = host.names.find(kNode); node != host.names.end())
      urls.push_back(node->second.origin);
  }
  for (const Institution& institution : institutions) {
    if (!institution.url.empty()) urls.push_back(institution.url);
  }
  return urls;
}

Error Description::refusal(const std::vector<Error>& faults) const {
  std::multimap<std::uint32_t, const Error*> by_line;
  for (const Error& fault : faults) by_line.emplace(line_of(source, fault.field), &fault);
  UserMessage text("{} has mistakes, so nothing was written", path);
  for (const auto& [line, fault] : by_line)
    text = UserMessage("{}\nline {}: {}: {}", text, line, fault->field, fault->detail);
  return error(Code::E_CONFIG,
               UserMessage("{}\ncorrect these lines; then run `circula deploy write {}` again", text, path));
}

Result<Description> read_description(const std::string& path) {
  CIRCULA_TRY(const auto bytes, read_text(path, kDescriptionBytesMax));
  const auto decoded = tables::decoded_text(bytes);
  if (!decoded)
    return error(Code::E_CONFIG, UserMessage("the encoding of {} is unclear; save it as UTF-8", path));
  Description description;
  description.path = path;
  auto parsed = node::parse_settings(decoded->text);
  if (!parsed)
    return error(
        Code::E_CONFIG,
        parsed.error().detail.followed_by(
            "write each key once, as key = \"text\", with ASCII quotation marks, commas and spaces"));
  description.source = std::move(*parsed);
  std::vector<Error> faults;
  DescriptionReader(description, faults).read();
  if (!faults.empty()) return description.refusal(faults);
  return description;
}

std::string toml_text(const toml::table& table) {
  std::ostringstream text;
  text << toml::toml_formatter(table, toml::format_flags::allow_unicode_strings) << "\n";
  return text.str();
}

}  // namespace circula::cli::deploy
