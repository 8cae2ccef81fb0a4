// Links a receipt's signer to the subject of an X.509 certificate. Certificates stay off the ledger, because they name
// people and their validation is not deterministic. Revocation is not checked.
#pragma once

#include <string>

#include "ledger/proof/receipt.h"

namespace circula::cli {

struct CertifiedSigner {
  crypto::PublicKey key{};
  std::string subject, issuer;  // RFC 2253, in UTF-8
};

// Each file contains certificates in PEM, or one in DER. `path` has the signer's first, and then any intermediates;
// all in `ca_path` are trusted. E_FILE or E_FORMAT for an unreadable file, and E_TRUST if a check fails.
[[nodiscard]] ledger::Result<CertifiedSigner> certify_signer(const ledger::Receipt& receipt,
                                                             std::uint64_t time_s, const std::string& path,
                                                             const std::string& ca_path);

}  // namespace circula::cli
