#include "crypto/batch_verifier.h"

#include "crypto/signature_equation.h"

namespace circula::crypto {

std::vector<bool> BatchVerifier::verify(std::span<const VerifyJob> jobs) {
  std::vector<bool> verdicts(jobs.size());
  std::vector<std::size_t> places;
  std::vector<std::shared_ptr<const PointMultiples>> keys;  // kept until the end
  std::vector<PreparedJob> prepared;
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const bool is_ed25519 = !jobs[i].signature.is_sm2();
    if (auto key = is_ed25519 ? keys_.find(jobs[i].key) : nullptr) {
      places.push_back(i);
      prepared.push_back({&jobs[i], key.get()});
      keys.push_back(std::move(key));
      continue;
    }
    verdicts[i] = verify_batch(jobs.subspan(i, 1)).front();
    if (verdicts[i] && is_ed25519) keys_.count_use(jobs[i].key);
  }
  const std::vector<bool> hold = do_equations_hold(prepared);
  for (std::size_t n = 0; n < places.size(); ++n) {
    const std::size_t i = places[n];
    verdicts[i] = hold[n] || verify_batch(jobs.subspan(i, 1)).front();
  }
  return verdicts;
}

}  // namespace circula::crypto
