// Gives the rows of a file with many owners their codes, from a second table of names and codes.
#pragma once

#include "readers/imports/import_sheet.h"

namespace circula::cli::importing {

// `owners` has the columns of the kind "members". A row whose owner is not in it gets a problem. E_FORMAT if either
// table lacks a column, or if a name has two codes.
[[nodiscard]] Result<void> assign_owners(const InputSheet& owners, InputSheet& sheet);

// Leaves out the rows of all other owners. E_NOT_FOUND if none remains.
[[nodiscard]] Result<void> keep_rows_of(const std::string& oid, InputSheet& sheet);

}  // namespace circula::cli::importing
