// Streams stored files, with byte ranges, and logs each transfer.
//
// Thread rule: send() from any thread. Whatever may wait for the disk runs on the sender's own threads.
#pragma once

#include <atomic>

#include "node/http/http_message.h"
#include "services/connector/gate.h"

namespace circula::cli::connector {

class Sender {
 public:
  using Answered = std::function<void(Result<node::Response>)>;

  Sender(Site& site, Gate& gate) : site_(site), gate_(gate) {}

  // The response is withdrawn as soon as the pass no longer entitles to this file, or the seller withdraws the file.
  // E_NOT_FOUND, E_QUOTA, E_UNAVAILABLE.
  void send(const node::Request& request, const Gate::Pass& pass, const OfferedFile& file, Answered done);

  [[nodiscard]] std::size_t downloads() const;
  [[nodiscard]] std::uint64_t bytes_sent() const { return bytes_sent_; }

 private:
  class Transfer;
  // A file that is being sent. It is checked in the store, because decisions are not refreshed without a node.
  struct Watch {
    std::string deal, title;
    crypto::Digest digest;
    std::atomic<bool> is_withdrawn = false;
  };

  [[nodiscard]] Result<std::shared_ptr<Watch>> watch(const Gate::Pass& pass, const Publication& publication);
  void find_withdrawals();
  [[nodiscard]] Result<node::Response> begin(const node::Request& request, const Gate::Pass& pass,
                                             const OfferedFile& file);

  Site& site_;
  Gate& gate_;
  mutable node::Mutex mutex_;
  std::map<std::string, std::size_t> downloads_ CIRCULA_GUARDED_BY(mutex_);  // by deal
  std::vector<std::weak_ptr<Watch>> watches_ CIRCULA_GUARDED_BY(mutex_);
  std::atomic<std::uint64_t> bytes_sent_ = 0;
  node::Worker logger_{"transfers"}, reader_{"read"}, opener_{"open"};
  node::Worker watcher_{"withdrawals", [this] { find_withdrawals(); }, kPollInterval};
};

}  // namespace circula::cli::connector
