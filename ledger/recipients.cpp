#include "ledger/recipients.h"

#include "crypto/try.h"
#include "ledger/chain_context.h"
#include "ledger/families.h"

namespace circula::ledger {

Result<Recipients> find_recipients(const Genesis& genesis, SubjectReader read, std::uint64_t time_ms,
                                   std::span<const SubjectKey> keys, const TracedTitle& title) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, rule_book(), time_ms));
  Recipients found;
  for (const SubjectKey& key : keys) {
    Execution execution(state, chain, {.time_ms = time_ms});
    const auto fault = contain("recipients", [&] {
      const auto data = received_under(execution, key);
      if (data &&
          (title.with_products ? includes_title(execution, *data, title.id) : data->title == title.id))
        found.by_key[key] = {*data, received_title(execution, *data)};
    });
    if (fault) found.is_incomplete = true;
  }
  return found;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
