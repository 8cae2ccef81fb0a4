#include "cli/sale/sale_commands.h"

#include "cli/sale/sale_run.h"

namespace circula::cli {
namespace {

constexpr Option kSellOptions[] = {
    {"DATA", "", "Data file or directory, URL of an API, or id of a registered asset or product",
     Take::kValue, true},
    {"--follow-links", "", "Publish the files to which a folder's symbolic links point", Take::kFlag},
    {"--title", "TEXT", "Name the product (required unless DATA is an id)"},
    {"--price", "AMOUNT", "Price in yuan, or 0 for a free product"},
    {"--on-request", "", "State no price, so that each buyer proposes one. Requires rules 5", Take::kFlag},
    {"--buy-now", "",
     "Make a standing offer, so that any member can buy without your signature. Requires rules 5",
     Take::kFlag},
    {"--per", "month", "Sell a subscription, at --price for each month"},
    {"--tariff", "FILE", "Charge per call instead, with the monthly tiers in this CSV file or workbook"},
    {"--share", "@ORG=PERCENT",
     "Pay this share of the income after the commission, such as @vendor-b=30%. You receive the remainder",
     Take::kList},
    {"--commission", "PERCENT",
     "Pay the exchange this share of each sale, such as 2% (default: its fee, if the node knows it)"},
    {"--exchange", "@ORG", "List at this exchange (default: the one that admitted you)"},
    {"--description", "TEXT", "Describe the product for buyers (default: the title)"},
    {"--purposes", "CODES", "Permit only these purposes, such as research,traffic-planning", Take::kList},
    {"--offer", "FILE", "Offer document, whose digest goes to the ledger (default: none)"},
    {"--forum", "@ORG", "Arbitrator of the standing offer (default: the chain's, if it has only one)"},
    {"--contact-url", "URL", "HTTPS link to the seller's contact page"},
    kWith,
    {"--again", "", "Apply again after a refusal, or propose terms that were declined", Take::kFlag},
};

constexpr Option kBuyOptions[] = {
    {"LISTING", "", "Id of a listing or product, or the product's exact title", Take::kValue, true},
    {"--purpose", "CODE", "Purpose of use, such as research (default: the listing's, if it has only one)"},
    {"--total", "AMOUNT", "Propose this price, if the listing has a price on request"},
    {"-o,--output", "FILE", "Under a standing offer, save the data under this name or in this directory"},
    {"--budget", "AMOUNT", "Maximum cost of all months together, if the listing has a tariff"},
    {"--monthly", "MONTHS", "Divide the budget equally among these months: 2026-03 or 2026-03..2026-05"},
    {"--months", "N",
     "Subscribe to a product that is sold by the month: a snapshot, and updates for the other months"},
    {"--period-months", "N", "Pay for and accept the updates in periods of this length (default: 1)"},
    {"--snapshot-months", "N", "Price the snapshot at this many of the months (default: one period)"},
    {"--through", "DAY",
     "Last day of the licence (default: 365 days after the order, the end of the last month, or 30 days "
     "after a subscription is last due)"},
    {"--acts", "ACTS", "Permitted acts (default: view,query,download,process)", Take::kList},
    {"--forum", "@ORG", "Arbitrator for disputes (default: the chain's, if it has only one)"},
    {"--text", "FILE", "Contract document, whose digest goes to the ledger (default: the listing's offer)"},
    kWith,
    {"--again", "",
     "Renew a subscription, buy a delivered product again, or repeat a declined or ended order", Take::kFlag},
};

const Command kSaleCommands[] = {
    {"sell", "Register a file, folder or API, and list it for sale", kSellOptions, &run_sell,
     "buses.csv --title \"Bus arrivals\" --price 1000.00 --share @vendor-b=30% --exchange @exchange-a",
     "Registers an asset and a product, has both certified, copies a file or folder into the connector's "
     "store, agrees "
     "the revenue shares and lists the product. You review the steps once. The command stops when it needs a "
     "registrar or another signature, and prints who must act. Run it again to continue; it repeats "
     "nothing.\n\nA file, folder or URL is declared to be your own data, of security grade 1 and without "
     "personal "
     "information. Register other data with `circula submit asset`, and pass its id. Requires rules 3."},
    {"buy", "Buy a listed product, and reserve the money", kBuyOptions, &run_buy,
     "ls-6w4y8k --purpose research",
     "If the listing has a standing offer, you confirm once, and the command downloads the data or prints an "
     "API "
     "key. Otherwise, or with options that change the terms, it places an order and signs its contract.\n\n"
     "The command stops when it needs the seller, another signature or a deposit, "
     "and prints who must act. Run it again to continue; it repeats nothing. It never accepts a "
     "delivery.\n\nAnybody can choose a title, so scripts should pass an id. Requires rules 3."},
};

}  // namespace

std::span<const Command> sale_commands() { return kSaleCommands; }

}  // namespace circula::cli
