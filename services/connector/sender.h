// Streams stored files, with byte ranges, and logs each transfer.
//
// Thread rule: send() from any thread.
#pragma once

#include <atomic>
#include <deque>

#include "node/http/http_message.h"
#include "services/connector/gate.h"

namespace circula::cli::connector {

// A file to send.
struct Parcel {
  std::string name;         // empty if the URL alone names it
  crypto::Digest digest{};  // its entity tag
  std::uint64_t size_bytes = 0;
  std::optional<Seconds> modified_s = {};
  boost::json::object logged = {};  // identifies it in the transfer log
  std::function<Result<folders::Content>()> open = {};
  std::function<bool(const Decision&)> is_offered = {};
  bool may_wait = false;  // for one of the deal's other downloads to end
};

class Sender {
 public:
  using Answered = std::function<void(Result<node::Response>)>;

  Sender(Site& site, Gate& gate);
  Sender(const Sender&) = delete;
  Sender& operator=(const Sender&) = delete;
  ~Sender();

  // The response is withdrawn as soon as the pass no longer entitles to the file. The caller may have to wait for the
  // disk. E_QUOTA, E_UNAVAILABLE.
  void send(const node::Request& request, const Gate::Pass& pass, Parcel parcel, Answered done);
  // It is also withdrawn if the seller withdraws the file. Never waits. E_NOT_FOUND.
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

  struct Order {
    node::Request request;
    Gate::Pass pass;
    Parcel parcel;
    Answered done;
    std::uint64_t arrived_ms = 0;
  };
  struct Line {
    std::size_t running = 0;
    std::deque<Order> waiting;
  };

  [[nodiscard]] Result<std::shared_ptr<Watch>> watch(const Gate::Pass& pass, const Publication& publication);
  void find_withdrawals();
  void end_long_waits();
  // These run on opener_.
  void enqueue(Order order);
  void serve_line(const std::string& deal);
  void begin(const Order& order);
  [[nodiscard]] node::Worker& reader_for(const folders::Content& content);

  Site& site_;
  Gate& gate_;
  mutable node::Mutex mutex_;
  std::map<std::string, Line> lines_ CIRCULA_GUARDED_BY(mutex_);  // by deal
  std::vector<std::weak_ptr<Watch>> watches_ CIRCULA_GUARDED_BY(mutex_);
  std::atomic<std::uint64_t> bytes_sent_ = 0;
  std::atomic<std::size_t> remote_reads_ = 0;
  node::Worker logger_{"transfers"}, reader_{"read"}, opener_{"open"};
  std::deque<node::Worker> bucket_readers_;
  node::Worker watcher_{"withdrawals",
                        [this] {
                          find_withdrawals();
                          end_long_waits();
                        },
                        kPollInterval};
};

}  // namespace circula::cli::connector
