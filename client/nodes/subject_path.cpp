#include "client/nodes/subject_path.h"

#include <algorithm>
#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/subject.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

Result<std::string> right_letter(const std::string& text) {
  if (text == "H" || text == "h" || text == "holding") return std::string("H");
  if (text == "U" || text == "u" || text == "use") return std::string("U");
  if (text == "O" || text == "o" || text == "operation") return std::string("O");
  return error(Code::E_USAGE,
               UserMessage("--right must be H (holding), U (use) or O (operation), not \"{}\"", text));
}

// "bank/@exchange-a/CNY" with the code in place of the name; accounts have both, <oid>@<exchange>.
Result<std::string> with_oids(Names& names, const std::string& path) {
  std::string whole;
  for (std::size_t begin = 0; begin <= path.size();) {
    const std::size_t end = std::min(path.find('/', begin), path.size());
    const std::string part = path.substr(begin, end - begin);
    const std::size_t second = part.starts_with('@') ? part.find('@', 1) : std::string::npos;
    CIRCULA_TRY(auto oid,
                part.starts_with('@') ? names.oid(part.substr(0, second)) : Result<std::string>(part));
    whole += oid;
    if (second != std::string::npos) {
      CIRCULA_TRY(auto exchange,
                  names.organisation(part.substr(part[second + 1] == '@' ? second + 1 : second)));
      whole += "@" + exchange;
    }
    if (end < path.size()) whole += '/';
    begin = end + 1;
  }
  return whole;
}

}  // namespace

std::string percent_encoded(std::string_view text) {
  return boost::urls::encode({text.data(), text.size()}, boost::urls::unreserved_chars);
}

bool is_record_id(std::string_view text) {
  constexpr std::size_t kPrefixMin = 6;
  constexpr std::size_t kWhole = 64;
  return text.size() >= kPrefixMin && text.size() <= kWhole && !ledger::is_uscc(text) &&
         std::all_of(text.begin(), text.end(),
                     [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); });
}

Result<std::string> subject_path(Names& names, const std::string& id, const std::string& right) {
  if (!right.empty()) {
    const auto kind = subject_kind(id);
    if (!kind || (*kind != "asset" && *kind != "product"))
      return error(Code::E_USAGE,
                   UserMessage("--right requires an asset id (as-…) or a product id (pd-…), not {}", id));
    CIRCULA_TRY(auto letter, right_letter(right));
    return "right/" + id + "/" + letter;
  }
  if (id.starts_with('@') || ledger::check_oid(id)) {
    CIRCULA_TRY(auto oid, names.oid(id));
    return "org/" + oid;
  }
  const auto slash = id.find('/');
  if (slash != std::string::npos) return with_oids(names, id);  // kind/id, as the API has it
  if (ledger::parse_certificate_number(id)) return names.certificate_path(id);
  CIRCULA_TRY(auto kind, subject_kind(id));
  const auto at = id.find('@');  // "ag-…@2", as statements write a version
  return kind + "/" + id.substr(0, at) + (at == std::string::npos ? "" : "/" + id.substr(at + 1));
}

Result<ledger::SubjectKey> subject_key(Names& names, const std::string& path) {
  const auto begin = path.find('/') + 1;
  const std::string first = path.substr(begin, path.find('/', begin) - begin);
  if (!ledger::object_of(path.substr(0, begin - 1)) || !subject_kind(first)) return path;
  CIRCULA_TRY(auto whole, names.object(first));
  CIRCULA_TRY(auto object, ledger::parse_object_name(whole));
  return path.substr(0, begin) + crypto::to_hex(object.id.view()) + path.substr(begin + first.size());
}

Error explain_absence(Error problem, const std::string& path) {
  if (problem.code == Code::E_NOT_FOUND && (path.starts_with("account/") || path.starts_with("income/")))
    problem.detail = UserMessage(
        "{} has no postings, so its balance is 0; if you expected some, check the organisation and the "
        "currency",
        path);
  return problem;
}

}  // namespace circula::cli
