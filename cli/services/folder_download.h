// `circula download` for a folder: brings a directory to one revision, and saves the evidence for it.
#pragma once

#include "cli/services/recipient.h"
#include "cli/shell/shell.h"

namespace circula::cli::connector {

struct OfferedDownload {
  std::string named;           // the deal that the user chose, which the recipient's may renew
  boost::json::object access;  // the connector's answer, which offers a folder
  api::Subscription subscription;
};
[[nodiscard]] Result<int> download_folder(Shell& shell, Names& names, Recipient& recipient,
                                          const OfferedDownload& offered, const Arguments& arguments);

}  // namespace circula::cli::connector
