// `circula download` for a folder: brings a directory to one revision, and saves the evidence for it.
#pragma once

#include "cli/services/recipient.h"
#include "cli/shell/shell.h"

namespace circula::cli::connector {

// `access` is the connector's answer, which offers a folder.
[[nodiscard]] Result<int> download_folder(Shell& shell, Names& names, Recipient& recipient,
                                          boost::json::object access, const Arguments& arguments);

}  // namespace circula::cli::connector
