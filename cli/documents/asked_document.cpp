#include "cli/documents/asked_document.h"

#include <boost/json.hpp>

#include "cli/documents/document.h"
#include "cli/proofs/node_histories.h"
#include "client/nodes/subject_path.h"
#include "client/proofs/current_checkpoint.h"
#include "client/proofs/current_voters.h"
#include "client/proofs/proven_answer.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<int> print_document(Shell& shell, NodeClient& client, std::vector<std::string> proofs) {
  CIRCULA_TRY(auto page, make_document(client, shell, std::move(proofs)));
  shell.terminal().print(page);
  return 0;
}

// Asks for one proof after the other.
class Proofs {
 public:
  Proofs(Shell& shell, NodeClient& client, Names& names) : shell_(shell), client_(client), names_(names) {}

  [[nodiscard]] Result<void> add(const std::string& path, const ledger::BundleQuestion& question) {
    if (!policy_) {
      CIRCULA_TRY(auto policy, shell_.trust_policy());
      policy_ = std::move(policy);
    }
    CIRCULA_TRY(auto subject, subject_key(names_, path));
    CIRCULA_TRY(auto answer, proven_answer(client_, subject, question, *policy_));
    last_ = std::move(answer.facts.value);
    texts_.push_back(std::move(answer.bundle));
    return {};
  }
  // What somebody has asked for by its id. E_NOT_FOUND: a slip in an id would make a page about nothing.
  [[nodiscard]] Result<void> add_existing(const std::string& path, const ledger::BundleQuestion& question) {
    if (auto added = add(path, question); !added) return added;
    if (last_) return {};
    return explain_absence(error(Code::E_NOT_FOUND, UserMessage("{} does not exist", path)), path);
  }
  // The rights and pledges under the certificate that was added last. It also proves that there are no pledges.
  [[nodiscard]] Result<void> add_certified_rights() {
    ledger::proto::CertificateState certificate;
    if (!certificate.ParseFromString(last_.value().fields))
      return error(Code::E_PROOF, "the node returned a malformed title");
    const std::string object = crypto::to_hex(crypto::as_bytes(certificate.asset()));
    for (const std::string letter : {"H", "U", "O"}) {
      CIRCULA_TRY(add("right/" + object + "/" + letter, ledger::AskState{}));
      if (!last_) texts_.pop_back();
    }
    return add("pledged/" + object, ledger::AskState{});
  }
  [[nodiscard]] std::vector<std::string> take() { return std::move(texts_); }

 private:
  Shell& shell_;
  NodeClient& client_;
  Names& names_;
  std::optional<crypto::Policy> policy_;
  std::vector<std::string> texts_;
  std::optional<ledger::StateValue> last_;  // of the latest proof's subject
};

}  // namespace

bool wants_document(Shell& shell, const Arguments& arguments) {
  return !shell.json() && arguments.text("output").ends_with(".html");
}

Result<int> history_document(Shell& shell, NodeClient& client, Names& names, const std::string& path,
                             const Arguments& arguments) {
  for (const char* part : {"from", "through"}) {
    if (arguments.has(part))
      return error(Code::E_USAGE,
                   UserMessage("a document cannot use --{}; use --as-of for the history up to a date", part));
  }
  CIRCULA_TRY(const auto question, history_question(arguments));
  if (is_about_rights(path)) {
    CIRCULA_TRY(auto policy, shell.trust_policy());
    CIRCULA_TRY(const auto subject, subject_key(names, path));
    NodeHistories source(client, std::move(policy), question);
    CIRCULA_TRY(const auto page, title_extract(shell.language(), source, subject));
    shell.terminal().print(page);
    return 0;
  }
  Proofs proofs(shell, client, names);
  CIRCULA_TRY(proofs.add_existing(path, question));
  return print_document(shell, client, proofs.take());
}

Result<int> state_document(Shell& shell, NodeClient& client, Names& names, const std::string& path) {
  Proofs proofs(shell, client, names);
  CIRCULA_TRY(proofs.add_existing(path, ledger::AskState{}));
  if (path.starts_with("certificate/")) {
    CIRCULA_TRY(proofs.add_certified_rights());
  }
  return print_document(shell, client, proofs.take());
}

Result<int> record_document(Shell& shell, NodeClient& client, const std::string& id) {
  const auto check = [&](const std::string& text) { return check_receipt_of(client, text, id); };
  CIRCULA_TRY(auto receipt, fetch_checked(client, "/v1/records/" + id + "/receipt?wait_ms=10000", check));
  CIRCULA_TRY(std::move(receipt.verdict));
  return print_document(shell, client, {std::move(receipt.text)});
}

}  // namespace circula::cli
