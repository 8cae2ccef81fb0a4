#include "sdk/cpp/circula/verifier.h"

#include "crypto/ed25519.h"
#include "crypto/openssl.h"
#include "crypto/policy.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/bundle_file.h"
#include "ledger/proof/receipt.h"

namespace circula {
namespace {

Verification failed(std::string step, std::string text) {
  Verification out;
  out.steps.push_back({std::move(step), false, std::move(text)});
  return out;
}

// `proof` is what the file holds when its form is good.
template <class Proof>
Verification told(const ledger::Verdict& verdict, std::string kind, const std::optional<Proof>& proof) {
  Verification out;
  out.verified = verdict.good();
  out.kind = std::move(kind);
  for (const ledger::VerifyStep& step : verdict.steps)
    out.steps.push_back({step.name, step.ok, step.text.text()});
  if (out.verified && proof) {
    out.shows = proof->shows().text();
    out.does_not_show = proof->does_not_show();
  }
  return out;
}

}  // namespace

Verification verify(std::string_view file, std::string_view policy) {
  if (auto ready = crypto::init(); !ready) return failed("library", ready.error().detail.text());
  const auto trusted = crypto::Policy::parse(policy);
  if (!trusted) return failed("policy", trusted.error().detail.text());
  if (ledger::looks_like_bundle(file)) {
    const auto verdict = ledger::verify_bundle(file, *trusted);
    return told(verdict, "bundle", verdict.bundle);
  }
  try {
    const auto verdict = ledger::verify_receipt(file, *trusted);
    return told(verdict, "receipt", verdict.receipt);
  } catch (const crypto::LibraryFailure& failure) {
    return failed("library", failure.what());
  }
}

}  // namespace circula
