// Records 8 CERTIFY and 11 RIGHTS in words.
#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "cli/records/record_words.h"
#include "cli/shell/quoted_text.h"
#include "ledger/assets/title.h"

namespace circula::cli {
namespace {

constexpr std::size_t kOthersNamed = 5;
constexpr std::size_t kIdShown = 9;  // "as-" and what is told apart

std::string letter_of(const std::string& right) {
  return right == "holding" ? "H" : right == "use" ? "U" : right == "operation" ? "O" : "";
}

std::string right_words(const WordedBody& body) {
  return "the right " + letter_of(text_at(body.fields(), "right")) + " (" + body.code("right") + ") in " +
         body.object("subject");
}

// What the giver has of it before and after.
std::string share_told(const WordedBody& moved) {
  const auto& fields = moved.fields();
  const std::string id = text_at(fields, "subject"), from = text_at(fields, "from");
  const std::string right = "/" + letter_of(text_at(fields, "right"));
  const WordedBody table = moved.told("right/" + id + right);
  const auto& holders = array_at(table.fields(), "holders");
  if (holders.empty()) return {};
  const auto own = std::ranges::find_if(
      holders, [&](const boost::json::value& holder) { return text_at(object_in(holder), "oid") == from; });
  if (own == holders.end()) return moved.organisation("from") + " holds nothing of it";
  const std::uint64_t held = number_at(object_in(*own), "ppm"), given = number_at(fields, "ppm");
  return moved.organisation("from") + " holds " + percent_text(held) + " of it, " +
         (given > held ? "which is less" : percent_text(held - given) + " remain");
}

// Since rules 2.
std::string waits_told(const WordedBody& moved) {
  const std::string id = text_at(moved.fields(), "subject");
  if (moved.told("title/" + id).fields().empty()) return {};
  return ". It counts when the registrar has signed as well";
}

std::string moved_words(const WordedBody& moved, std::string_view verb) {
  const std::string share = percent_text(number_at(moved.fields(), "ppm"));
  return moved.organisation("from") + " " + std::string(verb) + " " + share + " of " + right_words(moved) +
         " to " +
         (array_at(moved.fields(), "to").size() == 1 ? moved.item("to", 0).organisation("oid")
                                                     : moved.holders("to"));
}

RecordWords transfer_words(const WordedBody& transfer, const WordedBody&) {
  std::string says = moved_words(transfer, "gives");
  says += transfer.minor("price_minor") == 0 ? ", without a price" : ", at " + transfer.amount("price_minor");
  if (!text_at(transfer.fields(), "contract").empty())
    says += ", as " + transfer.object("contract") + " says";
  const std::string others = others_told(transfer, text_at(transfer.fields(), "subject"));
  return {says, share_told(transfer) + waits_told(transfer) + (others.empty() ? "" : ". " + others)};
}

RecordWords surrender_words(const WordedBody& surrender, const WordedBody&) {
  return {moved_words(surrender, "gives up") + ", without a price",
          share_told(surrender) + waits_told(surrender)};
}

// Since rules 2 a certificate of version 1 ends in time, whatever it names.
std::string longest_told(const WordedBody& issue) {
  if (issue.told("title/" + text_at(issue.fields(), "subject")).fields().empty()) return {};
  const WordedBody terms = issue.told("config/title_terms");
  const std::uint64_t days = terms.fields().empty() ? ledger::default_title_terms().title_days_max()
                                                    : number_at(terms.fields(), "title_days_max");
  return "it ends after " + std::to_string(days) + " days at the latest";
}

RecordWords issue_words(const WordedBody& given, const WordedBody&) {
  const WordedBody issue = given.has("issue") ? given.below("issue") : given;  // of version 2
  const std::string told = given.has("issue") ? "" : longest_told(issue);
  std::string says = issue.object("subject") + " is certified until " + issue.last_valid("valid_to") + ". ";
  const std::string holding = issue.holders("holding"), use = issue.holders("use"),
                    operation = issue.holders("operation");
  if (use.empty() || operation.empty() || holding.empty()) {
    for (const auto& [letter, holders] : {std::pair("H (holding)", &holding), std::pair("U (use)", &use),
                                          std::pair("O (operation)", &operation)}) {
      if (!holders->empty()) says += "The right " + std::string(letter) + " is held by " + *holders + ". ";
    }
    return {says + "The title has no other right", told};
  }
  if (holding == use && use == operation) return {says + "All three rights are held by " + holding, told};
  return {says + "The right H (holding) is held by " + holding + "; U (use) by " + use +
              "; O (operation) by " + operation,
          told};
}

RecordWords revoke_words(const WordedBody& revoke, const WordedBody&) {
  return {"The certificate of " + revoke.object("subject") + " is revoked for good (" +
              revoke.code("reason") + (revoke.has("note") ? ": " + revoke.quoted("note") : "") + ")",
          ""};
}

RecordWords renew_words(const WordedBody& renew, const WordedBody&) {
  return {"The registrar is asked to let the title to " + renew.object("subject") + " run until " +
              renew.last_valid("to"),
          ""};
}

RecordWords deregister_words(const WordedBody& deregister, const WordedBody&) {
  return {
      "The title to " + deregister.object("subject") + " is given up for good, when the registrar has signed",
      ""};
}

// What is asked for stands in the request, as the node tells it.
RecordWords answer_words(const WordedBody& answer, const WordedBody&) {
  const WordedBody request = answer.told("title_request/" + text_at(answer.fields(), "title_request"));
  const bool refused = answer.has("refused") && answer.fields().at("refused") == boost::json::value(true);
  std::string told = request.has("transfer")     ? transfer_words(request.below("transfer"), request).says
                     : request.has("surrender")  ? surrender_words(request.below("surrender"), request).says
                     : request.has("renew")      ? renew_words(request.below("renew"), request).says
                     : request.has("deregister") ? deregister_words(request.below("deregister"), request).says
                                                 : "";
  return {std::string(refused ? "The request " : "What is agreed in ") +
              text_at(answer.fields(), "title_request") +
              (refused ? " is refused (" + answer.quoted("reason") + ")" : " counts from now on"),
          told};
}

RecordWords object_words(const WordedBody& objection, const WordedBody&) {
  return {"The title to " + objection.object("subject") + " is objected to (" + objection.code("ground") +
              ")" + (objection.has("note") ? ": " + objection.quoted("note") : ""),
          title_told(objection, text_at(objection.fields(), "subject"))};
}

RecordWords resolve_words(const WordedBody& resolve, const WordedBody&) {
  const WordedBody objection = resolve.told("objection/" + text_at(resolve.fields(), "objection"));
  const bool upheld = resolve.has("upheld") && resolve.fields().at("upheld") == boost::json::value(true);
  return {"The objection " + text_at(resolve.fields(), "objection") +
              (upheld ? " is upheld: the title ends for good" : " is rejected: the title goes on"),
          objection.has("subject") ? "it is about " + objection.object("subject") : ""};
}

RecordWords freeze_words(const WordedBody& freeze, const WordedBody&) {
  std::string what = freeze.has("subject") ? freeze.object("subject")
                     : freeze.has("data")  ? "every title to the data with digest " + freeze.code("data")
                     : freeze.has("organisation")
                         ? "the money of " + freeze.organisation("organisation")
                         : "the money of " + freeze.below("account").organisation("oid") + " at " +
                               freeze.below("account").organisation("exchange");
  const bool reaches =
      freeze.has("with_products") && freeze.fields().at("with_products") == boost::json::value(true);
  return {"Until the order is lifted nothing moves of " + what +
              (reaches ? ", nor of what was made of it" : "") + ". Reason: " + freeze.quoted("reason"),
          ""};
}

RecordWords unfreeze_words(const WordedBody& unfreeze, const WordedBody&) {
  return {"The order " + text_at(unfreeze.fields(), "reg_order") +
              " is lifted. Reason: " + unfreeze.quoted("reason"),
          ""};
}

constexpr WordsOfKind kTitleWords[] = {
    {7, "renew", &renew_words},        {7, "deregister", &deregister_words}, {8, "answer", &answer_words},
    {9, "open", &object_words},        {9, "resolve", &resolve_words},       {33, "freeze", &freeze_words},
    {33, "unfreeze", &unfreeze_words}, {8, "issue", &issue_words},           {8, "revoke", &revoke_words},
    {11, "transfer", &transfer_words}, {11, "surrender", &surrender_words},
};

}  // namespace

std::span<const WordsOfKind> title_words() { return kTitleWords; }

std::string others_told(const WordedBody& body, const std::string& asset) {
  const WordedBody title = body.told("title/" + asset);
  std::set<std::string> listed;
  for (const char* list : {"data", "grouped"}) {
    const std::string digest = text_at(title.fields(), list);
    if (digest.empty()) continue;
    const WordedBody data = body.told("data/" + digest);
    for (const boost::json::value& one : array_at(data.fields(), "assets")) {
      if (one.is_string() && one.get_string() != asset) listed.emplace(one.get_string());
    }
  }
  std::string names;
  std::size_t count = 0;
  for (const std::string& other : listed) {
    if (text_at(body.told("asset/" + other).fields(), "status") != "certified") continue;
    const WordedBody state = body.told("title/" + other);
    if (state.has("lapsed") && state.fields().at("lapsed") == boost::json::value(true)) continue;
    ++count;
    const std::string name = body.told("asset/" + other).below("description").quoted("title") + " (" +
                             other.substr(0, kIdShown) + ")";
    if (count <= kOthersNamed) names += (names.empty() ? "" : ", ") + name;
  }
  if (count == 0) return {};
  return (count == 1 ? "another title covers the same data: "
                     : std::to_string(count) + " other titles cover the same data: ") +
         names + (count > kOthersNamed ? " and others" : "");
}

std::string others_of_product_told(const WordedBody& body, const std::string& product,
                                   std::uint64_t version) {
  const WordedBody made =
      body.told("product/" + product + "/" + std::to_string(version)).below("description");
  std::string text;
  for (const boost::json::value& input : array_at(made.fields(), "inputs")) {
    const std::string others = others_told(body, text_at(object_in(input), "subject"));
    if (!others.empty()) text += (text.empty() ? "" : ". ") + others;
  }
  return text;
}

std::string title_told(const WordedBody& body, const std::string& title) {
  const WordedBody state = body.told("title/" + title);
  if (state.fields().empty()) return {};
  const WordedBody subject = body.told((title.starts_with("pd-") ? "product/" : "asset/") + title);
  std::string holders;
  for (const char* right : {"H", "U", "O"}) {
    if (holders.empty()) holders = body.told("right/" + title + "/" + right).holders("holders");
  }
  std::string text = holders.empty() ? "nobody holds this title yet" : "this title is held by " + holders;
  if (state.has("lapsed") && state.fields().at("lapsed") == boost::json::value(true))
    text += " no more: it has lapsed";
  else if (!holders.empty())
    text += " until " + subject.last_valid("valid_to");
  if (const std::string others = others_told(body, title); !others.empty()) text += ". " + others;
  for (const boost::json::value& order : array_at(state.fields(), "reg_orders")) {
    if (order.is_string())
      text += ". It is STOPPED by the order " + code_text(std::string(order.get_string()));
  }
  return text;
}

}  // namespace circula::cli
