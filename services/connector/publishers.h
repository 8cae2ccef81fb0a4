// Decides who may upload to a hosting connector. As in judge.h, a node's word suffices to refuse, but the key's owner and
// usage must be proven.
#pragma once

#include "services/connector/site.h"
#include "services/connector/token.h"

namespace circula::cli::connector {

struct Publisher {
  std::string seller;
  bool is_executive = false;
  std::uint32_t versions = 0;  // of the token's product; 0 without one
};

[[nodiscard]] Result<Publisher> admit_publisher(Site& site, NodeClient& client, const Token& token);
// E_TERMS for personal data.
[[nodiscard]] Result<void> check_hostable(NodeClient& client, const folders::FolderId& id);

}  // namespace circula::cli::connector
