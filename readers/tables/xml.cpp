#include "readers/tables/xml.h"

#include <expat.h>

#include <algorithm>
#include <cstring>
#include <memory>

#include "crypto/utf8.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

template <class Named>
void remove_prefix(Named named) {
  if (const char* colon = std::strchr(named.name(), ':')) named.set_name(std::string(colon + 1).c_str());
}

void prepare_children(pugi::xml_node parent, std::size_t depth) {
  for (const pugi::xml_node node : parent) {
    if (node.type() != pugi::node_element) continue;
    check_limit("xml_depth", depth);
    remove_prefix(node);
    for (const pugi::xml_attribute attribute : node.attributes()) {
      if (!std::string_view(attribute.name()).starts_with("xmlns:")) remove_prefix(attribute);
    }
    prepare_children(node, depth + 1);
  }
}

// Exports copy a payer's name into XML without escaping it. This also drops the declaration, whose encoding no longer applies.
std::string repaired_xml(std::string_view text) {
  if (const auto prolog = captures("xml_declaration", text); !prolog.empty())
    text.remove_prefix(prolog[0].size());
  std::string result;
  result.reserve(text.size());
  bool is_cdata = false;
  for (; !text.empty(); text.remove_prefix(1)) {
    const char c = text.front();
    if (c == (is_cdata ? ']' : '<') && text.starts_with(is_cdata ? "]]>" : "<![CDATA[")) is_cdata = !is_cdata;
    result += static_cast<unsigned char>(c) < ' ' && c != '\t' && c != '\n' && c != '\r' ? ' ' : c;
    if (c == '&' && !is_cdata && !matches("xml_reference", text.substr(0, 12))) result += "amp;";
  }
  return result;
}

// pugixml accepts much that is malformed, such as an attribute with two values.
bool is_well_formed_xml(const std::string& text) {
  const std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> parser(XML_ParserCreate("UTF-8"),
                                                                            &XML_ParserFree);
  if (!parser) throw std::bad_alloc();
  return XML_Parse(parser.get(), text.data(), static_cast<int>(text.size()), 1) == XML_STATUS_OK;
}

}  // namespace

pugi::xml_document parse_xml(std::string_view text) {
  if (!crypto::is_utf8(text)) throw Refusal("xml");
  check_limit("xml_tags", static_cast<std::size_t>(std::ranges::count(text, '<')));
  const std::string repaired = repaired_xml(text);
  pugi::xml_document document;
  if (!is_well_formed_xml(repaired) ||
      !document.load_buffer(repaired.data(), repaired.size(),
                            pugi::parse_default | pugi::parse_ws_pcdata_single, pugi::encoding_utf8))
    throw Refusal("xml");
  prepare_children(document, 1);
  return document;
}

std::string text_of(pugi::xml_node element) {
  std::string text;
  for (const pugi::xml_node node : element) text += node.value();
  return text;
}

}  // namespace circula::cli::tables
