// Reads state/ or index/ as a release up to 0.5.0 left it, for an audit or before it is rebuilt. It is in LevelDB, or in
// sorted runs, each with the rows of some consecutive writes:
//
//   FIRST-LAST.run = section || ... || top page || u64be(FIRST) || u64be(LAST) || place(top page)
//   section        = page of rows || ... || list page || filter page
//   place          = u64be(offset) || u32be(bytes) || u64be(XXH3 of those bytes)
//   page           = key || value || ... || mark || ... || u32be(rows)
//   mark           = u32be(where the row ends; the highest bit: the key is removed) || u16be(bytes of its key)
//
// The values of the top page begin with the places of the lists, and those of a list are the places of its pages.
#pragma once

#include <memory>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

// Runs are copied to a scratch store. Of index/, that has only the height and the rows of blocks, since the others
// have changed.
[[nodiscard]] Result<std::unique_ptr<Storage>> open_earlier_store(StoreOptions options);

}  // namespace circula::ledger
