// Record 21 USAGE, and the change of a tariff by record 15 LISTING.
#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/records/metering_options.h"
#include "client/nodes/subjects.h"
#include "crypto/try.h"
#include "ledger/market/tariff.pb.h"

namespace circula::cli {
namespace {

const Signing kSystemKeyFirst{{"system", "cdo", "officer", "finance"}};

Result<void> put_new_tariff(Making& making) {
  const std::string id = text_at(making.body, "listing");
  CIRCULA_TRY(const auto listing, making.names.fields("listing/" + id));
  ledger::proto::TariffState current;  // stays empty for a fixed price, which the ledger refuses to replace
  if (text_at(listing, "model") == "tiered") {
    CIRCULA_TRY(current, read_subject<ledger::proto::TariffState>(
                             making.names.client(),
                             fmt::format("tariff/{}/{}", id, number_at(listing, "price_version"))));
  }
  CIRCULA_TRY(making.body["tariff"], tariff_option(making, listing, current.tariff().tolerance_ppm()));
  return {};
}

constexpr Field kNewTariffFields[] = {
    {"LISTING", "", "Listing id (ls-…)", "listing", Form::kObject, kNeeded},
    custom({"--tariff", "FILE", "Monthly tiers, as a CSV file or workbook with the columns up_to and price",
            "tariff.tiers", Form::kText, kNeeded}),
    kTariffEncodingField,
    {"--tolerance-ppm", "N",
     "Bill the buyer's count if it is at most N ppm below the seller's (default: unchanged)",
     "tariff.tolerance_ppm", Form::kNumber},
};
constexpr Field kUsageCountFields[] = {
    {"CONTRACT", "", "Contract id (ct-…)", "contract", Form::kObject, kNeeded},
    {"--milestone", "N", "Milestone number (default: 1)", "milestone", Form::kNumber, "1"},
    {"--units", "N", "Number of calls in the month so far", "units", Form::kNumber, kNeeded},
    {"--final", "", "Make this your side's final count, after the month has ended", "final", Form::kFlag},
    {"--log", "FILE", "Call log, required for a final count; the ledger stores only its digest", "log",
     Form::kFile},
};

constexpr RecordKind kMeteringKinds[] = {
    {"listing tariff",
     "Replace a listing's tariff (seller and exchange)",
     {15, 2},
     "price",
     kCdoFirst,
     kNewTariffFields,
     "ls-6w4y8k --tariff tariff.csv",
     &put_new_tariff,
     "Existing orders and contracts keep their tariff."},
    {"usage count", "Report a month's calls (seller or buyer)", 21, "count", kSystemKeyFirst,
     kUsageCountFields, "ct-4h8d2x --milestone 1 --units 2000000 --final --log calls.log", nullptr,
     "The seller's first count starts the month and locks its hold. After the month, the seller and then the "
     "buyer submit a final count. `circula show usage/ct-…/1` shows both counts and the remaining calls."},
};

}  // namespace

KindGroup metering_kinds() { return {"Charge per call", kMeteringKinds, ledger::Feature::kMeteredUse}; }

}  // namespace circula::cli
