// title: who holds data, what came before, and what stops it or waits, in sentences.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/reported_status.h"
#include "cli/display/subject_words.h"
#include "cli/documents/asked_document.h"
#include "cli/proofs/proven_pledges.h"
#include "cli/read/asked_events.h"
#include "cli/read/held_rights.h"
#include "cli/read/tasks_command.h"
#include "cli/read/title_attestations.h"
#include "cli/read/title_restriction.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/nodes/chain_feature.h"
#include "client/proofs/proven_answer.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/title.pb.h"

namespace circula::cli {
namespace {

using ledger::ObjectKind;

// Whom the command asks about which title.
struct Asked {
  Shell& shell;
  NodeClient& client;
  Names& names;
  const Arguments& arguments;
  const std::optional<crypto::Policy>& policy;
  std::string id;      // "as-…", whole
  ledger::Seconds at;  // --as-of, or ledger time
};

// Ids have 16 bytes, also when the node makes them up.
bool has_good_ids(const ledger::proto::TitleState& title) {
  const auto is_id = [](const std::string& id) { return id.size() == ledger::ShortId::kSize; };
  return std::ranges::all_of(title.reg_orders(), is_id) && std::ranges::all_of(title.objections(), is_id) &&
         std::ranges::all_of(title.title_requests(), is_id) &&
         std::ranges::all_of(title.lent(), is_id, &ledger::proto::LentRight::grant);
}

// title/<id> as it stood then: each of its events is the whole of it. Nothing for a certificate of rules 1.
Result<std::optional<ledger::proto::TitleState>> title_state(const Asked& asked) {
  auto events = asked_events(asked.client, asked.names, "title/" + asked.id, asked.arguments, asked.policy);
  if (!events) {
    if (events.error().code == Code::E_NOT_FOUND) return std::optional<ledger::proto::TitleState>{};
    return events.error();
  }
  if (!events->checked) return events->checked.error();
  if (events->rows.empty()) return std::optional<ledger::proto::TitleState>{};
  const auto bytes = crypto::from_base64url(text_at(object_in(events->rows.back()), "bytes"));
  if (!bytes) return error(Code::E_FORMAT, "the node sent a malformed effect");
  const auto effect = ledger::decode_effect(*bytes);
  ledger::proto::TitleState state;
  if (!effect || !state.ParseFromString(effect->fields) || !has_good_ids(state))
    return error(Code::E_PROOF, "the node returned a malformed title");
  return std::optional(std::move(state));
}

struct HeldLetter {
  char letter;
  HeldRight right;
  ledger::HolderShares holders;
};

Result<std::vector<HeldLetter>> held_rights(const Asked& asked, const std::optional<Certificate>& certificate,
                                            const std::optional<ledger::proto::TitleState>& title,
                                            std::string& proof) {
  std::vector<HeldLetter> held;
  for (const auto& [letter, kind] : {std::pair('H', 1), std::pair('U', 2), std::pair('O', 3)}) {
    if (title && std::ranges::find(title->rights(), kind) == title->rights().end()) continue;
    CIRCULA_TRY(auto events, asked_events(asked.client, asked.names, "right/" + asked.id + "/" + letter,
                                          asked.arguments, asked.policy));
    if (!events.checked) return events.checked.error();
    CIRCULA_TRY(auto history, events.history());
    CIRCULA_TRY(auto right, held_right(asked.names, events.rows, history, certificate));
    const auto lines = ledger::chain_of_title(history);
    right.json["right"] = std::string(1, letter);
    held.push_back(
        {letter, std::move(right), lines && !lines->empty() ? lines->back().after : ledger::HolderShares{}});
    proof = events.proof;
  }
  return held;
}

std::string last_day_text(ledger::Seconds end) { return date_text(last_valid_text(end)); }

std::string holders_words(const ledger::HolderShares& holders, const NameOf& name_of) {
  std::vector<std::string> items;
  for (const auto& [oid, ppm] : holders)
    items.push_back(holders.size() == 1 ? name_of(oid) : name_of(oid) + " " + share_text(ppm));
  return enumerated(items);
}

// "This title is held by @a 70%, @b 30% until 2031-06-30."
std::string headline(const std::vector<HeldLetter>& held, const std::optional<Certificate>& certificate,
                     const std::optional<ledger::proto::TitleState>& title, const NameOf& name_of) {
  if (!certificate) return tr("This title has no holder: no certificate has been issued.");
  if (held.empty()) return tr("This title includes no rights.");
  const std::string holders = holders_words(held.front().holders, name_of);
  if (title && title->lapsed())
    return tr("This title LAPSED after {}. It was last held by {}.", last_day_text(title->ends_s()), holders);
  if (!certificate->is_in_force())
    return tr("This title is no longer in force. It was last held by {}.", holders);
  const std::string until = last_day_text(certificate->state.valid_to_s());
  const bool differ =
      std::ranges::any_of(held, [&](const HeldLetter& one) { return one.holders != held.front().holders; });
  if (!differ) return tr("This title is held by {} until {}.", holders, until);
  return tr("{}: held by {} until {}.", right_heading(held.front().letter), holders, until) +
         tr("\nThe holders or shares differ between its rights; see below.");
}

// Other titles to the same data with a certificate in force today.
Result<std::string> others_words(const Asked& asked, const boost::json::object& asset,
                                 const ledger::proto::TitleState& title, boost::json::object& answer) {
  if (title.data().empty()) return std::string();
  CIRCULA_TRY(const auto listed, other_titles(asked.names, asked.id,
                                              {crypto::to_hex(crypto::as_bytes(title.data())),
                                               crypto::to_hex(crypto::as_bytes(title.grouped()))}));
  const auto* salted = object_at(object_at(asset, "description"), "content").if_contains("salted");
  const bool is_salted = salted != nullptr && *salted == boost::json::value(true);
  std::string text = listed.empty() ? tr("No other title currently covers the same data.\n")
                     : listed.size() == 1
                         ? tr("1 other title currently covers the same data:\n")
                         : tr("{} other titles currently cover the same data:\n", listed.size());
  boost::json::array others;
  for (const OtherTitle& other : listed) {
    others.emplace_back(other.id);
    text += tr("  {}, applicant {}\n", asked.names.titled(other.id), asked.names.described(other.applicant));
  }
  answer["other_titles"] = std::move(others);
  if (is_salted)
    text += tr("The data's digest is salted and cannot be compared, so other titles may exist.\n");
  return text;
}

// The contract and the price that a transfer names, for those who may read it.
std::string deal_behind(const Asked& asked, const std::string& record) {
  auto shown = asked.client.get("/v1/records/" + record);
  if (!shown) return {};
  boost::json::object body = object_at(object_at(*shown, "body"), "fields");
  if (const std::string request = text_at(object_at(body, "answer"), "title_request"); !request.empty()) {
    auto asked_for = asked.names.fields("title_request/" + request);
    if (!asked_for) return {};
    body = std::move(*asked_for);
  }
  const boost::json::object& transfer = object_at(body, "transfer");
  std::string text;
  if (const std::string contract = text_at(transfer, "contract"); !contract.empty())
    text += tr("  contract {}", contract);
  if (const auto price = amount_at(transfer, "price_minor"); price && *price != 0)
    text += tr("  price {}", amount_text(*price, text_at(transfer, "currency")));
  return text;
}

std::string deals_words(const Asked& asked, const HeldRight& right) {
  std::string text;
  for (const boost::json::value& line : array_at(right.json, "lines")) {
    const boost::json::object& change = object_in(line);
    if (text_at(change, "step") == "opened") continue;
    if (const std::string deal = deal_behind(asked, text_at(change, "record")); !deal.empty())
      text += tr("  Transfer in entry {}", text_at(change, "entry")) + deal + "\n";
  }
  return text;
}

// "Licensed to @vendor-b until 2028-06-30; acts: derive; purposes: research (exclusive, royalty 5%)"
std::string licence_words(const Asked& asked, const boost::json::object& grant) {
  const boost::json::object& terms = object_at(grant, "terms");
  const auto listed = [&](std::string_view name) {
    std::vector<std::string> items;
    for (const boost::json::value& one : array_at(terms, name)) {
      const std::string code = one.is_string() ? std::string(one.get_string()) : "";
      items.push_back(name == "acts" ? term_text(code) : labelled_code(name, code));
    }
    return enumerated(items);
  };
  std::vector<std::string> conditions;
  if (const std::string exclusivity = text_at(terms, "exclusivity"); exclusivity != "none")
    conditions.push_back(term_text(exclusivity));
  if (const std::uint64_t ppm = number_at(grant, "royalty_ppm"); ppm != 0)
    conditions.push_back(tr("royalty {}", share_text(ppm)));
  const std::string text =
      tr("Licensed to {} until {}; acts: {}; purposes: {}", asked.names.described(text_at(grant, "licensee")),
         last_day_text(signed_at(terms, "to_s")), listed("acts"), listed("purposes"));
  return conditions.empty() ? text : with_remark(text, enumerated(conditions));
}

// What waits for somebody, or stops the title.
std::string open_words(const Asked& asked, const ledger::proto::TitleState& title) {
  std::string text;
  const auto each = [&](const auto& ids, ObjectKind kind, const std::string& subject, const auto& say) {
    for (const std::string& id : ids) {
      const std::string name = ledger::object_text(kind, ledger::short_id(id));
      const auto state = asked.names.fields(subject + "/" + name);
      text += "  " + name + "  " + (state ? say(*state) : tr("You do not have access to the details")) + "\n";
    }
  };
  each(title.reg_orders(), ObjectKind::kRegOrder, "reg_order", [&](const boost::json::object& order) {
    return tr("FROZEN by {}: {}", asked.names.described(text_at(order, "regulator")),
              quoted_text(text_at(object_at(order, "freeze"), "reason")));
  });
  each(title.objections(), ObjectKind::kObjection, "objection", [&](const boost::json::object& objection) {
    return tr("Objection by {} ({}); decision due by {}",
              asked.names.described(text_at(objection, "objector")), term_text(text_at(objection, "ground")),
              last_day_text(signed_at(objection, "decide_by_s")));
  });
  each(title.title_requests(), ObjectKind::kTitleRequest, "title_request",
       [&](const boost::json::object& request) {
         return tr("Request awaiting {}; response due by {}",
                   asked.names.described(text_at(request, "registrar")),
                   last_day_text(signed_at(request, "answer_by_s")));
       });
  for (const ledger::proto::LentRight& lent : title.lent()) {
    if (lent.to_s() <= asked.at) continue;
    const std::string name = ledger::object_text(ObjectKind::kGrant, ledger::short_id(lent.grant()));
    const auto grant = asked.names.fields("grant/" + name);
    if (grant) text += "  " + name + "  " + licence_words(asked, *grant) + "\n";
  }
  if (!title.beside_because().empty())
    text += tr("  Reason for parallel registration: {}\n", quoted_text(title.beside_because()));
  for (const std::string& remark : title.remarks()) text += tr("  Remark: {}\n", quoted_text(remark));
  if (!title.national_no().empty()) text += tr("  National registration number: {}\n", title.national_no());
  if (!title.restrictions().empty()) text += tr("  Restrictions: {}\n", quoted_text(title.restrictions()));
  return text;
}

Result<ledger::proto::PledgedState> title_pledges(const Asked& asked) {
  const auto events =
      asked_events(asked.client, asked.names, "pledged/" + asked.id, asked.arguments, asked.policy);
  if (!events && events.error().code == Code::E_NOT_FOUND) return ledger::proto::PledgedState();
  if (!events) return events.error();
  if (!events->checked) return events->checked.error();
  CIRCULA_TRY(const auto history, events->history());
  if (history.empty()) return ledger::proto::PledgedState();
  return pledges_after(history.back());
}

Result<std::string> pledges_words(const Asked& asked, boost::json::object& answer) {
  CIRCULA_TRY(const bool possible, chain_has(asked.names.client(), ledger::Feature::kPledges));
  if (!possible) return std::string();
  CIRCULA_TRY(const auto listed, title_pledges(asked));
  return add_pledges(listed, names_for_people(asked.names), answer);
}

// The title is still shown if the node cannot list tasks, for example while it builds its index.
std::string registration_tasks(const Asked& asked, const std::string& path) {
  if (asked.arguments.has("as-of") || asked.shell.json()) return {};
  const auto subjects =
      asked.client.get_all("/v1/tasks?kind=asset,product,objection,title_request&of=" + path, "subjects");
  const auto text = subjects ? tasks_text(asked.shell, asked.names, *subjects) : subjects.error();
  return text ? *text : tr("Pending tasks are unavailable ({}).\n", ledger::name(text.error().code));
}

Result<std::string> whole_id(Names& names, const std::string& typed) {
  if (typed.starts_with("SJ")) {
    CIRCULA_TRY(auto voucher, names.fields("voucher/" + typed));
    const std::string id = text_at(voucher, "subject");
    const auto title = names.fields("title/" + id);
    if (title && text_at(*title, "national_no") == typed) return id;
    return error(Code::E_NOT_FOUND, UserMessage("the number {} is no longer assigned to a title", typed));
  }
  return names.object(typed);
}

Result<int> show_title(const Asked& asked) {
  const bool is_product = asked.id.starts_with("pd-");
  CIRCULA_TRY(auto subject, asked.names.fields((is_product ? "product/" : "asset/") + asked.id));
  CIRCULA_TRY(auto title, title_state(asked));
  const std::string path = (is_product ? "product/" : "asset/") + asked.id;
  CIRCULA_TRY(const auto certificate,
              certificate_of(asked.client, asked.names, path, asked.arguments, asked.policy));
  std::string proof;
  std::vector<HeldLetter> held;
  if (certificate) {
    CIRCULA_TRY(auto rights, held_rights(asked, certificate, title, proof));
    held = std::move(rights);
  }
  const NameOf name_of = names_for_people(asked.names);
  boost::json::object answer{{"title", asked.id}};
  CIRCULA_TRY(const auto as_of, as_of_text(asked.names, asked.arguments));
  CIRCULA_TRY(const auto restriction, add_restriction(asked.client, asked.names, path, answer));
  std::string text =
      name_of(asked.id) + as_of + "\n" + restriction + headline(held, certificate, title, name_of) + "\n";
  if (title) {
    CIRCULA_TRY(auto others, others_words(asked, subject, *title, answer));
    text += others;
    text += open_words(asked, *title);
    answer["state"] = ledger::json_view(*title);
  } else if (const auto data = crypto::from_hex(
                 text_at(object_at(object_at(subject, "description"), "content"), "digest"))) {
    // Certified before rules 2: others may stand beside it since.
    ledger::proto::TitleState earlier;
    earlier.set_data(std::string(crypto::as_text(*data)));
    CIRCULA_TRY(auto others, others_words(asked, subject, earlier, answer));
    text += others;
  }
  if (certificate) {
    CIRCULA_TRY(const auto pledges, pledges_words(asked, answer));
    text += pledges;
  }
  if (!asked.arguments.has("as-of")) text += add_attestations(asked.names, path, subject, asked.at, answer);
  text += registration_tasks(asked, path);
  if (certificate) {
    text += certificate->text(name_of) + "\n";
    answer["certificate"] = certificate->json();
  }
  boost::json::array rights;
  for (HeldLetter& one : held) {
    text += right_heading(one.letter) + "\n" + one.right.text + deals_words(asked, one.right);
    rights.push_back(std::move(one.right.json));
  }
  answer["rights"] = std::move(rights);
  asked.shell.answer("title", answer, text + proof);
  return 0;
}

Result<int> title(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(auto id, whole_id(names, arguments.id("TITLE")));
  if (wants_document(shell, arguments))
    return history_document(shell, client, names, (id.starts_with("pd-") ? "product/" : "asset/") + id,
                            arguments);
  CIRCULA_TRY(auto policy, policy_if_named(shell));
  CIRCULA_TRY(const auto at, as_of_time(client, names, arguments));
  return show_title({shell, client, names, arguments, policy, id, at});
}

constexpr Option kTitleOptions[] = {
    {"TITLE", "", "Asset id (as-…), product id (pd-…) or national registration number", Take::kValue, true},
    {"--as-of", "DATE", "Show the title as of the end of this day, or as of this time"},
};
const Command kTitleCommands[] = {
    {"title", "Show a title's holders, term and restrictions", kTitleOptions, &title, "as-7k2m4q",
     "With -o FILE.html, writes a printable document with the title's holders, its history and their "
     "proofs."},
};

}  // namespace

std::span<const Command> title_commands() { return kTitleCommands; }

}  // namespace circula::cli
