#include "services/connector/sender.h"

#include <fmt/core.h>
#include <sys/uio.h>
#include <boost/algorithm/string/erase.hpp>
#include <boost/json.hpp>

#include "client/nodes/subject_path.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/http/header_fields.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kDownloadsPerDealMax = 16;
constexpr std::uint64_t kPieceBytes = std::uint64_t{256} * 1024;

// 0 if the request's preconditions hold (RFC 9110, 13.2.2). If-Match compares strongly.
std::uint16_t precondition_status(const node::Request& request, const std::string& tag) {
  const std::string strong_tags = boost::erase_all_copy(std::string(request.header("if-match")), "W/" + tag);
  if (request.headers.contains("if-match") && !node::matches_entity_tag(strong_tags, tag)) return 412;
  return node::matches_entity_tag(request.header("if-none-match"), tag) ? 304 : 0;
}

}  // namespace

// One response. It occupies one of its deal's downloads for as long as it exists.
class Sender::Transfer : public std::enable_shared_from_this<Transfer> {
 public:
  Transfer(Sender& sender, Gate::Pass pass, OfferedFile file, std::shared_ptr<const Watch> watch,
           ledger::Descriptor descriptor, node::ByteRange range)
      : sender_(sender),
        pass_(std::move(pass)),
        file_(std::move(file)),
        watch_(std::move(watch)),
        descriptor_(std::move(descriptor)),
        range_(range),
        read_to_(range.begin) {
    const node::Lock lock(sender_.mutex_);
    ++sender_.downloads_[pass_.token.subject];
  }
  Transfer(const Transfer&) = delete;
  Transfer& operator=(const Transfer&) = delete;

  ~Transfer() {
    if (read_to_ != range_.begin) log();
    const node::Lock lock(sender_.mutex_);
    if (--sender_.downloads_[pass_.token.subject] == 0) sender_.downloads_.erase(pass_.token.subject);
  }

  [[nodiscard]] bool is_withdrawn() const {
    if (watch_->is_withdrawn) return true;
    const auto decision = sender_.gate_.check(pass_, &Decision::files);
    // Without a contract, a newer publication does not interrupt the older one.
    return !decision || (file_.milestone != 0 && std::ranges::count((*decision)->offered, file_.milestone,
                                                                    &OfferedFile::milestone) == 0);
  }

  // The server asks again only after it has written the previous piece.
  void next(const node::Deliver& deliver) {
    const std::uint64_t written = read_to_ - range_.begin;
    sender_.bytes_sent_ += written - std::exchange(sent_, written);
    if (read_to_ == range_.end) return deliver(std::nullopt);
    if (auto cached = read(RWF_NOWAIT)) return deliver(std::move(cached));
    sender_.reader_.post([self = shared_from_this(), deliver] { deliver(self->read(0)); });
  }

 private:
  std::optional<std::string> read(int flags) {
    std::string piece(std::min(kPieceBytes, range_.end - read_to_), '\0');
    const iovec buffer{piece.data(), piece.size()};
    const ssize_t bytes = ::preadv2(descriptor_.number(), &buffer, 1, static_cast<off_t>(read_to_), flags);
    if (bytes <= 0) return std::nullopt;
    piece.resize(static_cast<std::size_t>(bytes));
    read_to_ += piece.size();
    return piece;
  }

  void log() const {
    boost::json::object line{{"time", ledger::format_time(wall_seconds())},
                             {"subject", pass_.token.subject},
                             {"milestone", file_.milestone},
                             {"key", crypto::to_hex(pass_.token.key.view())},
                             {"digest", crypto::to_hex(file_.publication->digest.view())},
                             {"offset", range_.begin},
                             {"bytes", sent_},
                             {"complete", sent_ == range_.end - range_.begin}};
    sender_.logger_.post([&site = sender_.site_, line = std::move(line)] {
      site.problems.report("transfers", ProblemKind::kDamagedStore, "", site.store.log_transfer(line));
    });
  }

  Sender& sender_;
  const Gate::Pass pass_;
  const OfferedFile file_;
  const std::shared_ptr<const Watch> watch_;
  const ledger::Descriptor descriptor_;
  const node::ByteRange range_;
  std::uint64_t read_to_, sent_ = 0;
};

void Sender::send(const node::Request& request, const Gate::Pass& pass, const OfferedFile& file,
                  Answered done) {
  opener_.post([this, request, pass, file, done = std::move(done)] { done(begin(request, pass, file)); });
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

Result<node::Response> Sender::begin(const node::Request& request, const Gate::Pass& pass,
                                     const OfferedFile& file) {
  const Publication& publication = *file.publication;
  {
    const node::Lock lock(mutex_);
    if (const auto running = downloads_.find(pass.token.subject);
        running != downloads_.end() && running->second >= kDownloadsPerDealMax)
      return error(Code::E_QUOTA,
                   UserMessage("a deal can have at most {} downloads at a time", kDownloadsPerDealMax));
  }
  const std::string hex = crypto::to_hex(publication.digest.view()), tag = "\"" + hex + "\"";
  CIRCULA_TRY(auto watched, watch(pass, publication));
  auto descriptor = site_.store.open(publication);
  site_.problems.report(hex, ProblemKind::kDamagedStore, pass.token.subject, descriptor);
  if (!descriptor) return damaged_store();

  const std::uint64_t size = publication.size_bytes;
  const bool is_same_file = !request.headers.contains("if-range") || request.header("if-range") == tag;
  const auto wanted = node::selected_range(is_same_file ? request.header("range") : "", size);
  node::Response response;
  response.headers = {{"Accept-Ranges", "bytes"}, {"ETag", tag}};
  if (const std::uint16_t status = precondition_status(request, tag); status != 0) {
    response.status = status;
    return response;
  }
  if (wanted && wanted->begin == wanted->end) {
    response.status = 416;
    response.headers.emplace_back("Content-Range", fmt::format("bytes */{}", size));
    return response;
  }
  const node::ByteRange range = wanted.value_or(node::ByteRange{0, size});
  if (wanted) {
    response.status = 206;
    response.headers.emplace_back("Content-Range",
                                  fmt::format("bytes {}-{}/{}", range.begin, range.end - 1, size));
  }
  response.content_type = "application/octet-stream";
  response.headers.emplace_back("Content-Disposition", service::attachment_named(publication.name));
  const auto transfer =
      std::make_shared<Transfer>(*this, pass, file, std::move(watched), std::move(*descriptor), range);
  response.stream_bytes = range.end - range.begin;
  response.stream = [transfer](const node::Deliver& deliver) { transfer->next(deliver); };
  response.is_withdrawn = [transfer] { return transfer->is_withdrawn(); };
  return response;
}

std::size_t Sender::downloads() const {
  const node::Lock lock(mutex_);
  std::size_t all = 0;
  for (const auto& [deal, running] : downloads_) all += running;
  return all;
}

}  // namespace circula::cli::connector
