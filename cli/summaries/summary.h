// Renders signing summaries from definitions/summaries/catalogue.json, in the output language. The README beside the
// catalogue specifies the templates; the JavaScript SDK must produce the same text.
#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "ledger/format/envelope.pb.h"

namespace circula::cli {

struct SubjectState {
  boost::json::object fields;  // empty if unknown
  bool unverified = false;
};

// Everything that a summary shows besides the record. All members are optional.
struct SummarySource {
  // The signer's own name for an organisation, or the oid itself.
  std::function<std::string(const std::string& oid)> alias = {};
  std::function<SubjectState(const std::string& subject)> state = {};
  // References typed by the user, by digest.
  std::map<std::string, std::string> texts = {};
};

struct Summary {
  std::string says;            // without the final full stop; empty if the record is unreadable
  std::string entry;           // "RIGHTS/1.transfer"
  boost::json::object fields;  // of the operation and the body around it
  bool routine = true;         // submitting needs no confirmation
};

[[nodiscard]] Summary words_of(const ledger::proto::Record& record, const SummarySource& source);

[[nodiscard]] bool has_summary_phrase(std::string_view name);
// Applies a built-in format or a phrase of the catalogue to a value.
[[nodiscard]] std::string summary_phrase(std::string_view format, const boost::json::value& value = {},
                                         const SummarySource& source = {}, const std::string& currency = {});

}  // namespace circula::cli
