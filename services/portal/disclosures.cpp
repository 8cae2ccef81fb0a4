#include "services/portal/disclosures.h"

#include <boost/json.hpp>
#include <set>
#include <thread>

#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli::portal {
namespace {

Result<void> mark_documents_of(NodeClient& client, const std::string& subject,
                               std::vector<UploadUse>& uploads) {
  CIRCULA_TRY(const auto readers,
              api::as<api::Readers>(client.get("/v1/readers?documents=1&of=" + percent_encoded(subject))));
  for (const auto& item : readers.documents()) {
    const std::string digest = item.digest();
    for (UploadUse& upload : uploads) {
      if (upload.digest == digest && upload.used_by.empty() &&
          std::ranges::count(item.signers(), upload.owner) != 0)
        upload.used_by = subject;
    }
  }
  return {};
}

using Names = std::set<std::string, std::less<>>;

bool mentions(const boost::json::value& value, const Names& names) {
  if (const auto* object = value.if_object())
    return std::ranges::any_of(*object, [&](const auto& member) { return mentions(member.value(), names); });
  if (const auto* array = value.if_array())
    return std::ranges::any_of(*array, [&](const auto& item) { return mentions(item, names); });
  return value.is_string() && names.contains(std::string_view(value.get_string()));
}

// Takes a quarter of the time, because the running portal shares the operator's budget on the node.
Result<boost::json::object> changes_after(NodeClient& client, const std::string& cursor) {
  const auto began = std::chrono::steady_clock::now();
  CIRCULA_TRY(auto page, api::as<api::Changes>(
                             client.get("/v1/changes?limit=1000" + (cursor.empty() ? "" : "&after=" + cursor),
                                        Freshness::kLatest)));
  if (page.more()) std::this_thread::sleep_for(3 * (std::chrono::steady_clock::now() - began));
  return page;
}

// An applicant signs no record.
bool is_sought(const UploadUse& upload) { return upload.used_by.empty() && ledger::check_oid(upload.owner); }

}  // namespace

Result<void> find_disclosures(NodeClient& client, std::vector<UploadUse>& uploads) {
  Names digests, owners, checked;
  for (const UploadUse& upload : uploads) {
    digests.insert(upload.digest);
    owners.insert(upload.owner);
  }
  for (std::string cursor; std::ranges::any_of(uploads, &is_sought);) {
    CIRCULA_TRY(const auto page, api::as<api::Changes>(changes_after(client, cursor)));
    for (const auto& change : page.changes()) {
      const std::string subject = change.subject();
      // A signature request has its digests in an encoded draft.
      if (mentions(change.json(), subject.starts_with("approval/") ? owners : digests) &&
          checked.insert(subject).second) {
        CIRCULA_TRY(mark_documents_of(client, subject, uploads));
      }
    }
    if (!page.more()) break;
    cursor = std::to_string(page.after());
  }
  return {};
}

}  // namespace circula::cli::portal
