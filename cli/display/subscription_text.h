// A subscription's state as a sentence.
#pragma once

#include "client/nodes/responses.h"

namespace circula::cli {

[[nodiscard]] std::string subscription_text(api::Subscription subscription);

}  // namespace circula::cli
