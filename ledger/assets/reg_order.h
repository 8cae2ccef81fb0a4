// Record 33 REG_ORDER, since rules 2: a regulator stops a title, all titles to some data, or the money of an organisation,
// and lifts that again.
//
// Of what is stopped nothing new is ordered, delivered or settled, no right moves, and what is on hold stays there. Each
// refusal names the order (E_FROZEN).
//
// Invariant (I29): between the order and its end nothing of its target moves.
#pragma once

#include <optional>

#include "ledger/assets/reg_order.pb.h"
#include "ledger/assets/registered.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kRegOrderFamily;

inline constexpr std::uint16_t kEffectRegOrder = 3301;

// That an asset or a product is stopped, by itself or with all titles to its data: E_FROZEN. Nothing is under rules 1.
[[nodiscard]] Result<void> check_not_frozen(Execution& execution, const ShortId& subject,
                                            const std::string& field);
// The same of all titles to some data.
[[nodiscard]] Result<void> check_data_not_frozen(Execution& execution, const std::string& data,
                                                 const std::string& field);
// The same of what a deal off the exchange is about: an asset, or the newest version of a product.
[[nodiscard]] Result<void> check_sold_not_frozen(Execution& execution, const std::string& subject,
                                                 const std::string& field);
// The same of a product's version, with everything that it is made of.
[[nodiscard]] Result<void> check_version_not_frozen(Execution& execution, const ShortId& product,
                                                    std::uint32_t version, const std::string& field);

struct Freeze {
  std::string target;     // the frozen title: "as-…" or "pd-…"
  std::string reg_order;  // 16 bytes
  std::string regulator;
  bool inherited = false;  // the target is a source of the product
};
// The freeze order that check_version_not_frozen() reports. An asset has version 0.
[[nodiscard]] std::optional<Freeze> find_freeze(Execution& execution, const ShortId& subject,
                                                std::uint32_t version);

}  // namespace circula::ledger
