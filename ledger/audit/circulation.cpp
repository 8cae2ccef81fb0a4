#include "ledger/audit/circulation.h"

#define LEMON_ONLY_TEMPLATES  // needs no library
#include <lemon/network_simplex.h>
#include <lemon/smart_graph.h>

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/strong_components.hpp>
#include <cassert>
#include <unordered_map>

#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

// Arc i of the graph is given[i].
struct FlowGraph : lemon::SmartDigraph {
  explicit FlowGraph(std::span<const FlowArc> given) {
    std::unordered_map<std::uint32_t, Node> by_number;
    const auto node = [&](std::uint32_t number) {
      const auto [found, is_new] = by_number.try_emplace(number);
      return is_new ? found->second = addNode() : found->second;
    };
    for (const FlowArc& arc : given) {
      const Node from = node(arc.from);
      addArc(from, node(arc.to));
    }
  }
};

// LEMON's own maps of __int128 use allocator members that C++20 removed.
struct WideArcMap {
  using Key = FlowGraph::Arc;
  using Value = Wide;
  std::vector<Wide> values;
  Wide operator[](Key arc) const { return values[FlowGraph::id(arc)]; }
};

}  // namespace

std::vector<bool> on_cycles(std::span<const FlowArc> arcs) {
  boost::adjacency_list<> graph;  // LEMON's search for components does not compile as C++20
  for (const FlowArc& arc : arcs) add_edge(arc.from, arc.to, graph);
  std::vector<std::size_t> component(num_vertices(graph));
  boost::strong_components(graph, component.data());
  std::vector<bool> found;
  for (const FlowArc& arc : arcs) found.push_back(component[arc.from] == component[arc.to]);
  return found;
}

std::vector<std::int64_t> best_circulation(std::span<const FlowArc> arcs) {
  if (arcs.empty()) return {};
  const FlowGraph graph(arcs);
  WideArcMap capacities, costs;
  for (const FlowArc& arc : arcs) {
    capacities.values.push_back(arc.capacity);
    costs.values.push_back(-((Wide{1} << 96) + arc.tie_break));
  }
  lemon::NetworkSimplex<lemon::SmartDigraph, Wide, Wide> solver(graph);
  [[maybe_unused]] const auto outcome = solver.upperMap(capacities).costMap(costs).run();
  assert(outcome == solver.OPTIMAL && "the empty circulation is feasible, and every arc is bounded");
  std::vector<std::int64_t> flows(arcs.size());
  for (FlowGraph::ArcIt arc(graph); arc != lemon::INVALID; ++arc)
    flows[FlowGraph::id(arc)] = static_cast<std::int64_t>(solver.flow(arc));
  return flows;
}

}  // namespace circula::ledger
