#include "cli/documents/asked_document.h"

#include <boost/json.hpp>

#include "cli/documents/document.h"
#include "cli/shell/time_option.h"
#include "client/nodes/chain_feature.h"
#include "client/nodes/subject_path.h"
#include "client/proofs/current_checkpoint.h"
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

// The holders at a date follow from every event before it, so a dated history starts with the first event.
Result<ledger::BundleQuestion> history_question(const Arguments& arguments) {
  if (!arguments.has("as-of")) return ledger::BundleQuestion(ledger::AskHistory());
  CIRCULA_TRY(const auto bound, as_of_option(arguments));
  constexpr std::string_view kHeight = "height:";
  if (bound.text.starts_with(kHeight))
    return ledger::BundleQuestion(
        ledger::AskHistoryTo{crypto::u64_from_decimal(bound.text.substr(kHeight.size())).value()});
  const auto time = ledger::parse_time(bound.text);
  if (!time || *time <= 0)
    return error(Code::E_USAGE,
                 UserMessage("--as-of {} is too early; use a date from 1970 on", arguments.text("as-of")));
  return ledger::BundleQuestion(ledger::AskPeriod{0, ledger::ledger_ms(*time) + (bound.and_at ? 1 : 0)});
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
    is_there_ = answer.facts.value.has_value();
    texts_.push_back(std::move(answer.bundle));
    return {};
  }
  // What somebody has asked for by its id. E_NOT_FOUND: a slip in an id would make a page about nothing.
  [[nodiscard]] Result<void> add_existing(const std::string& path, const ledger::BundleQuestion& question) {
    if (auto added = add(path, question); !added) return added;
    if (is_there_) return {};
    return explain_absence(error(Code::E_NOT_FOUND, UserMessage("{} does not exist", path)), path);
  }
  // Only those that a certificate has given.
  [[nodiscard]] Result<void> add_rights(const std::string& object, const ledger::BundleQuestion& question) {
    for (const std::string letter : {"H", "U", "O"}) {
      if (auto added = add("right/" + object + "/" + letter, question); !added) return added;
      if (!is_there_) texts_.pop_back();
    }
    return add_pledges(object, question);
  }
  // Also proves that there are none.
  [[nodiscard]] Result<void> add_pledges(const std::string& object, const ledger::BundleQuestion& question) {
    CIRCULA_TRY(const bool possible, chain_has(names_.client(), ledger::Feature::kPledges));
    // An application has no rights to pledge.
    return possible && !texts_.empty() ? add("pledged/" + object, question) : Result<void>();
  }
  [[nodiscard]] std::vector<std::string> take() { return std::move(texts_); }

 private:
  Shell& shell_;
  NodeClient& client_;
  Names& names_;
  std::optional<crypto::Policy> policy_;
  std::vector<std::string> texts_;
  bool is_there_ = false;  // the subject of the last one
};

}  // namespace

bool wants_document(Shell& shell, const Arguments& arguments) {
  return !shell.json() && arguments.text("output").ends_with(".html");
}

Result<int> history_document(Shell& shell, NodeClient& client, Names& names, const std::string& path,
                             const Arguments& arguments) {
  for (const char* part : {"from", "through", "to"}) {
    if (arguments.has(part))
      return error(Code::E_USAGE,
                   UserMessage("a document cannot use --{}; use --as-of for the history up to a date", part));
  }
  CIRCULA_TRY(const auto question, history_question(arguments));
  Proofs proofs(shell, client, names);
  const bool is_object = path.starts_with("asset/") || path.starts_with("product/");
  if (is_object) {
    CIRCULA_TRY(proofs.add_rights(path.substr(path.find('/') + 1), question));
  }
  CIRCULA_TRY(proofs.add_existing(path, question));
  if (constexpr std::string_view kRight = "right/"; path.starts_with(kRight)) {
    CIRCULA_TRY(proofs.add_pledges(path.substr(kRight.size(), path.rfind('/') - kRight.size()), question));
  }
  return print_document(shell, client, proofs.take());
}

Result<int> state_document(Shell& shell, NodeClient& client, Names& names, const std::string& path) {
  Proofs proofs(shell, client, names);
  CIRCULA_TRY(proofs.add_existing(path, ledger::AskState{}));
  if (path.starts_with("certificate/")) {
    CIRCULA_TRY(const auto fields, names.fields(path));
    CIRCULA_TRY(proofs.add_rights(text_at(fields, "asset"), ledger::AskState{}));
  }
  return print_document(shell, client, proofs.take());
}

Result<int> record_document(Shell& shell, NodeClient& client, const std::string& id) {
  CIRCULA_TRY(auto receipt, client.get_text("/v1/records/" + id + "/receipt?wait_ms=10000"));
  CIRCULA_TRY(check_receipt_of(client, receipt, id));
  return print_document(shell, client, {std::move(receipt)});
}

}  // namespace circula::cli
