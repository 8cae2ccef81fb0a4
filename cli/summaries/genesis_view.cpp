#include "cli/summaries/genesis_view.h"

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <set>
#include <vector>

#include "cli/shell/text_view.h"
#include "cli/summaries/chain_parameter.h"
#include "cli/summaries/summary.h"
#include "client/nodes/node_client.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "ledger/assets/title.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/format/json_field.h"
#include "ledger/format/json_view.h"
#include "ledger/members/genesis_switches.h"
#include "ledger/members/outage.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

class Screen {
 public:
  Screen(const ledger::Genesis& genesis, std::size_t width)
      : genesis_(genesis), message_(genesis.message()), width_(width) {
    for (const auto& organisation : message_.organisations())
      names_[organisation.oid()] = quoted_text(organisation.profile().name());
  }

  std::string text() && {
    row(tr("Chain"),
        tr("{}, starting at {}", message_.origin(), summary_phrase("time_ms", message_.time_ms())));
    if (!ledger::is_production(message_))
      row("", message_.clock() == proto::CLOCK_SCRIPTED
                  ? tr("Rehearsal only: records control the clock")
                  : tr("Rehearsal only: no veto window or public notice period"));
    if (message_.generated_keys()) row("", tr("Rehearsal only: anyone can derive the keys from the seed"));
    row(tr("Rules"), std::to_string(message_.rules()));
    show_nodes();
    row(tr("Resilience"), failures());
    show_members();
    show_money();
    show_holidays();
    show_limits();
    row(tr("Governance"),
        has_feature(message_.rules(), ledger::Feature::kResolutions)
            ? tr("Members can vote to change nodes, institutions, banks, holidays and limits")
            : tr("Members can vote to change nodes. Other changes require an upgrade of the rules (`circula "
                 "rules`)"));
    row(tr("Permanent"), tr("The chain's name, start time and clock"));
    if (const std::uint32_t extra = message_.parameters().finality_extra(); extra != 0)
      row("", tr("Extra cosignatures required for finality: {}", extra));
    row(tr("Fingerprint"), genesis_.fingerprint());
    row("", tr("Confirm by telephone that every founder has this fingerprint"));
    return std::move(text_);
  }

 private:
  static constexpr std::size_t kColumn = 13;

  void row(const std::string& label, const std::string& sentence) {
    text_ += align_left(label, kColumn) + sentence_rows(sentence, {kColumn, kColumn, width_}) + "\n";
  }

  void show_nodes() {
    std::map<std::uint32_t, std::string> addresses;
    for (const auto& hint : message_.addresses()) addresses[hint.node_id()] = hint.address();
    std::string label = tr("Nodes");
    for (const proto::Member& member : message_.configuration().members()) {
      row(label, tr("{} ({}): {}, address {}", member.node_id(),
                    summary_phrase("term", member.role() == proto::MEMBER_ROLE_VOTER ? "voter" : "learner"),
                    names_[member.oid()], quoted_unless_plain(addresses[member.node_id()])));
      label.clear();
    }
  }
  // Other programs may have written anything there.
  static std::string quoted_unless_plain(const std::string& address) {
    return std::ranges::all_of(address, [](unsigned char c) { return c > ' ' && c < 127 && c != '"'; })
               ? address
               : quoted_text(address);
  }

  [[nodiscard]] std::string failures() const {
    const std::uint32_t voters = ledger::voter_count(message_.configuration());
    const std::uint32_t needed = ledger::finality_quorum(voters, message_.parameters().finality_extra());
    const std::uint32_t spare = voters - std::max(needed, voters / 2 + 1);
    return tr("Finality: {} of {} voters. Tolerated faults: {} (Byzantine: {})", needed, voters, spare,
              voters < 4 ? 0 : spare);
  }

  void show_members() {
    constexpr std::size_t kNamesMax = 6;
    std::map<int, std::vector<std::string>> by_kind;
    for (const auto& organisation : message_.organisations()) {
      for (const int kind : organisation.kinds()) by_kind[kind].push_back(names_[organisation.oid()]);
    }
    std::string label = tr("Members");
    for (const auto& [kind, names] : by_kind) {
      const std::string term = ledger::enum_text(*proto::OrgKind_descriptor()->FindValueByNumber(kind));
      std::string text = summary_phrase("term", boost::json::string(term)) + " ";
      for (std::size_t at = 0; at < std::min(names.size(), kNamesMax); ++at)
        text += (at == 0 ? "" : ", ") + names[at];
      if (names.size() > kNamesMax) text = tr("{} and {} more", text, names.size() - kNamesMax);
      row(label, text);
      label.clear();
    }
  }

  void show_money() {
    std::string label = tr("Banks");
    for (const proto::SettlementBank& each : message_.settlement_banks()) {
      row(label, tr("{} settles {} for {}", names_[each.bank()], each.currency(), names_[each.exchange()]));
      label.clear();
    }
    if (!label.empty()) row(label, tr("none"));
  }

  void show_holidays() {
    std::map<std::int32_t, proto::WorkingYear> years;
    const auto add = [&](const auto& days, auto&& list) {
      for (const std::uint32_t number : days) {
        const auto day = static_cast<ledger::DayNumber>(number);
        *list(years[ledger::civil_date(day).year]).Add() = ledger::format_date(day);
      }
    };
    add(
        message_.parameters().holidays(),
        [](proto::WorkingYear & year) -> auto& { return *year.mutable_holidays(); });
    add(
        message_.parameters().workdays(),
        [](proto::WorkingYear & year) -> auto& { return *year.mutable_workdays(); });
    std::string label = tr("Holidays");
    if (years.empty()) row(label, tr("None: Monday to Friday are working days"));
    for (const auto& [year, days] : years) {
      row(label, summary_phrase("working_year", ledger::json_view(days)));
      label.clear();
    }
  }

  void show_limits() {
    const ledger::JsonViewOptions all{.with_defaults = true};
    proto::Parameters parameters = message_.parameters();
    if (has_feature(message_.rules(), ledger::Feature::kOutageGrace))
      parameters.set_outage_after_ms(ledger::outage_gap_ms(parameters));
    const auto agreed = ledger::json_view(parameters, all);
    const auto usual = ledger::json_view(ledger::default_parameters(message_.profile()), all);
    // Genesis has no title terms: rules 2 start with the defaults, and rules 1 have none.
    const auto titles = ledger::json_view(ledger::default_title_terms(), all);
    const auto terms = ledger::json_view(ledger::genesis_terms(message_));
    std::set<std::string_view> shown{"holidays", "workdays", "finality_extra"};
    std::string label = tr("Limits");
    for (const ChainParameter& parameter : chain_parameters()) {
      if (is_of_titles(parameter) && !has_feature(message_.rules(), ledger::Feature::kTitles)) continue;
      if (is_in_terms(parameter) && !has_feature(message_.rules(), ledger::Feature::kTerms)) continue;
      if (parameter.field == "outage_after_ms" && !parameters.has_outage_after_ms()) continue;
      // Founders choose only the switches; the other terms start the same on every chain.
      if (is_in_terms(parameter) && parameter.unit != ChainParameter::Unit::kSwitch) continue;
      const auto& values = is_of_titles(parameter) ? titles : is_in_terms(parameter) ? terms : agreed;
      boost::json::object limit{{"parameter", parameter.field}};
      if (const std::uint64_t value = number_at(values, parameter.field); value != 0) limit["after"] = value;
      if (flag_at(values, parameter.field)) limit["after"] = 1;
      row(label, summary_phrase("limit", limit));
      label.clear();
      shown.insert(parameter.field);
    }
    // Nobody expects the others to differ from what all chains have.
    for (const auto& [name, value] : agreed) {
      if (!shown.contains(name) && value != usual.at(name))
        row("", tr("{}: {} (normally {})", std::string(name), boost::json::serialize(value),
                   boost::json::serialize(usual.at(name))));
    }
  }

  const ledger::Genesis& genesis_;
  const proto::Genesis& message_;
  const std::size_t width_;
  std::map<std::string, std::string> names_;
  std::string text_;
};

}  // namespace

std::string genesis_summary(const ledger::Genesis& genesis, std::size_t width) {
  return Screen(genesis, width).text();
}

std::string genesis_details(const ledger::Genesis& genesis, std::size_t width) {
  return text_view(ledger::json_view(genesis.message(), {.with_defaults = true, .kinds = {}}), width);
}

}  // namespace circula::cli
