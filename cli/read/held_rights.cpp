#include "cli/read/held_rights.h"

#include <boost/json.hpp>

#include "client/proofs/proven_answer.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"

namespace circula::cli {
namespace {

// "asset/as-…" of "right/as-…/O".
std::string object_path(const std::string& path) {
  if (!path.starts_with("right/")) return path;
  const auto begin = path.find('/') + 1;
  const std::string id = path.substr(begin, path.rfind('/') - begin);
  return (id.starts_with("pd-") ? "product/" : "asset/") + id;
}

}  // namespace

Result<std::optional<Certificate>> certificate_of(NodeClient& client, Names& names, const std::string& path,

                                                  const std::optional<crypto::Policy>& policy) {
  CIRCULA_TRY(const auto object, names.fields(object_path(path)));
  Certificate certificate{text_at(object, "certificate"), {}, 0};
  if (certificate.number.empty()) return std::optional<Certificate>{};
  const ledger::SubjectKey subject = "certificate/" + certificate.number;
  if (policy) {
    CIRCULA_TRY(auto answer, proven_answer(client, subject, ledger::AskState{}, *policy));
    if (!answer.facts.value || !certificate.state.ParseFromString(answer.facts.value->fields))
      return error(Code::E_PROOF,
                   UserMessage("the node reports certificate {}, but its proof does not contain it",
                               certificate.number));
    certificate.at = static_cast<ledger::Seconds>(answer.as_of_ms / 1000);
  } else {
    CIRCULA_TRY(const auto fields, names.fields(subject));
    CIRCULA_TRY(ledger::message_from_json(fields, certificate.state));
    certificate.at = static_cast<ledger::Seconds>(names.time_ms() / 1000);
  }
  return std::optional(std::move(certificate));
}

}  // namespace circula::cli
