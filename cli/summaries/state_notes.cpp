#include "cli/summaries/state_notes.h"

#include <boost/json.hpp>
#include <set>

#include "client/nodes/responses.h"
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
    const api::Response<api::AccountState> state(telling.reported("account/avail/" + account(deal, owner)));
    const auto available = state.balance_minor(), taken = amount_at(body, "amount_minor");
    if (available && taken && (*available < *taken || *taken < 0))
      add(tr("only {} is available", money(*available, deal)));
  }

  void bank_account() {
    const api::Response<api::PayoutAccountsState> state(
        telling.reported("payout_accounts/" + account(body, "payee")));
    for (const auto& one : state.accounts()) {
      if (one.account().digest() != text_at(object_at(body, "account"), "digest")) continue;
      add(tr("the bank account is registered as {}", quoted_text(one.bank_name() + " " + one.last_four())));
    }
  }

  void milestone() {
    const api::Response<api::ContractState> contract(related("contract"));
    const auto milestones = contract.milestones();
    const std::uint64_t at = number_at(body, "milestone") - 1;
    if (at >= milestones.size()) return;
    if (const auto minor = milestones[at].amount_minor())
      add(tr("the milestone's amount is {}", money(*minor, contract)));
  }

  [[nodiscard]] json::array holders(const std::string& right) const {
    return array_at(telling.reported("right/" + field("subject") + "/" + right), "holders");
  }

  void share() {
    const json::array all = holders(field("right") == "holding" ? "H" : field("right") == "use" ? "U" : "O");
    if (all.empty()) return;
    std::uint64_t held = 0;
    for (const api::Holder holder : all) {
      if (holder.oid() == field("from")) held = holder.ppm();
    }
    if (number_at(body, "ppm") > held)
      add(tr("{} holds only {}", telling.organisation(field("from")), summary_phrase("percent", held)));
  }

  void longest_term() {
    if (title().empty()) return;
    const api::Response<api::TitleTerms> terms(telling.reported("config/title_terms"));
    add(tr("the title expires after at most {} days",
           terms.empty() ? ledger::default_title_terms().title_days_max() : terms.title_days_max()));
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
    const api::Response<api::CatalogueState> entry(
        telling.reported("catalogue/" + ledger::object_text(ledger::ObjectKind::kCatalogue, id)));
    cleared_fields(object_at(entry, entry.has_content() ? "content" : "proposed"), body);
  }

  void reviewed_entry() {
    const api::Response<api::CatalogueState> entry(related("catalogue"));
    if (entry.has_proposed() && entry.revision() == number_at(body, "revision"))
      cleared_fields(entry.content(), entry.proposed());
  }

  void other_titles(const std::string& asset) {
    constexpr std::size_t kNamedMax = 5;
    const json::object own = telling.reported("title/" + asset);
    std::set<std::string> others;
    for (const char* list : {"data", "grouped"}) {
      if (text_at(own, list).empty()) continue;
      const api::Response<api::DataState> data(telling.reported("data/" + text_at(own, list)));
      for (const std::string& one : data.assets()) {
        if (one != asset) others.emplace(one);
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
    const api::Response<api::ListingState> listing(related("listing"));
    const api::Response<api::ProductVersionState> version(
        telling.reported("product/" + listing.product() + "/" + std::to_string(listing.product_version())));
    const auto inputs = version.description().inputs();
    if (!version.empty() && inputs.empty())
      add(tr("the product is only described: none of its data is registered"));
    for (const auto& input : inputs) other_titles(input.subject());
  }

  void title_status() {
    const api::Response<api::TitleState> state(title());
    for (const char* right : {"H", "U", "O"}) {
      const json::array all = holders(right);
      if (all.empty()) continue;
      add(tr("the title is held by {}", summary_phrase("holder", all, telling)));
      break;
    }
    if (const std::int64_t end = state.ends_s(); end != 0)
      add(tr("its last valid day is {}", summary_phrase("end", end)));
    if (state.lapsed()) add(tr("the title has lapsed"));
    if (const auto orders = state.reg_orders(); !orders.empty())
      add(tr("the title is FROZEN by regulatory order {}", summary_phrase("id", json::value_from(orders))));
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
    notes.add(payout_freeze_warning(api::Response<api::PayoutState>(notes.related("payout")), telling));
  return summary_phrase("raw;", notes.notes);
}

std::string payout_freeze_warning(api::PayoutState payout, const Telling& telling) {
  if (payout.status() != "ordered") return {};
  const api::Response<api::FrozenState> frozen(telling.reported("frozen/" + payout.payee()));
  for (const auto& order : frozen.accounts()) {
    ledger::proto::FrozenAccounts accounts;
    accounts.set_exchange(order.exchange());
    accounts.set_currency(order.currency());
    if (!ledger::covers(accounts, {payout.exchange(), payout.currency()})) continue;
    return tr(
        "the payee's account is FROZEN by regulatory order {} of {}; consult the regulator before "
        "transferring the money",
        code_text(order.reg_order()), telling.organisation(order.regulator()));
  }
  return {};
}

}  // namespace circula::cli
