#include "client/text/typed_text.h"

#include <utf8proc.h>

#include <algorithm>
#include <boost/url/decode_view.hpp>
#include <boost/url/parse.hpp>

#include "crypto/encoding.h"
#include "crypto/utf8.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "node/http/http_message.h"

namespace circula::cli {
namespace {

// "as-7k2m4q" of "AS-7K2M4Q", with the digits that were read as letters; empty when it is no object's id.
std::string object_id_in(std::string_view form) {
  const auto hyphen = form.find('-');
  if (hyphen == std::string_view::npos) return {};
  const std::string prefix = node::lower_case(form.substr(0, hyphen));
  std::string id = node::lower_case(form.substr(hyphen + 1));
  std::ranges::replace(id, 'o', '0');
  std::ranges::replace(id, 'i', '1');
  std::ranges::replace(id, 'l', '1');
  if (!ledger::kind_of_prefix(prefix) || id.empty() || !crypto::is_base32_prefix(id)) return {};
  return prefix + "-" + id;
}

// The id that the text is, in its own case; empty when it is none.
std::string id_in(std::string_view text) {
  std::string form = one_form(text);
  if (std::string object = object_id_in(form); !object.empty()) return object;
  if (ledger::parse_certificate_number(form) || ledger::check_oid(form)) return form;
  constexpr std::string_view kTypedLei = "LEI:";
  const std::string lei = form.starts_with(kTypedLei) ? form.substr(kTypedLei.size()) : form;
  if (ledger::is_lei(lei)) return std::string(ledger::kLeiPrefix) + lei;
  constexpr std::size_t kHexMin = 6;
  const bool is_hex = form.size() >= kHexMin && std::ranges::all_of(form, [](char c) {
                        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'F');
                      });
  return is_hex ? node::lower_case(form) : std::string{};
}

// Without what stands around a text that was copied out of a sentence or a table.
std::string_view bare(std::string_view text) {
  constexpr std::string_view kAround[] = {" ",      "\t",     "\r",     "\n",     "\"",     "'",
                                          "`",      "<",      ">",      "(",      ")",      ",",
                                          ";",      "\u00a0", "\u200b", "\ufeff", "\u3000", "\u201c",
                                          "\u201d", "\u2018", "\u2019", "\u300c", "\u300d"};
  for (bool found = true; found;) {
    found = false;
    for (const std::string_view mark : kAround) {
      if (text.starts_with(mark)) {
        text.remove_prefix(mark.size());
        found = true;
      }
      if (text.ends_with(mark)) {
        text.remove_suffix(mark.size());
        found = true;
      }
    }
  }
  return text;
}

// What the path of a web address names: the last part that is an id, or what follows "subjects".
std::string named_by_address(std::string_view address) {
  const auto url = boost::urls::parse_uri(address);
  if (!url) return {};
  const std::string path = url->path();
  constexpr std::string_view kSubjects = "/v1/subjects/";
  if (path.starts_with(kSubjects)) {
    std::string subject = path.substr(kSubjects.size());
    const auto slash = subject.find('/');
    if (slash == std::string::npos || subject.find('/', slash + 1) != std::string::npos) return subject;
  }
  std::string_view rest = path;
  while (!rest.empty()) {
    const auto slash = rest.rfind('/');
    std::string id = id_in(rest.substr(slash + 1));
    if (!id.empty()) return id;
    if (slash == std::string_view::npos) break;
    rest = rest.substr(0, slash);
  }
  return {};
}

}  // namespace

std::string typed_name(std::string_view text) {
  if (crypto::first_invalid_utf8(text)) return std::string(text);
  std::string name;
  bool is_apart = false;
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = crypto::decode_code_point(text, offset);
    const auto value = static_cast<utf8proc_int32_t>(point->value);
    if (utf8proc_category(value) == UTF8PROC_CATEGORY_ZS || (value >= '\t' && value <= '\r')) {
      is_apart = true;
    } else {
      if (is_apart && !name.empty()) name += ' ';
      is_apart = false;
      name += text.substr(offset, point->length);
    }
    offset += point->length;
  }
  return name;
}

std::string pasted_id(std::string_view text) {
  if (crypto::first_invalid_utf8(text)) return std::string(text);
  const std::string_view seen = bare(text);
  if (seen.starts_with('@')) return std::string(seen);
  if (seen.find("://") != std::string_view::npos) {
    const std::string named = named_by_address(seen);
    return named.empty() ? std::string(seen) : named;
  }
  const std::string id = id_in(seen);
  return id.empty() ? std::string(seen) : id;
}

}  // namespace circula::cli
