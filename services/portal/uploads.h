// The files that organisations and applicants have uploaded. Deciding who may open them is up to the callers.
#pragma once

#include <boost/json/object.hpp>

#include "services/portal/site.h"

namespace circula::cli::portal {

struct Upload {
  std::string owner;
  std::string name;
  std::string salt = {};  // in hex
  bool is_restricted = false;
  std::string digest = {};  // as a record has it, in hex
  service::StoredFile file = {};
};

// Checks the name, and fills in the digest and the file.
[[nodiscard]] Result<Upload> describe_upload(Upload upload, crypto::ByteView content);
// Returns it as stored. E_STATE if it was erased, E_LIMIT, E_DISK_FULL.
[[nodiscard]] Result<Upload> add_upload(Site& site, Sql& sql, const Upload& upload, crypto::ByteView content);
[[nodiscard]] std::optional<Upload> find_upload(Sql& sql, const std::string& digest,
                                                const std::string& owner);
[[nodiscard]] Error disk_almost_full();
// E_DISK_FULL unless `bytes` fit above the reserve.
[[nodiscard]] Result<void> check_space(const Site& site, std::uint64_t bytes);

// A `document` of the API.
[[nodiscard]] boost::json::object document_view(const Upload& upload);
[[nodiscard]] boost::json::object document_view(Sql& sql, const std::string& digest,
                                                const std::optional<Upload>& upload);

}  // namespace circula::cli::portal
