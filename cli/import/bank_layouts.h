// Asks a person about the unread columns of a bank's file, and keeps the answers in the home
// (docs/reference/tables.md#bank-layouts).
#pragma once

#include "cli/shell/shell.h"
#include "readers/imports/import_sheet.h"

namespace circula::cli::importing {

// read_sheet() with the saved answers. Without a person, an open question is E_FORMAT.
[[nodiscard]] Result<InputSheet> read_deposits(Shell& shell, const Home& home, const imports::Kind& kind,
                                               std::string_view bytes, SheetOptions options);

}  // namespace circula::cli::importing
