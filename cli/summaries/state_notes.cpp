#include "cli/summaries/state_notes.h"

#include <boost/json.hpp>
#include <set>

#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "ledger/assets/title.h"
#include "ledger/money/frozen.h"
#include "ledger/sharing/catalogue_content.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

struct StateNotes {
  const json::object& body;
  const Telling& telling;
  json::array notes = {};

  void add(const std::string& note) {
    if (!note.empty()) notes.emplace_back(note);
  }
  [[nodiscard]] std::string field(std::string_view name) const { return text_at(body, name); }
  [[nodiscard]] json::object related(const std::string& kind) const {
    return telling.reported(kind + "/" + field(kind));
  }
  [[nodiscard]] json::object title() const { return telling.reported("title/" + field("subject")); }
  [[nodiscard]] std::string money(std::int64_t minor, const json::object& priced) const {
    return summary_phrase("money", minor, telling, text_at(priced, "currency"));
  }
  static std::string account(const json::object& deal, std::string_view owner) {
    return text_at(deal, owner) + "@" + text_at(deal, "exchange") + "/" + text_at(deal, "currency");
  }

  void balance(const json::object& deal, std::string_view owner) {
    const json::object state = telling.reported("account/avail/" + account(deal, owner));
    const auto available = amount_at(state, "balance_minor"), taken = amount_at(body, "amount_minor");
    if (available && taken && (*available < *taken || *taken < 0))
      add(tr("only {} is available", money(*available, deal)));
  }

  void bank_account() {
    const json::object state = telling.reported("payout_accounts/" + account(body, "payee"));
    for (const json::value& item : array_at(state, "accounts")) {
      const json::object& one = object_in(item);
      if (text_at(object_at(one, "account"), "digest") != text_at(object_at(body, "account"), "digest"))
        continue;
      add(tr("the bank account is registered as {}",
             quoted_text(text_at(one, "bank_name") + " " + text_at(one, "last_four"))));
    }
  }

  void milestone() {
    const json::object contract = related("contract");
    const json::array& all = array_at(contract, "milestones");
    const std::uint64_t at = number_at(body, "milestone") - 1;
    if (at >= all.size()) return;
    if (const auto minor = amount_at(object_in(all[at]), "amount_minor"))
      add(tr("the milestone's amount is {}", money(*minor, contract)));
  }

  [[nodiscard]] json::array holders(const std::string& right) const {
    return array_at(telling.reported("right/" + field("subject") + "/" + right), "holders");
  }

  void share() {
    const json::array all = holders(field("right") == "holding" ? "H" : field("right") == "use" ? "U" : "O");
    if (all.empty()) return;
    std::uint64_t held = 0;
    for (const json::value& holder : all) {
      if (text_at(object_in(holder), "oid") == field("from")) held = number_at(object_in(holder), "ppm");
    }
    if (number_at(body, "ppm") > held)
      add(tr("{} holds only {}", telling.organisation(field("from")), summary_phrase("percent", held)));
  }

  void longest_term() {
    if (title().empty()) return;
    const json::object terms = telling.reported("config/title_terms");
    add(tr("the title expires after at most {} days", terms.empty()
                                                          ? ledger::default_title_terms().title_days_max()
                                                          : number_at(terms, "title_days_max")));
  }

  void longest_attestation(const std::string& kind) {
    if (signed_at(body, "to_s") != 0) return;
    const std::string parameter = (kind == "yearly_risk" ? "risk" : kind) + "_days_max";
    if (const std::uint64_t days = number_at(telling.reported("config/terms"), parameter); days != 0)
      add(tr("the attestation is valid for at most {} days", days));
  }

  void cleared_fields(const json::object& published, const json::object& proposed) {
    const auto is_unset = [](const json::value& value) {
      return value == "" || value == "unspecified" || value == 0 || value == json::array();
    };
    std::vector<std::string> cleared;
    for (const auto& [name, before] : published) {
      const json::value* after = proposed.if_contains(name);
      if (!is_unset(before) && (after == nullptr || is_unset(*after)))
        cleared.push_back(term_text(name, "fields"));
    }
    if (!cleared.empty()) add(tr("this revision clears {}", enumerated(cleared)));
  }

  void changed_entry() {
    const auto id = ledger::catalogue_entry_id(text_at(object_at(body, "author"), "oid"), field("code"));
    const json::object entry =
        telling.reported("catalogue/" + ledger::object_text(ledger::ObjectKind::kCatalogue, id));
    cleared_fields(object_at(entry, entry.contains("content") ? "content" : "proposed"), body);
  }

  void reviewed_entry() {
    const json::object entry = related("catalogue");
    if (entry.contains("proposed") && number_at(entry, "revision") == number_at(body, "revision"))
      cleared_fields(object_at(entry, "content"), object_at(entry, "proposed"));
  }

  void other_titles(const std::string& asset) {
    constexpr std::size_t kNamedMax = 5;
    const json::object own = telling.reported("title/" + asset);
    std::set<std::string> others;
    for (const char* list : {"data", "grouped"}) {
      if (text_at(own, list).empty()) continue;
      const json::object data = telling.reported("data/" + text_at(own, list));
      for (const json::value& one : array_at(data, "assets")) {
        if (one.is_string() && one.get_string() != asset) others.emplace(one.get_string());
      }
    }
    std::erase_if(others, [&](const std::string& other) {
      return text_at(telling.reported("asset/" + other), "status") != "certified" ||
             flag_at(telling.reported("title/" + other), "lapsed");
    });
    if (others.empty()) return;
    json::array named(others.begin(), others.end());
    named.resize(std::min(named.size(), kNamedMax));
    const std::string names = summary_phrase("id", named, telling);
    add(others.size() == 1 ? tr("another title covers the same data: {}", names)
                           : tr("{} other titles cover the same data, including {}", others.size(), names));
  }

  void other_titles_of_inputs() {
    const json::object listing = related("listing");
    const json::object version = telling.reported("product/" + text_at(listing, "product") + "/" +
                                                  text_at(listing, "product_version"));
    const json::array& inputs = array_at(object_at(version, "description"), "inputs");
    if (!version.empty() && inputs.empty())
      add(tr("the product is only described: none of its data is registered"));
    for (const json::value& input : inputs) other_titles(text_at(object_in(input), "subject"));
  }

  void title_status() {
    const json::object state = title();
    for (const char* right : {"H", "U", "O"}) {
      const json::array all = holders(right);
      if (all.empty()) continue;
      add(tr("the title is held by {}", summary_phrase("holder", all, telling)));
      break;
    }
    if (const std::int64_t end = signed_at(state, "ends_s"); end != 0)
      add(tr("its last valid day is {}", summary_phrase("end", end)));
    if (flag_at(state, "lapsed")) add(tr("the title has lapsed"));
    if (const json::array& orders = array_at(state, "reg_orders"); !orders.empty())
      add(tr("the title is FROZEN by regulatory order {}", summary_phrase("id", orders)));
    other_titles(field("subject"));
  }
};

}  // namespace

std::string state_notes(const Summary& summary, const Telling& telling) {
  if (!telling.reported) return {};
  StateNotes notes{summary.fields, telling};
  const auto is = [&](auto... entries) { return ((summary.entry == entries) || ...); };
  const bool is_exclusive = text_at(object_at(summary.fields, "terms"), "exclusivity") != "none";
  if (is("CERTIFY/1.issue")) notes.longest_term();
  if (summary.entry.starts_with("ATTEST/"))
    notes.longest_attestation(summary.entry.substr(summary.entry.find('.') + 1));
  if (is("SHARE/1.change")) notes.changed_entry();
  if (is("SHARE/1.publish", "SHARE/1.return")) notes.reviewed_entry();
  if (is("OBJECTION/1.open")) notes.title_status();
  if (is("RIGHTS/1.transfer", "RIGHTS/1.surrender")) notes.share();
  if (is("RIGHTS/1.transfer") || (is("LICENCE/1.grant") && is_exclusive))
    notes.other_titles(notes.field("subject"));
  if (is("ORDER/1.place")) notes.other_titles_of_inputs();
  if (is("HOLD/1.place")) notes.balance(notes.related("contract"), "buyer");
  if (is("HOLD/1.release")) notes.milestone();
  if (is("PAYOUT/1.order", "PAYOUT/2.order")) notes.balance(summary.fields, "payee");
  if (is("PAYOUT/1.order", "PAYOUT/2.order", "PAYOUT/2.confirm", "PAYOUT/2.withdraw")) notes.bank_account();
  if (is("PAYOUT/1.paid", "PAYOUT/1.returned"))
    notes.add(payout_freeze_warning(notes.related("payout"), telling));
  return summary_phrase("raw;", notes.notes);
}

std::string payout_freeze_warning(const json::object& payout, const Telling& telling) {
  if (text_at(payout, "status") != "ordered") return {};
  const json::object frozen = telling.reported("frozen/" + text_at(payout, "payee"));
  for (const json::value& item : array_at(frozen, "accounts")) {
    const json::object& order = object_in(item);
    ledger::proto::FrozenAccounts accounts;
    accounts.set_exchange(text_at(order, "exchange"));
    accounts.set_currency(text_at(order, "currency"));
    if (!ledger::covers(accounts, {text_at(payout, "exchange"), text_at(payout, "currency")})) continue;
    return tr(
        "the payee's account is FROZEN by regulatory order {} of {}; consult the regulator before "
        "transferring the money",
        code_text(text_at(order, "reg_order")), telling.organisation(text_at(order, "regulator")));
  }
  return {};
}

}  // namespace circula::cli
