// Record 20 DELIVERY: the seller delivers a milestone.
//
// It starts when the money is held and the licence runs; the first start of a contract makes the licence
// active, and the hold no longer expires. When it is complete the buyer has the contract's acceptance days to
// judge it (acceptance.h). That the buyer acknowledges what came is a statement of its own: nothing waits for
// it, so a silent buyer stops nobody.
#pragma once

#include "ledger/state/registry.h"
#include "ledger/trade/delivery.pb.h"

namespace circula::ledger {

extern const Family kDeliveryFamily;

inline constexpr std::uint16_t kRecordDelivery = 20;
inline constexpr std::uint16_t kEffectDeliveryStarted = 2001;
inline constexpr std::uint16_t kEffectDeliveryCompleted = 2003;
inline constexpr std::uint16_t kEffectDeliveryAcknowledged = 2004;
// A connector records itself as the provider_process "connector:HOST:PORT".
inline constexpr std::string_view kConnectorProcessPrefix = "connector:";
inline constexpr std::size_t kProcessNameBytesMax = 64;

}  // namespace circula::ledger
