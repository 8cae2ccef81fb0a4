// Gateway logs, plain or compressed, with each way of identifying the contract.
#include "readers/logs/log_file.h"
#include "readers/logs/log_line.h"
#include "tests/fuzz/memory_file.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace circula::cli;
  static const LogLayout kCustom{
      .time_zone = 0, .format = LogFormat::parse(R"($time_local "$request" $status $contract)").value()};
  std::uint64_t previous = 0;
  const auto parse = [&](const LogLine& line) -> Result<void> {
    if (line.text.empty() || line.number < previous) std::abort();
    previous = line.number;
    for (const char* key : {"", "user", "query:key", "path:2", "extra:1", "json:consumer.name"}) {
      const auto call = parse_log_line(line.text, {parse_contract_key(key).value()});
      if (call && *call && (*call)->status >= 1000) std::abort();
    }
    (void)parse_log_line(line.text, kCustom);
    return {};
  };
  (void)read_log_lines(memory_file({reinterpret_cast<const char*>(data), size}), parse);
  return 0;
}
