#include "client/drafts/dry_run.h"

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {

Result<boost::json::array> dry_run_each(NodeClient& client, const DraftFile& draft, Freshness freshness) {
  CIRCULA_TRY(const auto keys, draft.required());
  DraftFile stand_in = draft;
  for (const PublicKey& key : keys) stand_in.signatures[key] = Signature{};
  CIRCULA_TRY(const Bytes envelope, stand_in.seal());
  const std::string chain = crypto::to_hex(draft.chain_id.view());
  CIRCULA_TRY(const auto answer, client.post_bytes("/v1/dryrun?chain=" + chain, envelope, freshness));
  return array_at(answer, "records");
}

bool leaves_the_check_open(const Error& failure) {
  return failure.code == Code::E_QUOTA || failure.code == Code::E_UNAVAILABLE ||
         failure.code == Code::E_STORAGE_CORRUPT || failure.code == Code::E_STORAGE_FAILED;
}

}  // namespace circula::cli
