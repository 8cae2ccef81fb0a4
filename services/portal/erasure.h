// Deletes rows. Store::purge() must follow the transaction, to remove the files and the rows' traces.
// Each erase_ function returns the number of rows that it erased.
#pragma once

#include <functional>

#include "services/portal/disclosures.h"
#include "services/portal/store.h"

namespace circula::cli::portal {

// Every copy of the file, which cannot be uploaded again.
int erase_document(Sql& sql, const std::string& digest);
// The messages' contents, without their uploads. Their senders and times stay, so that readers see the gap.
int erase_thread(Sql& sql, const std::string& id);
// With its thread, licence and contact, and its site account unless that is approved.
int erase_application(Sql& sql, const std::string& id);
// The site accounts of a mail address, with their devices, applications, key names and mail channels, and its enquiries.
int erase_account(Sql& sql, const std::string& address);
// Its messages, applications, site accounts, key names, invoice details, saved sales, visitors' enquiries and preferences,
// without its uploads.
int erase_organisation(Sql& sql, const std::string& oid);

struct Erasure {
  int rows = 0;
  std::vector<UploadUse> kept = {};
};

// Erases the uploads of an erased thread or organisation that no record and no other thread discloses. After a failure,
// they stay in the table `erasing`.
[[nodiscard]] Result<Erasure> finish_erasure(Store& store, const std::string& id,
                                             const std::function<Result<NodeClient>()>& connect);

}  // namespace circula::cli::portal
