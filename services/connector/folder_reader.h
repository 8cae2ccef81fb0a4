// Serves the revisions that a decision offers: their files, documents and listings.
//
// Invariant: a request's path is only looked up in a revision's list, and never reaches the file system.
// Thread rule: read() from any thread.
#pragma once

#include "services/connector/sender.h"

namespace circula::cli::connector {

// The field `folder` of /v1/access.
[[nodiscard]] boost::json::object folder_view(const OfferedFolder& offered);
// An HTML page for a directory, which is empty or ends with a slash. Nothing if it has no files.
[[nodiscard]] std::optional<std::string> listing_of(const folders::FileList& files,
                                                    std::string_view directory);

class FolderReader {
 public:
  FolderReader(Site& site, Gate& gate, Sender& sender) : site_(site), gate_(gate), sender_(sender) {}

  // The request has the parameters `n` and, below the top directory, `path`.
  void read(const node::Request& request, const Gate::Pass& pass, const Sender::Answered& done);

 private:
  // Nothing if it has handed the request to the sender.
  [[nodiscard]] Result<std::optional<node::Response>> respond(const node::Request& request,
                                                              const Gate::Pass& pass,
                                                              const Sender::Answered& done);
  // Valid until the next call.
  [[nodiscard]] Result<const folders::FileList*> files_of(const OfferedFolder& offered, std::uint32_t n);

  Site& site_;
  Gate& gate_;
  Sender& sender_;
  std::map<crypto::Digest, folders::FileList> lists_;  // by statement
  std::size_t listed_files_ = 0;
  node::Worker worker_{"folders"};
};

}  // namespace circula::cli::connector
