// Record 32 OPERATION, and the attestation of its yearly report.
#include <boost/json.hpp>

#include "cli/records/attest_fields.h"
#include "crypto/try.h"
#include "ledger/values/unit_price.h"

namespace circula::cli {
namespace {

Result<void> copy_operation_currency(Making& making) {
  CIRCULA_TRY(const auto operation, making.names.fields("operation/" + text_at(making.body, "operation_id")));
  making.body["currency"] = text_at(operation, "currency");
  return {};
}

Result<void> complete_price_cap(Making& making) {
  CIRCULA_TRY(copy_operation_currency(making));
  CIRCULA_TRY(const auto micros,
              ledger::parse_unit_price(making.arguments.text("price"), text_at(making.body, "currency")));
  making.body["price_micros"] = micros;
  return {};
}

constexpr Field kOperationId = {"OPERATION",   "",     "Operation id (op-…)", "operation_id",
                                Form::kObject, kNeeded};
constexpr Field kOperationCurrency = derived("currency", Form::kText, "CNY");

constexpr Field kOperationAuthoriseFields[] = {
    {"OPERATOR", "", "Operator, who must also sign", "operator", Form::kOrganisation, kNeeded},
    {"--through", "DAY", "Last day of the operation, usually at most five years ahead", "to", Form::kTime,
     kNeeded},
    {"--purposes", "CODES",
     "Purposes of paid sales; public-governance and public-interest are always allowed", "purposes",
     Form::kCodes, kNeeded},
    {"--currency", "CCY", "Currency (default: CNY)", "currency", Form::kText, "CNY"},
    {"--document", "FILE", "Operating agreement; only its digest is recorded", "document", Form::kFile,
     kNeeded},
};
constexpr Field kOperationAddFields[] = {
    kOperationId,
    {"ASSET", "", "Public resource (as-…)", "asset", Form::kObject, kNeeded},
    {"--royalty-ppm", "N", "Royalty on the gross income of derived products, in ppm", "royalty_ppm",
     Form::kNumber},
};
constexpr Field kPriceCapFields[] = {
    kOperationId,
    {"PRODUCT", "", "Product of the operation (pd-…)", "product", Form::kObject, kNeeded},
    custom({"--price", "PRICE", "Highest price of one unit, such as 0.50 or 0.0007; 0 allows only free use",
            "price_micros", Form::kNumber, kNeeded}),
    kOperationCurrency,
};
constexpr Field kRevenueCapFields[] = {
    kOperationId,
    {"--year", "YEAR", "Calendar year of the operation", "year", Form::kNumber, kNeeded},
    {"--cost-minor", "N", "Permitted operating cost", "costs.cost_minor", Form::kNumber, kNeeded},
    {"--subsidies-minor", "N", "Government subsidies", "costs.subsidies_minor", Form::kNumber},
    {"--yield-ppm", "N", "Yield of ten-year government bonds: 17400 is 1.74%", "costs.bond_yield_ppm",
     Form::kNumber, kNeeded},
    {"--margin-ppm", "N", "Profit margin above that yield: 60000 is 6%, the usual maximum",
     "costs.margin_ppm", Form::kNumber, kNeeded},
    {"--tax-minor", "N", "Permitted taxes", "costs.tax_minor", Form::kNumber},
    {"--deduction-minor", "N", "Excess income of the previous cycle", "costs.deduction_minor", Form::kNumber},
    kOperationCurrency,
};
constexpr Field kOperationEndFields[] = {
    kOperationId,
    {"--reason", "TEXT", "Give the reason", "reason", Form::kText, kNeeded},
};
constexpr Field kYearReportFields[] = {
    {"OPERATION", "", "Operation id (op-…)", "/scope.operation_id", Form::kObject, kNeeded},
    {"--year", "YEAR", "Calendar year of the operation", "/scope.year", Form::kNumber, kNeeded},
    kAttestDocument,
    kAttestNote,
};

constexpr RecordKind kOperationKinds[] = {
    {"operation authorise", "Appoint an operator of public data (department and operator)", 32, "authorise",
     kOfficerFirst, kOperationAuthoriseFields,
     "@merchant --through 2030-12-31 --purposes credit --document agreement.pdf"},
    {"operation add", "Add a public resource (department and operator)", 32, "add", kCdoFirst,
     kOperationAddFields, "op-4h8d2r as-7k2m4q", nullptr,
     "From then on, no public title to the data can be transferred, sold, pledged or licensed outside an "
     "operation. If another organisation holds right O of such a title, add it with --signer."},
    {"operation price-cap", "Set a product's price cap (department)", 32, "price_cap", kOfficerFirst,
     kPriceCapFields, "op-4h8d2r pd-3c9x2m --price 0.50", &complete_price_cap},
    {"operation revenue-cap", "Set a year's revenue cap (regulator)", 32, "revenue_cap", kOfficerFirst,
     kRevenueCapFields, "op-4h8d2r --year 2026 --cost 8000000.00 --yield-ppm 17400 --margin-ppm 60000",
     &copy_operation_currency},
    {"operation end", "End an operation early (department or regulator)", 32, "end", kOfficerFirst,
     kOperationEndFields, "op-4h8d2r --reason \"agreement terminated\""},
    {"attest year-report", "File an operation's yearly report (department)", 10, "year_report", kOfficerFirst,
     kYearReportFields, "op-4h8d2r --year 2026 --document report.html"},
};

}  // namespace

KindGroup operation_kinds() { return {"Operate public data", kOperationKinds, ledger::Feature::kOperations}; }

}  // namespace circula::cli
