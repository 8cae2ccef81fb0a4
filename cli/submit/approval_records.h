// Submits the APPROVAL records with which a draft collects its signatures.
//
// `author` is the name or public key of a key in the shell's home. Each function returns the submission of a record that
// is final and has succeeded.
#pragma once

#include "cli/shell/shell.h"
#include "cli/submit/submission.h"

namespace circula::cli {

[[nodiscard]] Result<boost::json::object> ask_approval(Shell& shell, NodeClient& client,
                                                       const std::string& author, const DraftFile& draft,
                                                       const SubmitOptions& options);
[[nodiscard]] Result<boost::json::object> give_approval(Shell& shell, NodeClient& client,
                                                        const std::string& author,
                                                        const std::string& approval,
                                                        const Signatures& signatures,
                                                        const SubmitOptions& options);
[[nodiscard]] Result<boost::json::object> decline_approval(Shell& shell, NodeClient& client,
                                                           const std::string& author,
                                                           const std::string& approval,
                                                           const std::string& reason,
                                                           const SubmitOptions& options);

}  // namespace circula::cli
