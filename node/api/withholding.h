// Keeps withheld texts out of responses (docs/operations/withholding.md). The filter works on the finished JSON of
// every route, so a new route cannot forget it.
//
// Thread rule: any thread. A response is filtered on the thread that built it, at its reader's expense.
#pragma once

#include "node/api/context.h"
#include "node/views/card_index.h"

namespace circula::node::api {

// Null if the caller receives everything.
[[nodiscard]] std::shared_ptr<const WithheldTexts> texts_withheld_from(
    const Context& context, const std::optional<crypto::PublicKey>& key);

// Replaces the texts in the route's responses. A route whose errors include E_WITHHELD returns that instead.
void withhold_texts(Route& route, const ContextPtr& context);

// Selects the subjects that a search must omit, because a match would reveal the words of a withheld text.
[[nodiscard]] views::Withholding withheld_from_search(const Context& context, const Request& request);

}  // namespace circula::node::api
