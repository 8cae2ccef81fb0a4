// circula-etcd-load ENDPOINT,... CLIENTS PUTS SECONDS: a closed loop of puts of 300 bytes, PUTS of them a
// transaction unless that is 1. Answers as `circula bench --json` does, with the same percentiles.
//
// Clients share one connection to each endpoint, and one thread serves them all: they leave the processor to etcd.
#include <grpcpp/grpcpp.h>

#include <boost/json.hpp>
#include <chrono>
#include <cstdio>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "demo/bench/bench_report.h"
#include "etcd_kv.grpc.pb.h"

namespace circula::bench {
namespace {

using Clock = std::chrono::steady_clock;
namespace kv = etcdserverpb;

constexpr std::size_t kValueBytes = 300;

struct Result {
  std::vector<std::uint64_t> latencies_us;
  std::uint64_t puts = 0;
  std::string failure;
};

// One at a time; its address is the tag of its call.
class Client {
 public:
  Client(std::size_t number, std::size_t puts, const std::shared_ptr<grpc::Channel>& channel)
      : prefix_("bench/" + std::to_string(number) + "/"), puts_(puts), kv_(kv::KV::NewStub(channel)) {}

  void send(grpc::CompletionQueue& queue) {
    context_ = std::make_unique<grpc::ClientContext>();
    began_ = Clock::now();
    if (puts_ == 1) {
      kv::PutRequest put;
      fill(put);
      put_ = kv_->AsyncPut(context_.get(), put, &queue);
      put_->Finish(&put_answer_, &status_, this);
      return;
    }
    kv::TxnRequest transaction;
    for (std::size_t at = 0; at < puts_; ++at) fill(*transaction.add_success()->mutable_request_put());
    transaction_ = kv_->AsyncTxn(context_.get(), transaction, &queue);
    transaction_->Finish(&transaction_answer_, &status_, this);
  }

  void count(Result& result) const {
    if (!status_.ok()) result.failure = status_.error_message();
    const auto took = std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - began_);
    result.latencies_us.push_back(static_cast<std::uint64_t>(took.count()));
    result.puts += puts_;
  }

 private:
  void fill(kv::PutRequest& put) {
    put.set_key(prefix_ + std::to_string(next_++));
    put.set_value(std::string(kValueBytes, 'x'));
  }

  std::string prefix_;
  std::size_t puts_;
  std::uint64_t next_ = 0;
  std::unique_ptr<kv::KV::Stub> kv_;
  std::unique_ptr<grpc::ClientContext> context_;
  std::unique_ptr<grpc::ClientAsyncResponseReader<kv::PutResponse>> put_;
  std::unique_ptr<grpc::ClientAsyncResponseReader<kv::TxnResponse>> transaction_;
  kv::PutResponse put_answer_;
  kv::TxnResponse transaction_answer_;
  grpc::Status status_;
  Clock::time_point began_;
};

std::vector<std::shared_ptr<grpc::Channel>> connect(const std::string& endpoints) {
  std::vector<std::shared_ptr<grpc::Channel>> channels;
  std::istringstream list(endpoints);
  for (std::string endpoint; std::getline(list, endpoint, ',');)
    channels.push_back(grpc::CreateChannel(endpoint, grpc::InsecureChannelCredentials()));
  return channels;
}

Result load(std::vector<std::unique_ptr<Client>>& clients, std::chrono::seconds duration) {
  Result result;
  grpc::CompletionQueue queue;
  const auto end = Clock::now() + duration;
  for (const auto& client : clients) client->send(queue);
  for (std::size_t open = clients.size(); open > 0;) {
    void* tag = nullptr;
    bool ok = false;
    if (!queue.Next(&tag, &ok)) break;
    Client& client = *static_cast<Client*>(tag);
    client.count(result);
    if (result.failure.empty() && Clock::now() < end) {
      client.send(queue);
    } else {
      --open;
    }
  }
  return result;
}

int run(const std::string& endpoints, std::size_t count, std::size_t puts, std::chrono::seconds duration) {
  const auto channels = connect(endpoints);
  std::vector<std::unique_ptr<Client>> clients;
  for (std::size_t at = 0; at < count; ++at)
    clients.push_back(std::make_unique<Client>(at, puts, channels[at % channels.size()]));
  const auto began = Clock::now();
  const Result result = load(clients, duration);
  const std::chrono::duration<double> took = Clock::now() - began;
  if (!result.failure.empty()) {
    std::fprintf(stderr, "circula-etcd-load: %s\n", result.failure.c_str());
    return 1;
  }
  const cli::BenchPercentiles each = cli::percentiles(result.latencies_us);
  const boost::json::object answer{
      {"records_per_second", static_cast<double>(result.puts) / took.count()},
      {"acknowledged", result.puts},
      {"to_ordered", {{"p50_us", each.p50}, {"p99_us", each.p99}, {"max_us", each.max}}}};
  std::puts(boost::json::serialize(answer).c_str());
  return 0;
}

}  // namespace
}  // namespace circula::bench

int main(int count, char** words) {
  if (count != 5) {
    std::fputs("usage: circula-etcd-load ENDPOINT,... CLIENTS PUTS SECONDS\n", stderr);
    return 2;
  }
  return circula::bench::run(words[1], std::stoul(words[2]), std::stoul(words[3]),
                             std::chrono::seconds(std::stoul(words[4])));
}
