#include "tests/sim/sim_options.h"

#include <algorithm>
#include <charconv>
#include <sstream>

namespace circula::sim {
namespace {

std::optional<std::uint64_t> read_number(const std::string& text) {
  std::uint64_t number = 0;
  const auto [stopped, failed] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (failed != std::errc() || stopped != text.data() + text.size()) return std::nullopt;
  return number;
}

// "loss,crashes"
bool read_families(const std::string& text, std::set<std::string>& families) {
  std::istringstream in(text);
  for (std::string family; std::getline(in, family, ',');) {
    if (std::ranges::count(kFaultFamilies, family) == 0) return false;
    families.insert(family);
  }
  return true;
}

constexpr const char* kMostAhead = "most-ahead";  // the one thing that `clocks` says

// One of kLies or kPlants.
template <class Kind, std::size_t N>
bool read_name(const std::pair<std::string_view, Kind> (&known)[N], const std::string& text, Kind& kind) {
  const auto* found = std::ranges::find(known, text, &std::pair<std::string_view, Kind>::first);
  if (found == std::end(known)) return false;
  kind = found->second;
  return true;
}

}  // namespace

bool set_option(SimOptions& options, const std::string& name, const std::string& value) {
  constexpr std::uint64_t kNodesMax = 9, kLearnersMax = 48, kHoursMax = 10'000;
  if (name == "without") return read_families(value, options.without);
  if (name == "lie") return read_name(kLies, value, options.lie);
  if (name == "plant") return read_name(kPlants, value, options.plant);
  if (name == "market") return options.ends_month = value == "month-end";
  if (name == "clocks") return options.most_clocks_were_ahead = value == kMostAhead;
  const auto number = read_number(value);
  if (!number) return false;
  if (name == "seed") {
    options.seed = *number;
  } else if (name == "nodes" && *number >= 1 && *number <= kNodesMax) {
    options.nodes = static_cast<unsigned>(*number);
  } else if (name == "learners" && *number <= kLearnersMax) {
    options.learners = static_cast<unsigned>(*number);
  } else if (name == "seconds" && *number <= kHoursMax * 3'600) {
    options.virtual_s = *number;
  } else if (name == "hours" && *number <= kHoursMax) {
    options.virtual_s = *number * 3'600;
  } else {
    return false;
  }
  return true;
}

std::string to_text(const SimOptions& options) {
  std::string text = "seed " + std::to_string(options.seed) + " nodes " + std::to_string(options.nodes) +
                     " learners " + std::to_string(options.learners) + " seconds " +
                     std::to_string(options.virtual_s);
  for (const std::string& family : options.without)
    text += (family == *options.without.begin() ? " without " : ",") + family;
  for (const auto& [name, lie] : kLies) {
    if (lie == options.lie) text += " lie " + std::string(name);
  }
  for (const auto& [name, plant] : kPlants) {
    if (plant == options.plant) text += " plant " + std::string(name);
  }
  if (options.ends_month) text += " market month-end";
  if (options.most_clocks_were_ahead) text += std::string(" clocks ") + kMostAhead;
  return text;
}

std::string command_of(const SimOptions& options) {
  std::istringstream words(to_text(options));
  std::string command = "circula-sim";
  for (std::string name, value; words >> name >> value;) command += " --" + name + " " + value;
  return command;
}

std::string write_scenario(const SimOptions& options, const std::string& story) {
  return "# " + story + "\n" + to_text(options) + "\n";
}

std::optional<SimOptions> read_scenario(const std::string& text) {
  SimOptions options;
  std::istringstream in(text);
  bool has_options = false;
  for (std::string line; std::getline(in, line);) {
    if (line.empty() || line.front() == '#') continue;
    std::istringstream words(line);
    for (std::string name, value; words >> name;) {
      if (!(words >> value) || !set_option(options, name, value)) return std::nullopt;
    }
    has_options = true;
  }
  return has_options ? std::optional(options) : std::nullopt;
}

}  // namespace circula::sim
