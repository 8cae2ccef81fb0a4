#include "node/api/health_view.h"

#include "node/api/views.h"
#include "node/messages/message_json.h"

namespace circula::node::api {

namespace json = boost::json;

json::object words_view(const Words& words) { return {{"en", words.english}, {"zh", words.chinese}}; }

json::object summary_view(const Summary& summary) {
  json::object view = words_view(summary.words);
  view["state"] = word_of(summary.state);
  return view;
}

json::object finding_view(const Finding& finding) {
  json::object view{{"finding", word_of(finding.kind)}, {"node_id", finding.node}};
  put_time(view, "since", finding.since_ms);
  if (finding.until_ms != 0) put_time(view, "until", finding.until_ms);
  view["text"] = finding.text.text();
  view["message"] = message_json(finding.text);
  view["remedy"] = finding.remedy.text();
  view["remedy_message"] = message_json(finding.remedy);
  if (!finding.command.empty()) view["command"] = finding.command;
  if (const auto& recovery = finding.recovery) {
    view["recovery"] = json::object{{"institution", recovery->institution},
                                    {"exchange", recovery->exchange},
                                    {"public_key", recovery->public_key}};
  }
  return view;
}

}  // namespace circula::node::api
