// circula-sim: one seed of the simulator, from the command line.
//
//   circula-sim --seed N --nodes K [--learners L] [--seconds S | --hours H] [--without FAULTS] [--trace]
//   circula-sim … --lie LIE            one voter lies, and links lose words, instead of all other faults
//   circula-sim … --market month-end   adds the record types of rules 3
//   circula-sim … --clocks most-ahead  most clocks are ahead for half of the time, instead of all faults
//   circula-sim … --plant BUG          the simulator itself has this bug: what a failure looks like
//   circula-sim … --shrink FILE        looks for the fewest faults and nodes and the shortest time with which
//                                      the seed still fails, and writes them as a scenario
//   circula-sim --scenario FILE        runs it
//   circula-sim --places DIR           what the runs with CIRCULA_PLACES=DIR came to; exit 1 when something
//                                      never happened
//
// FAULTS are families of sim_world.h, separated by commas, as is BUG; LIE is one of liar.h. Last line:
// trace_hash <64 hex> virtual_s <n> commits <n>. Exit 0; 1 with the invariant's name and the command that
// repeats it; 2 for a command line that is not understood.
#include <cstdio>
#include <fstream>
#include <sstream>
#include <string>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "tests/sim/shrink.h"
#include "tests/sim/sim_options.h"
#include "tests/sim/sometimes.h"

namespace {

using circula::sim::SimOptions;

int report_shrunk(const SimOptions& options, const std::string& file) {
  const std::string broken = circula::sim::broken_by(options);
  if (broken.empty()) {
    std::printf("nothing to shrink: the seed breaks no invariant\n");
    return 0;
  }
  const SimOptions smallest = circula::sim::shrink(options, [](const SimOptions& tried) {
    std::fprintf(stderr, "%s\n", circula::sim::command_of(tried).c_str());
  });
  std::ofstream(file) << circula::sim::write_scenario(smallest, "Breaks " + broken + ".");
  std::printf("VIOLATED %s\nreplay: %s --trace\nscenario: %s\n", broken.c_str(),
              circula::sim::command_of(smallest).c_str(), file.c_str());
  return 1;
}

int run(const SimOptions& options) {
  try {
    const circula::sim::SimReport report = circula::sim::World(options).run();
    const auto number = [](std::uint64_t value) { return static_cast<unsigned long long>(value); };
    std::printf("seed %llu nodes %u: acknowledged %llu, sales settled %llu; elections %llu, crashes %llu, ",
                number(options.seed), options.nodes, number(report.acknowledged), number(report.settled),
                number(report.elections), number(report.crashes));
    std::printf("ended by their disks %llu, members changed %llu times, messages lost %llu, ",
                number(report.ended_by_disk), number(report.members_changed), number(report.messages_lost));
    std::printf(
        "clocks set wrong %llu, pauses %llu, joined by a snapshot %llu, rules changed %llu, decisions %llu\n",
        number(report.clocks_set), number(report.pauses), number(report.joined_by_snapshot),
        number(report.rules_changed), number(report.decided));
    std::printf("trace_hash %s virtual_s %llu commits %llu\n",
                circula::crypto::to_hex(report.trace_hash.view()).c_str(), number(report.virtual_s),
                number(report.commits));
    return 0;
  } catch (const circula::sim::Violation& violation) {
    std::printf("VIOLATED %s\nreplay: %s --trace\n", violation.what(),
                circula::sim::command_of(options).c_str());
    return 1;
  }
}

int refuse(const std::string& what) {
  std::string faults, lies, bugs;
  for (const std::string_view family : circula::sim::kFaultFamilies) faults.append(" ").append(family);
  for (const auto& [name, lie] : circula::sim::kLies) lies.append(" ").append(name);
  for (const auto& [name, plant] : circula::sim::kPlants) bugs.append(" ").append(name);
  std::fprintf(
      stderr,
      "circula-sim: %s\n"
      "usage: circula-sim --seed N --nodes K [--learners L] [--seconds S | --hours H] [--without FAULTS | "
      "--lie LIE | --clocks most-ahead] [--market month-end] [--plant BUG] [--trace] [--shrink FILE]\n"
      "       circula-sim --scenario FILE | --places DIR\n"
      "FAULTS, with commas:%s\nLIE, of one voter of four or more:%s\nBUG, to see one found:%s\n",
      what.c_str(), faults.c_str(), lies.c_str(), bugs.c_str());
  return 2;
}

}  // namespace

int main(int count, char** arguments) {
  SimOptions options;
  std::string shrunk;
  for (int at = 1; at < count; ++at) {
    const std::string name = arguments[at];
    if (name == "--trace") {
      options.trace = true;
      continue;
    }
    if (at + 1 == count) return refuse(name + " is no option, or lacks its value");
    const std::string value = arguments[++at];
    if (name == "--places") return circula::sim::add_up_places(value) ? 0 : 1;
    if (name == "--shrink") {
      shrunk = value;
    } else if (name == "--scenario") {
      std::ifstream in(value);
      std::ostringstream text;
      text << in.rdbuf();
      const auto read = circula::sim::read_scenario(text.str());
      if (!read) return refuse(value + " is no scenario");
      options = *read;
    } else if (!name.starts_with("--") || !circula::sim::set_option(options, name.substr(2), value)) {
      return refuse(name + " " + value + " is not understood");
    }
  }
  if (options.lie != circula::sim::Lie::kNone && options.nodes < circula::sim::kVotersForLiar)
    return refuse("of three voters none may lie");
  if (auto ready = circula::crypto::init(); !ready) {
    std::fprintf(stderr, "circula-sim: %s\n", ready.error().detail.text().c_str());
    return 9;
  }
  return shrunk.empty() ? run(options) : report_shrunk(options, shrunk);
}
