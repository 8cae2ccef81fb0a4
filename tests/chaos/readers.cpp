#include "tests/chaos/readers.h"

#include <boost/json.hpp>
#include <optional>

#include "client/nodes/node_client.h"
#include "crypto/encoding.h"
#include "node/http/http_client.h"
#include "tests/attack/draw.h"

namespace circula::chaos {
namespace {

using std::chrono::milliseconds;

constexpr std::size_t kReaders = 3;
constexpr milliseconds kReadPace{100};
constexpr milliseconds kReadTimeout{1'000};  // of a node that is stopped, and so of the reader that asked it
constexpr std::uint64_t kCheckpointOneIn = 4;

e2e::SteadyTime now() { return std::chrono::steady_clock::now(); }

// Of a node that answers with 200.
struct Answer {
  boost::json::object object;
  std::uint64_t size = 0;  // Ledger-Seq
};

std::optional<Answer> get_answer(const std::string& url, const std::string& target,
                                 const node::HttpHeaders& headers) {
  auto client =
      node::HttpClient::make({.url = url, .connect_timeout = kReadTimeout, .timeout = kReadTimeout});
  if (!client) return std::nullopt;
  const auto reply = client->get(target, headers);
  if (!reply || reply->status != 200) return std::nullopt;
  boost::system::error_code failed;
  boost::json::value value = boost::json::parse(reply->body, failed);
  const auto size = reply->headers.find("ledger-seq");
  if (failed || !value.is_object() || size == reply->headers.end()) return std::nullopt;
  return Answer{std::move(value.get_object()), crypto::u64_from_decimal(size->second).value()};
}

}  // namespace

Readers::Readers(std::vector<std::string> urls, std::size_t voters, const e2e::ClientLoad& load,
                 std::uint64_t seed)
    : urls_(std::move(urls)), voters_(voters), load_(load) {
  for (std::size_t number = 0; number < kReaders; ++number)
    threads_.emplace_back([this, seed, number] { run(seed + number); });
}

void Readers::stop() {
  stopping_ = true;
  threads_.clear();
}

void Readers::run(std::uint64_t seed) {
  attack::Draw draw(seed);
  while (!stopping_) {
    const bool answered = draw.one_in(kCheckpointOneIn) ? read_checkpoint(draw.below(urls_.size()))
                                                        : read_record(draw.below(voters_));
    if (!answered) ++unanswered_;
    std::this_thread::sleep_for(kReadPace);
  }
}

bool Readers::read_record(std::size_t node) {
  Read read;
  read.began = now();
  const auto newest = load_.newest();  // also whatever was acknowledged just before
  if (!newest) return true;
  read.record = newest->line.record;
  read.index = newest->line.index;
  const auto answer =
      get_answer(urls_[node], "/v1/records/" + read.record + "/status", {{"Ledger-Min-Seq", "latest"}});
  if (!answer) return false;
  const boost::json::array& records = cli::array_at(answer->object, "records");
  for (const boost::json::value& row : records) read.answered = cli::text_at(row.get_object(), "index");
  read.size = answer->size;
  read.ended = now();
  const std::lock_guard lock(mutex_);
  reads_.push_back(std::move(read));
  return true;
}

bool Readers::read_checkpoint(std::size_t node) {
  const auto answer = get_answer(urls_[node], "/v1/status", {});
  if (!answer) return false;
  const boost::json::object& checkpoint = cli::object_at(answer->object, "checkpoint");
  const std::lock_guard lock(mutex_);
  checkpoints_.push_back({node, cli::number_at(checkpoint, "size"), cli::text_at(checkpoint, "root")});
  return true;
}

}  // namespace circula::chaos
