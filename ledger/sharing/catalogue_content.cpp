#include "ledger/sharing/catalogue_content.h"

#include <fmt/core.h>
#include <algorithm>
#include <set>

#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/values/text.h"
#include "ledger/values/web_link.h"

namespace circula::ledger {
namespace {

Result<void> check_catalogue_list(std::uint32_t rules,
                                  const google::protobuf::RepeatedPtrField<std::string>& names,
                                  std::size_t bytes_max, const std::string& field) {
  if (names.size() > kCatalogueListMax)
    return error(Code::E_LIMIT,
                 UserMessage("list at most {} values, not {}", kCatalogueListMax, names.size()), field);
  std::set<std::string_view> seen;
  for (const std::string& name : names) {
    const std::string path = fmt::format("{}[{}]", field, seen.size());
    CIRCULA_TRY(check_name(rules, name, bytes_max, path));
    if (!seen.insert(name).second)
      return error(Code::E_FORMAT, UserMessage("duplicate value \"{}\"", name), path);
  }
  return {};
}

Result<void> check_catalogue_grade(const proto::CatalogueContent& content) {
  if (content.grade() > kGradeCore ||
      (content.grade() == 0 && content.attribute() != proto::SHARING_ATTRIBUTE_UNSPECIFIED))
    return error(Code::E_FORMAT, "specify a grade from 1 to 6", "grade");
  if (content.grade() == kGradeCore && is_shareable(content))
    return error(Code::E_CORE_DATA, "core data (grade 6) cannot be shared; use the attribute not_shared",
                 "grade");
  return {};
}

Result<void> check_catalogue_personal(const proto::CatalogueContent& content) {
  if (content.attribute() == proto::SHARING_ATTRIBUTE_UNSPECIFIED ||
      content.personal_information() != proto::PERSONAL_INFORMATION_UNSPECIFIED)
    return {};
  return error(Code::E_FORMAT, "an entry with a sharing attribute must classify its personal information",
               "personal_information");
}

Result<void> check_catalogue_grounds(std::uint32_t rules, const std::string& text, bool is_required,
                                     const char* rule, const char* field) {
  if (is_required ? text.find_first_not_of(' ') == std::string::npos : !text.empty())
    return error(Code::E_FORMAT, rule, field);
  return check_text(rules, text, kCatalogueGroundsBytesMax, field);
}

// Many government sites are served without TLS.
Result<void> check_landing_page(std::uint32_t rules, std::string link) {
  if (link.starts_with("http://")) link.insert(link.find(':'), 1, 's');
  return check_web_link(rules, link, "landing_page");
}

Result<void> check_catalogue_size(std::size_t bytes) {
  if (bytes <= kCatalogueContentBytesMax) return {};
  return error(Code::E_LIMIT,
               UserMessage("the entry has {} bytes, but the limit is {}; shorten its summary or data items",
                           bytes, kCatalogueContentBytesMax));
}

}  // namespace

ObjectId catalogue_entry_id(std::string_view provider, std::string_view code) {
  const std::string name = fmt::format("circula/v1/catalogue/{}/{}", provider, code);
  const Digest digest = crypto::sha256(crypto::as_bytes(name));
  return ObjectId::from(digest.view().first(ObjectId::kSize));
}

Result<void> check_sharing_modes(const google::protobuf::RepeatedField<int>& modes,
                                 const std::string& field) {
  if (!modes.empty() && modes[0] != proto::DELIVERY_MODE_UNSPECIFIED &&
      std::adjacent_find(modes.begin(), modes.end(), std::greater_equal()) == modes.end())
    return {};
  return error(Code::E_FORMAT, "list at least one value, in ascending order and without duplicates", field);
}

std::vector<Error> catalogue_content_faults(const proto::CatalogueContent& content, std::uint32_t rules) {
  std::vector<Error> faults;
  const auto collect = [&faults](const Result<void>& checked) {
    if (!checked) faults.push_back(checked.error());
  };
  collect(check_name(content.code(), kCatalogueCodeBytesMax, "code"));
  collect(check_name(rules, content.name(), kCatalogueNameBytesMax, "name"));
  collect(check_text(rules, content.summary(), kCatalogueSummaryBytesMax, "summary"));
  collect(check_catalogue_list(rules, content.data_items(), kCatalogueItemBytesMax, "data_items"));
  collect(check_catalogue_list(rules, content.keywords(), kCatalogueKeywordBytesMax, "keywords"));
  collect(check_text(rules, content.format(), kCatalogueLabelBytesMax, "format"));
  if (is_shareable(content) || !content.modes().empty())
    collect(check_sharing_modes(content.modes(), "modes"));
  collect(check_catalogue_grade(content));
  collect(check_catalogue_personal(content));
  collect(check_catalogue_grounds(
      rules, content.conditions(), content.attribute() == proto::SHARING_ATTRIBUTE_CONDITIONAL,
      "conditions are required with the attribute conditional, and not allowed otherwise", "conditions"));
  collect(check_catalogue_grounds(
      rules, content.legal_basis(), content.attribute() == proto::SHARING_ATTRIBUTE_NOT_SHARED,
      "a legal basis is required with the attribute not_shared, and not allowed otherwise", "legal_basis"));
  collect(check_landing_page(rules, content.landing_page()));
  collect(check_text(rules, content.coverage(), kCatalogueLabelBytesMax, "coverage"));
  collect(check_catalogue_size(content.ByteSizeLong()));
  return faults;
}

}  // namespace circula::ledger
