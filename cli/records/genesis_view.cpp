#include "cli/records/genesis_view.h"

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <set>
#include <vector>

#include "cli/client/node_client.h"
#include "cli/records/chain_parameter.h"
#include "cli/records/decision_view.h"
#include "cli/shell/quoted_text.h"
#include "cli/shell/text_view.h"
#include "ledger/assets/title.h"
#include "ledger/format/json_view.h"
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
    row("chain", message_.origin() + ", from " + ledger::format_time_ms(message_.time_ms()) + " on");
    if (!ledger::is_production(message_))
      row("", message_.clock() == proto::CLOCK_SCRIPTED
                  ? "for trying: its time is what records say"
                  : "for trying: there is no time to object, and no notice before a certificate");
    if (message_.generated_keys())
      row("", "for trying: its keys are made from a number, and anybody has them");
    show_nodes();
    row("failures", failures());
    show_members();
    show_money();
    row("holidays", holidays());
    show_limits();
    row("later", !has_feature(message_.rules(), ledger::Feature::kResolutions)
                     ? "The members decide about nodes from the beginning. About all else they decide once "
                       "the chain has "
                       "gone over to rules 2 (`circula rules`); until then it stays as it stands here"
                     : "The members decide about nodes, institutions, banks, holidays and limits");
    const std::uint32_t extra = message_.parameters().finality_extra();
    row("for ever", "The name of the chain, its beginning and its clock" +
                        (extra == 0 ? std::string()
                                    : ", and that " + std::to_string(extra) +
                                          " more must confirm a record than otherwise needed"));
    row("fingerprint", genesis_.fingerprint());
    row("", "Every founder must see the same one: compare it by telephone");
    return std::move(text_);
  }

 private:
  static constexpr std::size_t kColumn = 13;

  void row(std::string label, const std::string& sentence) {
    label.resize(kColumn, ' ');
    text_ += label + sentence_rows(sentence, {kColumn, kColumn, width_}) + "\n";
  }

  void show_nodes() {
    std::map<std::uint32_t, std::string> addresses;
    for (const auto& hint : message_.addresses()) addresses[hint.node_id()] = hint.address();
    std::string label = "nodes";
    for (const proto::Member& member : message_.configuration().members()) {
      row(label, std::to_string(member.node_id()) +
                     (member.role() == proto::MEMBER_ROLE_VOTER ? " votes: " : " follows: ") +
                     names_[member.oid()] + " at " + quoted_unless_plain(addresses[member.node_id()]));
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
    const std::string all =
        std::to_string(needed) + " of " + std::to_string(voters) + " voters make a record final: ";
    if (spare == 0) return all + "none may fail";
    return all + std::to_string(spare) + " may fail" + (voters < 4 ? ", and none may lie" : " or lie");
  }

  void show_members() {
    constexpr std::size_t kNamesMax = 6;
    std::map<int, std::vector<std::string>> by_kind;
    for (const auto& organisation : message_.organisations()) {
      for (const int kind : organisation.kinds()) by_kind[kind].push_back(names_[organisation.oid()]);
    }
    std::string label = "members";
    for (const auto& [kind, names] : by_kind) {
      google::protobuf::RepeatedField<int> one;
      one.Add(kind);
      std::string text = kinds_text(one) + " ";
      for (std::size_t at = 0; at < std::min(names.size(), kNamesMax); ++at)
        text += (at == 0 ? "" : ", ") + names[at];
      if (names.size() > kNamesMax) text += " and " + std::to_string(names.size() - kNamesMax) + " more";
      row(label, text);
      label.clear();
    }
  }

  void show_money() {
    std::string label = "money";
    for (const proto::SettlementBank& each : message_.settlement_banks()) {
      row(label, names_[each.bank()] + " keeps the " + each.currency() + " of " + names_[each.exchange()]);
      label.clear();
    }
    if (!label.empty()) row(label, "no bank keeps any");
  }

  [[nodiscard]] std::string holidays() const {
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
    std::string text;
    for (const auto& [year, days] : years)
      text += (text.empty() ? "" : ". ") + std::to_string(year) + ": " + working_year_text(days);
    return text.empty() ? "none: every day from Monday to Friday is a working day" : text;
  }

  void show_limits() {
    const ledger::JsonViewOptions all{.with_defaults = true};
    const auto agreed = ledger::json_view(message_.parameters(), all);
    const auto usual = ledger::json_view(ledger::default_parameters(message_.profile()), all);
    // Genesis has no title terms: rules 2 start with the defaults, and rules 1 have none.
    const auto titles = ledger::json_view(ledger::default_title_terms(), all);
    std::set<std::string_view> shown{"holidays", "workdays", "finality_extra"};
    std::string label = "limits";
    for (const ChainParameter& parameter : chain_parameters()) {
      if (is_of_titles(parameter) && !has_feature(message_.rules(), ledger::Feature::kTitles)) continue;
      const auto& values = is_of_titles(parameter) ? titles : agreed;
      const auto value = static_cast<std::int64_t>(number_at(values, parameter.field));
      row(label, std::string(parameter.sentence) + " " + value_text(parameter, value));
      label.clear();
      shown.insert(parameter.field);
    }
    // Nobody expects the others to differ from what all chains have.
    for (const auto& [name, value] : agreed) {
      if (!shown.contains(name) && value != usual.at(name))
        row("", std::string(name) + " is " + boost::json::serialize(value) + ", and usually " +
                    boost::json::serialize(usual.at(name)));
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
