// Connects signing summaries and refusals to the signer's aliases, trust policy and node.
#pragma once

#include <boost/json/array.hpp>
#include <memory>

#include "cli/shell/shell.h"
#include "cli/summaries/name_proofs.h"
#include "client/nodes/names.h"

namespace circula::cli {

struct Telling : SummarySource {
  std::shared_ptr<NameProofs> proofs;
  // The node's unverified fields at a path below /v1/subjects. Unset when offline.
  std::function<boost::json::object(const std::string& path)> reported;
  // The dry run of each record. Empty when offline, or if the node refuses it.
  std::function<boost::json::array(const DraftFile& draft)> predicted = [](const DraftFile&) {
    return boost::json::array();
  };

  [[nodiscard]] std::string organisation(const std::string& oid) const {
    return summary_phrase("org", boost::json::string(oid), *this);
  }
};

// `names` must outlive the result.
[[nodiscard]] Telling telling_of(Names& names);
[[nodiscard]] Telling offline_telling(Shell& shell, const Home& home);

// Replaces the organisation codes in an English message with names.
[[nodiscard]] std::string with_names(std::string_view text, const Telling& telling);
[[nodiscard]] ledger::Error with_names(ledger::Error refusal, const Telling& telling);

}  // namespace circula::cli
