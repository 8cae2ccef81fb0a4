#include "cli/read/title_restriction.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/subject_words.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "node/messages/message_json.h"

namespace circula::cli {

Result<std::string> add_restriction(NodeClient& client, Names& names, const std::string& path,
                                    boost::json::object& answer) {
  const bool can_be_sold =
      path.starts_with("asset/") || path.starts_with("product/") || path.starts_with("listing/");
  if (!can_be_sold || std::ranges::count(path, '/') != 1) return std::string();
  CIRCULA_TRY(const auto response, api::as<api::Restrictions>(client.get("/v1/restrictions?of=" + path)));
  const auto found = response.restrictions();
  if (found.empty()) return std::string();
  const auto restriction = found.front();
  answer["restriction"] = restriction.json();
  std::string ending = tr("It cannot be sold (reported by the node, unverified).\n");
  const auto freeze = restriction.freeze();
  if (freeze.empty())
    return tr("Currently BLOCKED, {}: {}.\n", code_text(restriction.code()),
              quoted_text(translated(node::detail_at(restriction)))) +
           ending;
  if (freeze.recall()) ending += tr("The order is a recall: licensees must erase the data.\n");
  const NameOf name_of = names_for_people(names);
  const std::string order = code_text(freeze.reg_order());
  const std::string regulator = name_of(freeze.regulator());
  if (!freeze.inherited())
    return tr("Currently FROZEN by regulatory order {} of {}.\n", order, regulator) + ending;
  return tr("Currently FROZEN through its source {} by regulatory order {} of {}.\n",
            name_of(freeze.target()), order, regulator) +
         ending;
}

}  // namespace circula::cli
