// A caller whose session has ended must not be answered as a visitor: it would take the shorter list for the whole.
#pragma once

#include "node/http/route_table.h"

namespace circula::node::api {

// Makes a public route return E_SESSION to an expired or unknown token, unless it is listed as answering everybody alike.
void refuse_dead_tokens(Route& route);

}  // namespace circula::node::api
