#include "client/nodes/metered_contracts.h"

#include <fmt/format.h>
#include <boost/json.hpp>
#include <future>

#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "crypto/try.h"
#include "ledger/trade/monthly.h"
#include "node/runtime/clock.h"

namespace circula::cli {

Result<ledger::Seconds> billing_time(Names& names) {
  CIRCULA_TRY(const auto clock, api::as<api::LedgerTime>(names.client().get("/v1/clock")));
  const std::uint64_t now_ms = clock.clock() == "scripted" ? clock.ledger_time_ms() : node::wall_ms();
  return static_cast<ledger::Seconds>(now_ms / 1000);
}

Result<ledger::Period> billing_month(Names& names, const std::string& text) {
  if (text == "this" || text == "last") {
    CIRCULA_TRY(const auto now, billing_time(names));
    const ledger::Period current = ledger::month_around(now);
    return text == "this" ? current : ledger::month_around(current.from - 1);
  }
  const auto period = ledger::parse_period(text);
  if (period && *period == ledger::month_around(period->from)) return *period;
  return error(Code::E_USAGE,
               UserMessage("--month must be this, last or a month such as 2026-03, not \"{}\"", text));
}

Result<std::optional<MeteredContract>> metered_in(const boost::json::object& subject, ledger::Period month) {
  CIRCULA_TRY(const auto contract, decode_subject<ledger::proto::ContractState>(subject, Amounts::kUnused));
  for (std::uint32_t n = 0; const ledger::proto::MilestoneState& milestone : contract.milestones()) {
    ++n;
    if (ledger::is_metered(milestone) && month.contains(milestone.due_s()))
      return std::optional(MeteredContract{text_at(subject, "id"), n, milestone.status(), contract.seller(),
                                           contract.buyer(), contract.signed_at_s(), sold_title(subject),
                                           contract.currency()});
  }
  return std::optional<MeteredContract>();
}

Result<void> each_metered_contract(NodeClient& client, const std::string& target, ledger::Period month,
                                   const MeteredVisitor& visit) {
  const auto decode = [&](const boost::json::array& subjects) -> Result<void> {
    for (const boost::json::value& subject : subjects) {
      CIRCULA_TRY(const auto contract, metered_in(object_in(subject), month));
      if (!contract) continue;
      CIRCULA_TRY(visit(*contract, object_in(subject)));
    }
    return {};
  };
  auto decoded = std::async(std::launch::deferred, decode, boost::json::array());
  CIRCULA_TRY(client.each_page(target, "subjects", [&](boost::json::array subjects) -> Result<void> {
    CIRCULA_TRY(decoded.get());
    decoded = std::async(std::launch::async, decode, std::move(subjects));
    return {};
  }));
  return decoded.get();
}

Result<std::vector<MeteredContract>> own_metered_contracts(NodeClient& client, const std::string& own,
                                                           ledger::Period month, bool only_open) {
  std::vector<MeteredContract> contracts;
  CIRCULA_TRY(each_metered_contract(
      client, "/v1/related?kind=contract&limit=1000&to=org/" + own + (only_open ? "&open=1" : ""), month,
      [&](const MeteredContract& contract, const boost::json::object& /*subject*/) -> Result<void> {
        if (contract.seller == own || contract.buyer == own) contracts.push_back(contract);
        return {};
      }));
  return contracts;
}

namespace {

Result<boost::json::array> read_usage_batch(NodeClient& client, std::span<const MeteredContract> contracts) {
  std::vector<std::string> ids;
  for (const MeteredContract& contract : contracts)
    ids.push_back(fmt::format("{}/{}", contract.id, contract.milestone));
  auto subjects = client.get_all(fmt::format("/v1/subjects?prefix=usage/&view=1&ids={}", fmt::join(ids, ",")),
                                 "subjects");
  if (subjects || subjects.error().code != Code::E_REQUEST) return subjects;
  // Nodes before 0.5.0 list only public kinds.
  boost::json::array found;
  for (const std::string& id : ids) {
    auto subject = client.get("/v1/subjects/usage/" + id);
    if (!subject && subject.error().code != Code::E_NOT_FOUND) return subject.error();
    if (subject) found.push_back(std::move(*subject));
  }
  return found;
}

}  // namespace

Result<std::map<std::string, boost::json::object>> monthly_usages(
    NodeClient& client, std::span<const MeteredContract> contracts) {
  constexpr std::size_t kIdsMax = 100;
  std::map<std::string, boost::json::object> by_contract;
  for (std::size_t at = 0; at < contracts.size(); at += kIdsMax) {
    CIRCULA_TRY(const auto subjects,
                read_usage_batch(client, contracts.subspan(at, std::min(kIdsMax, contracts.size() - at))));
    for (const boost::json::value& subject : subjects) {
      const std::string id = text_at(object_in(subject), "id");
      by_contract[id.substr(0, id.find('/'))] = object_in(subject);
    }
  }
  return by_contract;
}

}  // namespace circula::cli
