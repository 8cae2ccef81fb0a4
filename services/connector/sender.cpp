#include "services/connector/sender.h"

#include <fmt/core.h>
#include <boost/algorithm/string/erase.hpp>
#include <boost/json.hpp>

#include "client/nodes/subject_path.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/http/header_fields.h"
#include "node/runtime/clock.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kDownloadsPerDealMax = 16;
constexpr std::size_t kWaitingPerDealMax = 256;
constexpr std::uint64_t kWaitMs = 30'000;
constexpr std::size_t kBucketReaders = 8;

Error too_many_downloads() {
  return error(Code::E_QUOTA,
               UserMessage("a deal can have at most {} downloads at a time", kDownloadsPerDealMax));
}

// 0 if the request's preconditions hold (RFC 9110, 13.2.2). If-Match compares strongly.
std::uint16_t precondition_status(const node::Request& request, const std::string& tag) {
  const std::string strong_tags = boost::erase_all_copy(std::string(request.header("if-match")), "W/" + tag);
  if (request.headers.contains("if-match") && !node::matches_entity_tag(strong_tags, tag)) return 412;
  return node::matches_entity_tag(request.header("if-none-match"), tag) ? 304 : 0;
}

// Fills in the status and headers, and returns the bytes to send, if there are any.
std::optional<node::ByteRange> describe(const node::Request& request, const Parcel& parcel,
                                        node::Response& response) {
  const std::string tag = "\"" + crypto::to_hex(parcel.digest.view()) + "\"";
  const std::uint64_t size = parcel.size_bytes;
  const bool is_same_file = !request.headers.contains("if-range") || request.header("if-range") == tag;
  const auto wanted = node::selected_range(is_same_file ? request.header("range") : "", size);
  response.headers = {{"Accept-Ranges", "bytes"}, {"ETag", tag}};
  if (parcel.modified_s) response.headers.emplace_back("Last-Modified", node::http_date(*parcel.modified_s));
  if (const std::uint16_t status = precondition_status(request, tag); status != 0) {
    response.status = status;
    return std::nullopt;
  }
  if (wanted && wanted->begin == wanted->end) {
    response.status = 416;
    response.headers.emplace_back("Content-Range", fmt::format("bytes */{}", size));
    return std::nullopt;
  }
  if (wanted) {
    response.status = 206;
    response.headers.emplace_back("Content-Range",
                                  fmt::format("bytes {}-{}/{}", wanted->begin, wanted->end - 1, size));
  }
  response.content_type = "application/octet-stream";
  response.headers.emplace_back("Content-Disposition",
                                parcel.name.empty() ? "attachment" : service::attachment_named(parcel.name));
  return wanted.value_or(node::ByteRange{0, size});
}

}  // namespace

// One response. It occupies one of its deal's downloads for as long as it exists.
class Sender::Transfer : public std::enable_shared_from_this<Transfer> {
 public:
  Transfer(Sender& sender, const Order& order, folders::Content content, node::ByteRange range)
      : sender_(sender),
        pass_(order.pass),
        parcel_(order.parcel),
        content_(std::move(content)),
        range_(range),
        read_to_(range.begin) {
    const node::Lock lock(sender_.mutex_);
    ++sender_.lines_[pass_.token.subject].running;
  }
  Transfer(const Transfer&) = delete;
  Transfer& operator=(const Transfer&) = delete;

  ~Transfer() {
    if (read_to_ != range_.begin) log();
    const node::Lock lock(sender_.mutex_);
    const std::string& deal = pass_.token.subject;
    Line& line = sender_.lines_[deal];
    --line.running;
    if (!line.waiting.empty())
      sender_.opener_.post([&sender = sender_, deal] { sender.serve_line(deal); });
    else if (line.running == 0)
      sender_.lines_.erase(deal);
  }

  [[nodiscard]] const folders::Content& content() const { return content_; }

  [[nodiscard]] bool is_withdrawn() const {
    const auto decision = sender_.gate_.check(pass_, &Decision::files);
    return !decision || !parcel_.is_offered(**decision);
  }

  // Waits for the disk or the bucket.
  [[nodiscard]] Result<void> read_ahead() {
    auto piece = content_.read(read_to_, range_.end);
    const bool is_outage = !piece && piece.error().code == Code::E_UNAVAILABLE;
    Problems& problems = sender_.site_.problems;
    if (content_.is_remote())
      problems.report("bucket", ProblemKind::kBucket, "", is_outage ? piece.error() : Result<void>());
    if (is_outage) return error(Code::E_UNAVAILABLE, "the connector cannot reach its storage");
    problems.report(crypto::to_hex(parcel_.digest.view()), ProblemKind::kDamagedStore, pass_.token.subject,
                    piece);
    if (!piece) return damaged_store();
    ahead_ = std::move(*piece);
    return {};
  }

  // The server asks again only after it has written the previous piece.
  void next(const node::Deliver& deliver) {
    const std::uint64_t written = read_to_ - range_.begin;
    sender_.bytes_sent_ += written - std::exchange(sent_, written);
    if (read_to_ == range_.end) return deliver(std::nullopt);
    if (ahead_.empty()) ahead_ = content_.read_cached(read_to_, range_.end);
    if (!ahead_.empty()) return deliver(take_piece());
    sender_.reader_for(content_).post([self = shared_from_this(), deliver] {
      deliver(self->read_ahead() ? std::optional(self->take_piece()) : std::nullopt);
    });
  }

 private:
  std::string take_piece() {
    read_to_ += ahead_.size();
    return std::exchange(ahead_, {});
  }

  void log() const {
    boost::json::object line{{"time", ledger::format_time(wall_seconds())}, {"subject", pass_.token.subject}};
    line.insert(parcel_.logged.begin(), parcel_.logged.end());
    line.insert({{"key", crypto::to_hex(pass_.token.key.view())},
                 {"digest", crypto::to_hex(parcel_.digest.view())},
                 {"offset", range_.begin},
                 {"bytes", sent_},
                 {"complete", sent_ == range_.end - range_.begin}});
    sender_.logger_.post([&site = sender_.site_, line = std::move(line)] {
      site.problems.report("transfers", ProblemKind::kDamagedStore, "", site.store.log_transfer(line));
    });
  }

  Sender& sender_;
  const Gate::Pass pass_;
  const Parcel parcel_;
  const folders::Content content_;
  const node::ByteRange range_;
  std::uint64_t read_to_, sent_ = 0;
  std::string ahead_;  // starts at read_to_
};

Sender::Sender(Site& site, Gate& gate) : site_(site), gate_(gate) {
  for (std::size_t n = 0; n < kBucketReaders && !site.config.bucket.url.empty(); ++n)
    bucket_readers_.emplace_back("bucket");
}

// A transfer that ends on one worker posts to others, so all stop before any is destroyed.
Sender::~Sender() {
  watcher_.stop();
  opener_.stop();
  for (node::Worker& reader : bucket_readers_) reader.stop();
  reader_.stop();
}

node::Worker& Sender::reader_for(const folders::Content& content) {
  if (!content.is_remote() || bucket_readers_.empty()) return reader_;
  return bucket_readers_[remote_reads_++ % bucket_readers_.size()];
}

void Sender::send(const node::Request& request, const Gate::Pass& pass, Parcel parcel, Answered done) {
  opener_.dispatch([this, order = Order{request, pass, std::move(parcel), std::move(done),
                                        node::mono_ms()}]() mutable { enqueue(std::move(order)); });
}

void Sender::send(const node::Request& request, const Gate::Pass& pass, const OfferedFile& file,
                  Answered done) {
  opener_.post([this, request, pass, file, done = std::move(done)] {
    const Publication& publication = *file.publication;
    const auto watched = watch(pass, publication);
    if (!watched) return done(watched.error());
    Parcel parcel{
        publication.name, publication.digest, publication.size_bytes, {}, {{"milestone", file.milestone}}};
    parcel.open = [this, publication]() -> Result<folders::Content> {
      CIRCULA_TRY(auto descriptor, site_.store.open(publication));
      return folders::Content(std::move(descriptor));
    };
    // Without a contract, a newer publication does not interrupt the older one.
    parcel.is_offered = [watch = *watched, n = file.milestone](const Decision& decision) {
      return !watch->is_withdrawn &&
             (n == 0 || std::ranges::count(decision.offered, n, &OfferedFile::milestone) != 0);
    };
    enqueue({request, pass, std::move(parcel), done});
  });
}

void Sender::enqueue(Order order) {
  const std::string deal = order.pass.token.subject;
  Answered refuse;
  {
    const node::Lock lock(mutex_);
    Line& line = lines_[deal];
    if (order.parcel.may_wait ? line.waiting.size() >= kWaitingPerDealMax
                              : line.running >= kDownloadsPerDealMax)
      refuse = order.done;
    else
      line.waiting.push_back(std::move(order));
  }
  refuse ? refuse(too_many_downloads()) : serve_line(deal);
}

void Sender::serve_line(const std::string& deal) {
  for (;;) {
    std::optional<Order> order;
    bool has_room = false;
    {
      const node::Lock lock(mutex_);
      Line& line = lines_[deal];
      if (line.waiting.empty() && line.running == 0) return (void)lines_.erase(deal);
      has_room = line.running < kDownloadsPerDealMax;
      if (line.waiting.empty() || (!has_room && node::mono_ms() < line.waiting.front().arrived_ms + kWaitMs))
        return;
      order = std::move(line.waiting.front());
      line.waiting.pop_front();
    }
    has_room ? begin(*order) : order->done(too_many_downloads());
  }
}

void Sender::end_long_waits() {
  const node::Lock lock(mutex_);
  for (const auto& [deal, line] : lines_) {
    if (!line.waiting.empty()) opener_.post([this, id = deal] { serve_line(id); });
  }
}

Result<std::shared_ptr<Sender::Watch>> Sender::watch(const Gate::Pass& pass, const Publication& publication) {
  CIRCULA_TRY(const auto decision, gate_.check(pass, &Decision::files));
  const auto is_served = site_.store.serves(pass.token.subject, decision->title, publication.digest);
  if (!is_served) return damaged_store();
  if (!*is_served) return withdrawn_file();
  std::shared_ptr<Watch> watched(new Watch{pass.token.subject, decision->title, publication.digest});
  const node::Lock lock(mutex_);
  watches_.push_back(watched);
  return watched;
}

void Sender::find_withdrawals() {
  std::vector<std::shared_ptr<Watch>> running;
  {
    const node::Lock lock(mutex_);
    for (const std::weak_ptr<Watch>& one : watches_) {
      if (auto watched = one.lock()) running.push_back(std::move(watched));
    }
    watches_.assign(running.begin(), running.end());
  }
  for (const std::shared_ptr<Watch>& one : running) {
    const auto is_served = site_.store.serves(one->deal, one->title, one->digest);
    if (is_served && !*is_served) one->is_withdrawn = true;
  }
}

void Sender::begin(const Order& order) {
  // It may have waited.
  if (const auto decision = gate_.check(order.pass, &Decision::files); !decision)
    return order.done(decision.error());
  auto content = order.parcel.open();
  if (!content || !content->is_remote())
    site_.problems.report(crypto::to_hex(order.parcel.digest.view()), ProblemKind::kDamagedStore,
                          order.pass.token.subject, content);
  if (!content) return order.done(damaged_store());
  node::Response response;
  const auto range = describe(order.request, order.parcel, response);
  if (!range) return order.done(std::move(response));

  const auto transfer = std::make_shared<Transfer>(*this, order, std::move(*content), *range);
  response.stream_bytes = range->end - range->begin;
  response.stream = [transfer](const node::Deliver& deliver) { transfer->next(deliver); };
  response.is_withdrawn = [transfer] { return transfer->is_withdrawn(); };
  if (!transfer->content().is_remote() || order.request.is_head) return order.done(std::move(response));
  // Once the header is sent, an outage could only break the connection.
  reader_for(transfer->content()).post([transfer, response = std::move(response), done = order.done] {
    const auto read = transfer->read_ahead();
    read ? done(response) : done(read.error());
  });
}

std::size_t Sender::downloads() const {
  const node::Lock lock(mutex_);
  std::size_t all = 0;
  for (const auto& [deal, line] : lines_) all += line.running;
  return all;
}

}  // namespace circula::cli::connector
