#include "services/portal/web_pages.h"

#include <boost/algorithm/string/replace.hpp>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/text/web_files.h"
#include "crypto/try.h"

namespace circula::cli::portal {
namespace {

std::string site_element(const std::vector<std::string>& nodes, const std::string& policy,
                         const std::string& origin) {
  std::string content =
      boost::json::serialize(boost::json::object{{"url", nodes.front()},
                                                 {"nodes", boost::json::value_from(nodes)},
                                                 {"policy", policy},
                                                 {"portals", boost::json::array(1, origin.c_str())}});
  for (const auto& [mark, entity] : {std::pair{"&", "&amp;"}, {"\"", "&quot;"}, {"<", "&lt;"}, {">", "&gt;"}})
    boost::replace_all(content, mark, entity);
  return R"(<meta name="circula-site" content=")" + content + "\">";
}

}  // namespace

Result<void> add_web_pages(node::HttpOptions& options, const Config& config, const std::string& policy_path) {
  CIRCULA_TRY(const auto first_policy, read_text(policy_path));
  // Sellers' connectors can be anywhere.
  options.page_connections = {"https:"};
  if (config.origin.empty())
    options.page_connections = {"https:", "http://127.0.0.1:*", "http://localhost:*"};
  options.page = [&config, policy_path, first_policy, files = pages()](const node::Request& request) {
    const auto marked_files = [&](const std::string& path) -> std::optional<std::string> {
      if (path.starts_with("index.html.")) return std::nullopt;  // compressed without the element
      auto file = files(path);
      if (!file || path != "index.html") return file;
      const auto policy = read_text(policy_path);
      boost::replace_first(
          *file, "</head>",
          site_element(config.public_nodes, policy ? *policy : first_policy, request.origin) + "</head>");
      return file;
    };
    auto page = node::answer_page(marked_files, request);
    if (page && !config.origin.empty())
      page->headers.emplace_back("Strict-Transport-Security", "max-age=31536000");
    return page;
  };
  return {};
}

}  // namespace circula::cli::portal
