// Options that the `attest` commands share.
#pragma once

#include "cli/records/record_kind.h"

namespace circula::cli {

inline constexpr Field kAttestedTitle = {
    "TITLE", "", "Asset or product (as-…, pd-…)", "/scope.subject", Form::kAnyObject, kNeeded};
inline constexpr Field kAttestedVersion = {"--product-version", "N",
                                           "Version of the product (default: the latest)", "/scope.version",
                                           Form::kNumber};
inline constexpr Field kAttestDocument = {
    "--document", "FILE",      "Supporting document; only its digest is recorded",
    "/document",  Form::kFile, kNeeded};
inline constexpr Field kAttestFrom = {"--from", "TIME", "Start of validity, not in the future (default: now)",
                                      "/from", Form::kTime};
inline constexpr Field kAttestTo = {"--through", "DAY", "Last day of validity (default: the latest allowed)",
                                    "/to", Form::kTime};
inline constexpr Field kAttestNote = {"--note", "TEXT", "Add a note", "/note"};

// Supplies the default of kAttestedVersion.
[[nodiscard]] Result<void> default_attested_version(Making& making);
// Defaults scope.client to the home's organisation if it holds a right to the title, or else to the only holder.
[[nodiscard]] Result<void> default_attest_client(Making& making);

}  // namespace circula::cli
