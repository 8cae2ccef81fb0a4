#include "ledger/revenue/revenue_json.h"

#include <algorithm>
#include <boost/json.hpp>
#include <limits>
#include <set>

#include "ledger/format/json_text.h"
#include "ledger/revenue/revenue_json_reader.h"
#include "ledger/revenue/revenue_scenario.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

std::string payee_name(const IncomeLine& line) {
  return line.kind == IncomeKind::kRoyalty ? "product:" + line.payee : line.payee;
}

// What comes out of the events stands in one memory resource: most of the time went into allocating it.

json::object write_node(const IncomeNode& node, std::int64_t gross_minor, json::array lines) {
  const json::storage_ptr memory = lines.storage();
  return {{{"path", node.path},
           {"product", node.product},
           {"agreement", node.agreement},
           {"version", node.version},
           {"gross", gross_minor},
           {"lines", std::move(lines)}},
          memory};
}

json::array write_sale(const std::vector<IncomeNode>& nodes, const json::storage_ptr& memory) {
  json::array written(memory);
  for (const IncomeNode& node : nodes) {
    json::array lines(memory);
    for (const IncomeLine& line : node.lines) {
      json::object object({{"step", line.step},
                           {"kind", to_string(line.kind)},
                           {"payee", payee_name(line)},
                           {"amount", line.amount_minor}},
                          memory);
      if (!line.for_party.empty()) object.emplace("for", line.for_party);
      if (line.kind == IncomeKind::kRoyalty) object.emplace("child", nodes[line.child].path);
      lines.push_back(std::move(object));
    }
    written.push_back(write_node(node, node.gross_minor, std::move(lines)));
  }
  return written;
}

json::array write_refund(const Refund& refund, const std::vector<IncomeNode>& nodes,
                         const json::storage_ptr& memory) {
  json::array written(memory);
  for (const RefundNode& reversed : refund.nodes) {
    const IncomeNode& node = nodes[reversed.node];
    json::array lines(memory);
    for (const RefundLine& part : reversed.lines) {
      const IncomeLine& line = node.lines[part.line];
      lines.push_back({{"line", part.line},
                       {"kind", to_string(line.kind)},
                       {"payee", payee_name(line)},
                       {"amount", part.amount_minor}});
    }
    written.push_back(write_node(node, reversed.gross_minor, std::move(lines)));
  }
  return written;
}

json::array write_top_ups(const std::vector<TopUp>& top_ups, const json::storage_ptr& memory) {
  json::array written(memory);
  for (const TopUp& top_up : top_ups) {
    written.push_back({{"party", top_up.party},
                       {"guarantor", top_up.guarantor},
                       {"earned", top_up.earned_minor},
                       {"amount", top_up.amount_minor}});
  }
  return written;
}

json::object refused(json::object named, const Error& error) {
  named.emplace("ok", false);
  named.emplace("error", name(error.code));
  return named;
}

json::object accepted(json::object named, std::string_view what, json::array list) {
  named.emplace("ok", true);
  named.emplace(what, std::move(list));
  return named;
}

// Runs each event and writes what came out of it.
class EventRun {
 public:
  EventRun(RevenueScenario& scenario, json::storage_ptr memory)
      : scenario_(scenario), memory_(std::move(memory)) {}

  json::object operator()(const SaleEvent& event) {
    const auto sold = scenario_.sell(event.id, {event.product, event.time_s, event.amount_minor});
    if (!sold) return refused(named(event.id), sold.error());
    return accepted(named(event.id), "nodes", write_sale(*sold.value(), memory_));
  }

  json::object operator()(const RefundEvent& event) {
    const auto refunded = scenario_.give_back(event.id, event.of, event.amount_minor);
    if (!refunded) return refused(named(event.id), refunded.error());
    return accepted(named(event.id), "nodes",
                    write_refund(refunded.value(), *scenario_.sale(event.of), memory_));
  }

  json::object operator()(const CloseEvent& event) {
    const auto closed = scenario_.close(event.id, event.agreement, event.from_s, event.to_s);
    if (!closed) return refused(named(event.id), closed.error());
    return accepted(named(event.id), "topups", write_top_ups(closed.value(), memory_));
  }

 private:
  [[nodiscard]] json::object named(const std::string& id) const { return {{{"id", id}}, memory_}; }

  RevenueScenario& scenario_;
  json::storage_ptr memory_;
};

Result<json::object> write_totals(const RevenueScenario& scenario) {
  json::object written;
  for (const auto& [payee, total] : scenario.totals()) {
    const auto narrow = static_cast<std::int64_t>(total);
    if (narrow != total) return error(Code::E_AMOUNT, "the total overflows 64 bits", "totals." + payee);
    written.emplace(payee, narrow);
  }
  return written;
}

json::object write_state(const MemoryBook& book) {
  json::object used;
  json::object tiers;
  for (const auto& [key, value] : book.counters()) {
    const std::string id = key.agreement + "/" + key.id;
    if (key.period.empty()) {
      used.emplace(id, value);
    } else {
      tiers.emplace(id + "@" + key.period, value);
    }
  }
  json::object carry;
  for (const auto& [key, values] : book.carries()) {
    const std::string list = key.royalty_list ? "/royalty_steps" : "/steps";
    carry.emplace(key.agreement + "@" + std::to_string(key.version) + list,
                  json::array(values.begin(), values.end()));
  }
  return {{"used", std::move(used)}, {"tiers", std::move(tiers)}, {"carry", std::move(carry)}};
}

// Of a sale that later events refund.
std::set<std::string, std::less<>> refunded_sales(const std::vector<RevenueEvent>& events) {
  std::set<std::string, std::less<>> ids;
  for (const RevenueEvent& event : events) {
    if (const auto* refund = std::get_if<RefundEvent>(&event)) ids.insert(refund->of);
  }
  return ids;
}

// Adds "name":value to the text of an object.
void append(std::string& text, std::string_view name, const json::value& value) {
  text += "\"" + std::string(name) + "\":" + json::serialize(value);
}

// The results of many events are far larger than the events: each is text as soon as it is known.
void append_results(std::string& text, RevenueScenario& scenario, const std::vector<RevenueEvent>& events) {
  const auto refunded = refunded_sales(events);
  text += ",\"results\":[";
  for (const RevenueEvent& event : events) {
    const auto memory = json::make_shared_resource<json::monotonic_resource>();
    if (&event != &events.front()) text += ',';
    text += json::serialize(std::visit(EventRun(scenario, memory), event));
    if (const auto* sale = std::get_if<SaleEvent>(&event); sale != nullptr && !refunded.contains(sale->id))
      scenario.forget_sale(sale->id);
  }
  text += ']';
}

// Adds {"agreements", "results", "totals", "state"}.
Result<void> append_expected(std::string& text, RevenueCase&& given) {
  RevenueScenario scenario;
  json::array agreements;
  for (RevenueAgreement& agreement : given.agreements) {
    json::object named{{"agreement", agreement.id}, {"version", agreement.version}};
    if (const auto added = scenario.add_agreement(std::move(agreement)); !added) {
      agreements.push_back(refused(std::move(named), added.error()));
    } else {
      named.emplace("ok", true);
      agreements.push_back(std::move(named));
    }
  }
  append(text += '{', "agreements", agreements);
  append_results(text, scenario, given.events);
  auto totals = write_totals(scenario);
  if (!totals) return totals.error();
  append(text += ',', "totals", *totals);
  append(text += ',', "state", write_state(scenario.book()));
  text += '}';
  return {};
}

// The case as it was read, with what is expected of it in the place where it was, or at the end.
Result<void> append_case(std::string& text, const json::object& written, RevenueCase&& given) {
  text += '{';
  bool is_done = false;
  const auto expect = [&]() -> Result<void> {
    is_done = true;
    text += "\"expected\":";
    return append_expected(text, std::move(given));
  };
  for (const auto& [name, value] : written) {
    if (text.back() != '{') text += ',';
    if (name != "expected") {
      text += json::serialize(json::string(name)) + ":" + json::serialize(value);
    } else if (auto added = expect(); !added) {
      return added;
    }
  }
  if (!is_done) {
    text += ',';
    if (auto added = expect(); !added) return added;
  }
  text += '}';
  return {};
}

}  // namespace

Result<std::string> evaluate_revenue_document(std::string_view text) {
  // The number of events is limited only by the size of the file.
  const auto document = parse_json(text, json::make_shared_resource<json::monotonic_resource>(), text.size());
  if (!document) return document.error();
  auto cases = read_revenue_cases(*document);
  if (!cases) return cases.error();

  // read_revenue_cases() has seen that it is an object, and that its cases are a list of objects.
  std::string evaluated = "{";
  for (const auto& [name, value] : document->get_object()) {
    if (evaluated.size() > 1) evaluated += ',';
    evaluated += json::serialize(json::string(name)) + ":";
    if (name != "cases") {
      evaluated += json::serialize(value);
      continue;
    }
    evaluated += '[';
    const json::array& written = value.get_array();
    for (std::size_t at = 0; at < written.size(); ++at) {
      if (at > 0) evaluated += ',';
      if (auto added = append_case(evaluated, written[at].get_object(), std::move((*cases)[at])); !added) {
        Error failed = added.error();
        failed.field = "cases[" + std::to_string(at) + "].expected." + failed.field;
        return failed;
      }
    }
    evaluated += ']';
  }
  evaluated += '}';
  return evaluated;
}

}  // namespace circula::ledger
