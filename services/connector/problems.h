// What the seller must attend to. A problem is logged when it appears, and reported until its source withdraws it.
//
// Thread rule: any thread.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/result.h"
#include "node/runtime/mutex.h"

namespace circula::cli::connector {

enum class ProblemKind : std::uint8_t {
  kLedger,
  kUnproven,
  kNoFile,
  kDamagedStore,
  kRefused,
  kUncounted,
  kCertificate,
  kWrongServer,
  kUnreachable,
  kRenewal,
  kBucket,
  kUnserved
};
inline constexpr std::string_view kProblemNames[] = {
    "ledger",      "unproven",     "no_file",     "damaged_store", "refused", "uncounted",
    "certificate", "wrong_server", "unreachable", "renewal",       "bucket",  "unserved"};

struct Problem {
  ProblemKind kind;
  std::string subject;  // an id; empty if it concerns the whole connector
  Error cause;

  [[nodiscard]] std::string_view name() const { return kProblemNames[static_cast<std::size_t>(kind)]; }
};

// For recipients, who must not learn the store's paths.
[[nodiscard]] inline Error damaged_store() {
  return error(Code::E_UNAVAILABLE, "the seller's copy of the file is missing or damaged");
}

[[nodiscard]] inline Error withdrawn_file() {
  return error(Code::E_NOT_FOUND,
               "the provider has withdrawn this file; delete any copy, and reject the delivery to receive a "
               "replacement, or contact the provider if you can no longer reject it");
}

[[nodiscard]] inline Error withdrawn_revision(std::uint64_t n) {
  return error(Code::E_NOT_FOUND,
               UserMessage("revision {} was withdrawn; delete any copy, and reject the delivery to receive a "
                           "replacement, or contact the provider if you can no longer reject it",
                           n));
}
[[nodiscard]] inline Error contradicted_node() {
  return ledger::proof_error("the proofs contradict the node's entitlement; use another node");
}

class Problems {
 public:
  // Replaces what `source` has reported before.
  void report(const std::string& source, std::vector<Problem> problems);
  // The same for a source with one problem, which it has if `result` is an error.
  template <class T>
  void report(const std::string& source, ProblemKind kind, const std::string& subject,
              const Result<T>& result) {
    std::vector<Problem> problems;
    if (!result) problems.push_back({kind, subject, result.error()});
    report(source, std::move(problems));
  }
  [[nodiscard]] std::vector<Problem> all() const;

 private:
  mutable node::Mutex mutex_;
  std::map<std::string, std::vector<Problem>> by_source_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::connector
