// The catalogue operations of record 31. Each of the provider's records is a numbered revision. A department's revision
// of an entry with a sharing attribute awaits a regulator's review; any other takes effect at once.
#pragma once

#include "ledger/sharing/catalogue.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

[[nodiscard]] Result<void> enter_in_catalogue(Execution& execution, const proto::CatalogueContent& content);
[[nodiscard]] Result<void> change_catalogue_entry(Execution& execution,
                                                  const proto::CatalogueContent& content);
[[nodiscard]] Result<void> retire_catalogue_entry(Execution& execution, const proto::CatalogueRetire& body);
[[nodiscard]] Result<void> publish_catalogue_entry(Execution& execution, const proto::CataloguePublish& body);
[[nodiscard]] Result<void> return_catalogue_entry(Execution& execution, const proto::CatalogueReturn& body);

// A published entry whose data can be requested: E_NOT_FOUND, E_NOT_SHARED.
[[nodiscard]] Result<proto::CatalogueState> find_shareable_entry(Execution& execution, const std::string& id,
                                                                 const std::string& field);

}  // namespace circula::ledger
