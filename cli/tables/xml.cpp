#include "cli/tables/xml.h"

#include <algorithm>
#include <cstring>

#include "cli/tables/refusal.h"
#include "crypto/utf8.h"

namespace circula::cli::tables {
namespace {

template <class Named>
void remove_prefix(Named named) {
  if (const char* colon = std::strchr(named.name(), ':')) named.set_name(std::string(colon + 1).c_str());
}

void prepare_children(pugi::xml_node parent, std::size_t depth) {
  for (const pugi::xml_node node : parent) {
    // Character references can produce invalid code points.
    if (crypto::first_invalid_utf8(node.value())) throw Refusal("xml");
    if (node.type() != pugi::node_element) continue;
    check_limit("xml_depth", depth);
    remove_prefix(node);
    for (const pugi::xml_attribute attribute : node.attributes()) {
      if (crypto::first_invalid_utf8(attribute.value())) throw Refusal("xml");
      if (!std::string_view(attribute.name()).starts_with("xmlns:")) remove_prefix(attribute);
    }
    prepare_children(node, depth + 1);
  }
}

}  // namespace

pugi::xml_document parse_xml(std::string_view text) {
  check_limit("xml_tags", static_cast<std::size_t>(std::ranges::count(text, '<')));
  pugi::xml_document document;
  const bool parsed = document.load_buffer(
      text.data(), text.size(), pugi::parse_default | pugi::parse_ws_pcdata_single, pugi::encoding_utf8);
  if (!parsed || document.document_element().next_sibling()) throw Refusal("xml");
  prepare_children(document, 1);
  return document;
}

}  // namespace circula::cli::tables
