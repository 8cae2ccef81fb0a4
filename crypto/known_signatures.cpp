#include "crypto/known_signatures.h"

#include <set>

#include "crypto/hash.h"

namespace circula::crypto {

std::vector<bool> verify_or_recall(std::span<const VerifyJob> jobs) {
  constexpr std::size_t kRememberedMax = 256;
  thread_local std::set<Digest> good;
  std::vector<bool> verdicts;
  for (const VerifyJob& job : jobs) {
    // The signature comes last, because only its length varies.
    const Digest name = Sha256()
                            .update(job.key.view())
                            .update(sha256(job.message).view())
                            .update(job.signature.view())
                            .finish();
    verdicts.push_back(good.contains(name) || verify_batch({&job, 1}).front());
    if (good.size() == kRememberedMax) good.clear();
    if (verdicts.back()) good.insert(name);
  }
  return verdicts;
}

}  // namespace circula::crypto
