// The rows of the market's figures. After 'm' follow
//   'c' || month || figure               by how much the figure has changed in that month
//   'p' || subject key                   MarketSpans: what the subject is counted as
//   'u' || asset id                      the month since which somebody uses the asset
//   'e' || subject key                   nothing: the sale has been counted
//   'd' || currency || '/' || month || '/' || subject key    MarketSale, by the month that counts it
//   's' || currency || '/' || month      MarketMonth
//   't' || currency || '/' || month || '/' || exchange || '/' || role || '/' || pair    a trading pair's total
// Keys of subjects and ids are text, months are "2023-05".
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "ledger/storage/write_behind.h"
#include "node/views/market.pb.h"

namespace circula::node::views {

// Figures that are counted, each with what follows its name.
inline constexpr std::string_view kInstitutions = "institutions/";  // a kind's number
inline constexpr std::string_view kProducts = "products/";          // nothing
inline constexpr std::string_view kListed = "listed/";              // an exchange
inline constexpr std::string_view kCertified = "certified/";        // a province
inline constexpr std::string_view kUsed = "used/";                  // a province: certified and used

// In place of what the subject has been counted as before.
[[nodiscard]] ledger::Result<void> count_as(ledger::WriteBehind& rows, std::string_view subject,
                                            const proto::MarketSpans& spans);
[[nodiscard]] ledger::Result<proto::MarketSpans> counted_as(const ledger::WriteBehind& rows,
                                                            std::string_view subject);
// Empty: nobody uses it.
[[nodiscard]] ledger::Result<std::string> used_since(const ledger::WriteBehind& rows, std::string_view asset);
void use_since(ledger::WriteBehind& rows, std::string_view asset, std::string_view month);

// Stores a sale, and adds it to its month and to the totals of its trading pair, in one batch.
[[nodiscard]] ledger::Result<void> count_sale(ledger::WriteBehind& rows, std::string_view subject,
                                              std::string_view currency, std::string_view month,
                                              const proto::MarketSale& sale, std::uint64_t pair);
[[nodiscard]] ledger::Result<bool> is_counted(const ledger::WriteBehind& rows, std::string_view subject);

// In the order of their keys, behind `after`, which may be empty. False ends it.
using VisitCounted = std::function<bool(std::string_view subject, const proto::MarketSpans& spans)>;
// `kind` is the beginning of the subjects' keys, such as "org/".
[[nodiscard]] ledger::Result<void> each_counted(const ledger::WriteBehind& rows, std::string_view kind,
                                                std::string_view after, const VisitCounted& visit);
using VisitSale =
    std::function<bool(std::string_view month, std::string_view subject, const proto::MarketSale& sale)>;
// From one month on; `after` is a month and a subject key, "2023-05/event/…".
[[nodiscard]] ledger::Result<void> each_sale(const ledger::WriteBehind& rows, std::string_view currency,
                                             std::string_view from, std::string_view after,
                                             const VisitSale& visit);

// In the order of their keys.
using VisitChange = std::function<void(std::string_view month, std::string_view figure, std::int64_t change)>;
[[nodiscard]] ledger::Result<void> each_change(const ledger::WriteBehind& rows, const VisitChange& visit);
using VisitMonth =
    std::function<void(std::string_view currency, std::string_view month, const proto::MarketMonth& sales)>;
[[nodiscard]] ledger::Result<void> each_month(const ledger::WriteBehind& rows, const VisitMonth& visit);

}  // namespace circula::node::views
