#include "services/folders/bucket.h"

#include <fmt/core.h>
#include <re2/re2.h>
#include <sstream>
#include <thread>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"
#include "node/http/curl_handle.h"
#include "node/runtime/clock.h"

namespace circula::cli::folders {
namespace {

// A fixed size avoids multipart uploads, whose abandoned parts would escape pruning.
constexpr std::uint64_t kObjectBytes = std::uint64_t{64} << 20;  // part of the stored format
constexpr std::uint64_t kBucketReadBytes = std::uint64_t{2} << 20;
constexpr long kStalledSeconds = 10;
// After a timeout, so that the waiting downloads do not each wait for their own.
constexpr std::uint64_t kPauseMs = 2000;
constexpr int kRetryDelaysMs[] = {100, 400, 1000};

bool is_passing(CURLcode code, long status) {
  if (code == CURLE_OK) return status == 429 || (status >= 500 && status != 501);
  return code == CURLE_RECV_ERROR || code == CURLE_SEND_ERROR || code == CURLE_GOT_NOTHING ||
         code == CURLE_PARTIAL_FILE;
}

// The rest of the body can repeat the access key.
std::string error_code_in(const std::string& body) {
  static const RE2 element(R"(<Code>(\w{1,64})</Code>)");
  std::string code = "-";
  RE2::PartialMatch(body, element, &code);
  return code;
}

std::string object_at_offset(const std::string& name, std::uint64_t offset) {
  return fmt::format("{}.{}", name, offset / kObjectBytes);
}

std::size_t append_to_reply(char* data, std::size_t /*one*/, std::size_t size, void* body) {
  return static_cast<std::string*>(body)->append(data, size).size() <= kBucketReadBytes ? size : 0;
}

}  // namespace

Result<Bucket::Reply> Bucket::send(const char* method, const std::string& object, std::string_view body,
                                   const std::string& range) {
  if (!is_configured())
    return error(Code::E_UNAVAILABLE, "the store has files in a bucket; set s3.url to that bucket");
  const auto unreachable = [&](CURLcode code) {
    return error(Code::E_UNAVAILABLE,
                 UserMessage("the bucket {} cannot be reached: {}", config_.url, curl_easy_strerror(code)));
  };
  if (node::mono_ms() < paused_until_ms_) return unreachable(CURLE_OPERATION_TIMEDOUT);
  const auto credentials = read_text(config_.credentials_file, 8192);
  if (!credentials) return error(Code::E_UNAVAILABLE, credentials.error().detail);

  thread_local const node::CurlHandle handle = node::new_curl_handle();  // keeps the connection
  CURL* curl = handle.get();
  curl_easy_reset(curl);
  node::CurlList fields{nullptr, &curl_slist_free_all};
  for (const std::string& field : {"x-amz-content-sha256: " + crypto::to_hex(crypto::sha256(body).view()),
                                   std::string("Content-Type: application/octet-stream")})
    fields.reset(curl_slist_append(fields.release(), field.c_str()));
  std::string keys, session_token;
  std::istringstream(*credentials) >> keys >> session_token;
  if (!session_token.empty())
    fields.reset(curl_slist_append(fields.release(), ("x-amz-security-token: " + session_token).c_str()));
  Reply reply;
  curl_easy_setopt(curl, CURLOPT_URL, (config_.url + "/" + object).c_str());
  curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, method);
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, fields.get());
  curl_easy_setopt(curl, CURLOPT_AWS_SIGV4, fmt::format("aws:amz:{}:s3", config_.region).c_str());
  curl_easy_setopt(curl, CURLOPT_USERPWD, keys.c_str());
  if (!range.empty()) curl_easy_setopt(curl, CURLOPT_RANGE, range.c_str());
  if (!body.empty()) {
    curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(body.size()));
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body.data());
  }
  if (config_.url.starts_with("http:")) curl_easy_setopt(curl, CURLOPT_PROXY, "");
  if (const char* authorities = std::getenv("SSL_CERT_FILE"))
    curl_easy_setopt(curl, CURLOPT_CAINFO, authorities);
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, kStalledSeconds);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1024L);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, kStalledSeconds);
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, &append_to_reply);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &reply.body);
  const auto perform = [&] {
    reply.body.clear();
    const CURLcode result = curl_easy_perform(curl);
    reply.status = node::number_about(curl, CURLINFO_RESPONSE_CODE);
    return result;
  };
  CURLcode code = perform();
  for (const int delay_ms : kRetryDelaysMs) {
    if (!is_passing(code, reply.status)) break;
    std::this_thread::sleep_for(std::chrono::milliseconds(delay_ms));
    code = perform();
  }
  if (code == CURLE_OPERATION_TIMEDOUT) paused_until_ms_ = node::mono_ms() + kPauseMs;
  if (code != CURLE_OK) return unreachable(code);
  return reply;
}

bool Bucket::Reply::lacks_object() const { return status == 404 && error_code_in(body) == "NoSuchKey"; }

Error Bucket::refusal(const Reply& reply) const {
  return error(Code::E_UNAVAILABLE,
               UserMessage("the bucket {} returned HTTP {} ({}); check s3.url, s3.region and the credentials",
                           config_.url, reply.status, error_code_in(reply.body)));
}

Result<void> Bucket::put(const std::string& name, int descriptor, std::uint64_t size_bytes) {
  std::string part;
  for (std::uint64_t offset = 0; offset < size_bytes; offset += kObjectBytes) {
    part.resize(std::min(kObjectBytes, size_bytes - offset));
    if (ledger::pread_all(ledger::system_disk(), descriptor, part.data(), part.size(), offset) !=
        std::ssize(part))
      return ledger::disk_error("cannot read {}", name);
    CIRCULA_TRY(const auto reply, send("PUT", object_at_offset(name, offset), part));
    if (reply.status != 200) return refusal(reply);
  }
  return {};
}

Result<std::string> Bucket::read(const std::string& name, std::uint64_t begin, std::uint64_t end) {
  const std::uint64_t within = begin % kObjectBytes;
  const std::uint64_t size = std::min({end - begin, kBucketReadBytes, kObjectBytes - within});
  const std::string object = object_at_offset(name, begin);
  CIRCULA_TRY(auto reply, send("GET", object, {}, fmt::format("{}-{}", within, within + size - 1)));
  const bool has_bytes = reply.status == 206 || (reply.status == 200 && within == 0);
  if (has_bytes && reply.body.size() == size) return std::move(reply.body);
  if (reply.status != 206 && reply.status != 416 && !reply.lacks_object()) return refusal(reply);
  return error(Code::E_DIGEST,
               UserMessage("{}/{} is missing or too short; restore it, or publish the folder again",
                           config_.url, object));
}

Result<void> Bucket::remove(const std::string& name, std::uint64_t size_bytes) {
  for (std::uint64_t offset = 0; offset < size_bytes; offset += kObjectBytes) {
    CIRCULA_TRY(const auto reply, send("DELETE", object_at_offset(name, offset)));
    if (reply.status / 100 != 2 && !reply.lacks_object()) return refusal(reply);
  }
  return {};
}

}  // namespace circula::cli::folders
