#include "readers/logs/parsed_lines.h"

#include <future>
#include <memory_resource>

#include "crypto/try.h"

namespace circula::cli {
namespace {

constexpr std::size_t kBatchBytes = 4 << 20;

struct LineBatch {
  std::pmr::monotonic_buffer_resource texts{kBatchBytes};
  std::size_t bytes = 0;
  std::vector<LogLine> lines;
  std::vector<Result<std::optional<LoggedCall>>> calls;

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

LineBatchPtr parse_batch(LineBatchPtr batch, const LogLayout& layout) {
  batch->calls.reserve(batch->lines.size());
  for (const LogLine& line : batch->lines) batch->calls.push_back(parse_log_line(line.text, layout));
  return batch;
}

}  // namespace

Result<void> read_parsed_lines(const std::string& path, const LogLayout& layout,
                               const ParsedLineVisitor& visit) {
  auto filling = std::make_unique<LineBatch>();
  std::future<LineBatchPtr> parsing;
  const auto advance = [&](std::launch launch) -> Result<void> {
    const LineBatchPtr parsed = parsing.valid() ? parsing.get() : nullptr;
    parsing = std::async(launch, parse_batch, std::exchange(filling, std::make_unique<LineBatch>()),
                         std::cref(layout));
    for (std::size_t at = 0; parsed && at < parsed->lines.size(); ++at) {
      if (const auto visited = visit(parsed->lines[at], parsed->calls[at]); !visited)
        return at_log_line(path, parsed->lines[at].number, visited.error());
    }
    return {};
  };
  Result<void> visited;
  auto read = read_log_lines(path, [&](const LogLine& line) {
    filling->add(line);
    if (filling->bytes >= kBatchBytes) visited = advance(std::launch::async);
    return visited;
  });
  if (!visited) return visited;
  // One batch is being parsed, and another is not full.
  CIRCULA_TRY(advance(std::launch::deferred));
  CIRCULA_TRY(advance(std::launch::deferred));
  return read;
}

}  // namespace circula::cli
