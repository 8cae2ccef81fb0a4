// demo: a consortium that is founded, used, hurt and checked (demo/market/demo_run.h).
#include "demo/market/demo_run.h"

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

// "0.02" as 20,000 millionths.
Result<std::uint32_t> parse_scale(const std::string& text) {
  constexpr std::size_t kDigits = 6;
  const std::size_t point = text.find('.');
  std::string fraction = point == std::string::npos ? std::string() : text.substr(point + 1);
  const bool good_fraction = point == std::string::npos || (!fraction.empty() && fraction.size() <= kDigits);
  fraction.resize(kDigits, '0');
  const auto whole = crypto::u64_from_decimal(text.substr(0, point));
  const auto millionths = crypto::u64_from_decimal("1" + fraction);  // decimals do not begin with 0
  if (good_fraction && whole && millionths && *whole <= 1) {
    const std::uint64_t scale_ppm = (*whole - 1) * 1'000'000 + *millionths;
    if (scale_ppm >= 20'000 && scale_ppm <= 1'000'000) return static_cast<std::uint32_t>(scale_ppm);
  }
  return error(Code::E_USAGE,
               UserMessage("--scale must be from 0.02 to 1, with at most 6 decimals, not \"{}\"", text));
}

Result<int> demo(Shell& shell, const Arguments& arguments) {
  DemoPlan plan;
  CIRCULA_TRY(auto scale, parse_scale(arguments.text("scale", "0.02")));
  plan.scale_ppm = scale;
  CIRCULA_TRY(auto seed, arguments.number("seed", plan.seed));
  plan.directory = arguments.text("dir");
  plan.seed = seed;
  plan.language = shell.language();
  plan.once = arguments.has("once");
  plan.keep = arguments.has("keep");
  return run_demo(shell, plan);
}

constexpr Option kDemoOptions[] = {
    {"--once", "", "Print every check and exit, instead of running until Ctrl-C", Take::kFlag},
    {"--seed", "N", "Generate the sample data from seed N (default: 1)"},
    {"--scale", "S", "Scale the market from 0.02 to 1, where 1 settles 4.2 billion yuan (default: 0.02)"},
    {"--dir", "DIR", "Create the demo in DIR (default: circula-demo, or the next free circula-demo-N)"},
    {"--keep", "", "Keep the directory when the demo exits", Take::kFlag},
};

constexpr std::string_view kDemoDetails =
    "Starts five nodes, loads a year of fictional trades, kills the leader halfway through and checks the "
    "result. It then prints a link to the web UI for each role. With --lang zh, the names and documents are "
    "in Chinese.\n\nThe checks are listed with --once, or if "
    "one fails. With --json, the result is one object that contains every check.";

const Command kDemoCommands[] = {
    {"demo", "Run a sample consortium with a year of trades", kDemoOptions, &demo, "--once --seed 7",
     kDemoDetails},
};

}  // namespace

std::span<const Command> demo_commands() { return kDemoCommands; }

}  // namespace circula::cli
