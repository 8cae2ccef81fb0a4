// Serves the revisions that a decision offers: their files, documents and listings.
//
// Invariant: a request's path is only looked up in a revision's list, and never reaches the file system.
// Thread rule: read() from any thread. Each seller has a lane.
#pragma once

#include "services/common/lanes.h"
#include "services/connector/sender.h"

namespace circula::cli::connector {

inline constexpr std::size_t kViewedRevisionsMax = 100;

[[nodiscard]] boost::json::object revision_summary(const folders::Statement& statement);
// The field `folder` of /v1/access.
[[nodiscard]] boost::json::object folder_view(const OfferedFolder& offered);
class FolderReader {
 public:
  FolderReader(Site& site, Gate& gate, Sender& sender) : site_(site), gate_(gate), sender_(sender) {}

  // The request has the parameters `n` and, below the top directory, `path`.
  void read(const node::Request& request, const Gate::Pass& pass, const Sender::Answered& done);

 private:
  // Nothing if it has handed the request to the sender.
  [[nodiscard]] Result<std::optional<node::Response>> respond(const node::Request& request,
                                                              const Gate::Pass& pass,
                                                              const OfferedFolder& offered,
                                                              const Sender::Answered& done);
  // Reports a damaged list, which the recipient must not be told the path of.
  template <class T>
  [[nodiscard]] Result<T> checked(const OfferedFolder& offered, Result<T> read) {
    const std::string& id = offered.folder->id.id;
    site_.problems.report("lists/" + id, ProblemKind::kDamagedStore, id, read);
    return read ? std::move(read) : damaged_store();
  }

  Site& site_;
  Gate& gate_;
  Sender& sender_;
  service::Lanes lanes_{8};
};

}  // namespace circula::cli::connector
