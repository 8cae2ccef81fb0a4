#include "node/imports/api_address.h"

#include <boost/algorithm/string/case_conv.hpp>

#include "crypto/utf8.h"
#include "node/runtime/text_form.h"

namespace circula::node::imports {

std::optional<std::string> normal_api_address(std::string_view text) {
  constexpr std::string_view kSeparator = "://";
  if (!crypto::is_utf8(text)) return std::nullopt;
  const std::string address = without_blanks(text.substr(0, text.find('#')));
  const std::size_t scheme_end = address.find(kSeparator);
  if (scheme_end == 0 || scheme_end == std::string::npos) return std::nullopt;
  const std::size_t host = scheme_end + kSeparator.size();
  const std::size_t path = std::min(address.find_first_of("/?", host), address.size());
  const std::size_t query = std::min(address.find('?', path), address.size());

  std::string normal = boost::to_lower_copy(address.substr(0, path), std::locale::classic());
  if (path == host || normal.find('@') != std::string::npos ||
      normal.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789+.-") != scheme_end)
    return std::nullopt;
  if ((normal.starts_with("http:") && normal.ends_with(":80")) ||
      (normal.starts_with("https:") && normal.ends_with(":443")))
    normal.erase(normal.rfind(':'));
  normal += address.substr(path, query - path);
  normal.erase(normal.find_last_not_of('/') + 1);
  return normal + address.substr(query);
}

}  // namespace circula::node::imports
