// Deletes rows. Store::purge() must follow the transaction, to remove the files and the rows' traces.
// Each function returns the number of rows that it erased.
#pragma once

#include "services/portal/store.h"

namespace circula::cli::portal {

// Every copy of the file, which cannot be uploaded again.
int erase_document(Sql& sql, const std::string& digest);
// The messages' contents, without their uploads. Their senders and times stay, so that readers see the gap.
int erase_thread(Sql& sql, const std::string& id);
// With its thread, licence and contact, and its site account unless that is approved.
int erase_application(Sql& sql, const std::string& id);
// The site accounts of a mail address, with their devices, applications, key names and mail channels.
int erase_account(Sql& sql, const std::string& address);
// Its messages, applications, site accounts, key names, invoice details and preferences, without its uploads.
int erase_organisation(Sql& sql, const std::string& oid);

struct UploadUse {
  std::string digest, owner;
  std::string used_by = {};  // a subject key or thread/ID that discloses the upload
};

// The uploads of an erased thread or organisation, each with any other thread that discloses it.
[[nodiscard]] std::vector<UploadUse> uploads_of_thread(Sql& sql, const std::string& id);
[[nodiscard]] std::vector<UploadUse> uploads_of_organisation(Sql& sql, const std::string& oid);
// Completes the erasure of that thread or organisation with the uploads that are not used.
int erase_unused_uploads(Sql& sql, const std::string& id, const std::vector<UploadUse>& uploads);

}  // namespace circula::cli::portal
