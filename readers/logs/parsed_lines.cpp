#include "readers/logs/parsed_lines.h"

#include <boost/asio/packaged_task.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <deque>
#include <future>
#include <memory_resource>

#include "crypto/try.h"

namespace circula::cli {
namespace {

constexpr std::size_t kBatchBytes = 512 << 10;
constexpr std::size_t kParsingThreads = 2;  // parsing takes longer than counting
constexpr std::size_t kBatchesAhead = 8;

struct LineBatch {
  std::pmr::monotonic_buffer_resource texts{kBatchBytes};
  std::size_t bytes = 0;
  std::vector<LogLine> lines;
  std::vector<Result<std::optional<LoggedCall>>> calls;
  std::vector<ContractKeys::Match> matches;

  std::string_view keep(std::string_view text) {
    bytes += text.size();
    char* kept = static_cast<char*>(texts.allocate(text.size(), 1));
    return {kept, text.copy(kept, text.size())};
  }

  void add(LogLine line) {
    const bool is_same = line.evidence == line.text;
    line.text = keep(line.text);
    line.evidence = is_same ? line.text : keep(line.evidence);
    bytes += sizeof(LoggedCall);
    lines.push_back(line);
  }
};
using LineBatchPtr = std::unique_ptr<LineBatch>;

ContractKeys::Match match_key(LoggedCall& call, const ContractKeys& keys) {
  const ContractKeys::Match match = keys.find(call.key);
  if (!match.contract.empty() || call.former_key.empty()) return match;
  const ContractKeys::Match former = keys.find(call.former_key);
  if (!former.contract.empty()) call.key = call.former_key;
  return former;
}

// The keys have their own loop, in which their table stays in the processor's cache.
LineBatchPtr parse_batch(LineBatchPtr batch, const LogLayout& layout, const ContractKeys& keys) {
  batch->calls.reserve(batch->lines.size());
  for (const LogLine& line : batch->lines) batch->calls.push_back(parse_log_line(line.text, layout));
  for (auto& call : batch->calls)
    batch->matches.push_back(call && *call ? match_key(**call, keys) : ContractKeys::Match());
  return batch;
}

Result<void> visit_batch(const std::string& path, const LineBatch& batch, const ParsedLineVisitor& visit) {
  for (std::size_t at = 0; at < batch.lines.size(); ++at) {
    if (const auto visited = visit(batch.lines[at], batch.calls[at], batch.matches[at]); !visited)
      return at_log_line(path, batch.lines[at].number, visited.error());
  }
  return {};
}

}  // namespace

Result<void> read_parsed_lines(const std::string& path, const LogLayout& layout, const ContractKeys& keys,
                               const ParsedLineVisitor& visit) {
  auto filling = std::make_unique<LineBatch>();
  std::deque<std::future<LineBatchPtr>> parsing;
  boost::asio::thread_pool parsers(kParsingThreads);
  const auto advance = [&](std::size_t ahead) -> Result<void> {
    std::packaged_task<LineBatchPtr()> task(
        [batch = std::exchange(filling, std::make_unique<LineBatch>()), &layout, &keys]() mutable {
          return parse_batch(std::move(batch), layout, keys);
        });
    parsing.push_back(boost::asio::post(parsers, std::move(task)));
    for (; parsing.size() > ahead; parsing.pop_front()) {
      CIRCULA_TRY(visit_batch(path, *parsing.front().get(), visit));
    }
    return {};
  };
  Result<void> visited;
  auto read = read_log_lines(path, [&](const LogLine& line) {
    filling->add(line);
    if (filling->bytes >= kBatchBytes) visited = advance(kBatchesAhead);
    return visited;
  });
  if (!visited) return visited;
  CIRCULA_TRY(advance(0));
  return read;
}

}  // namespace circula::cli
