#include "cli/read/history_answer.h"

#include <boost/json.hpp>
#include <sstream>

#include "cli/read/title_restriction.h"
#include "client/proofs/current_checkpoint.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

bool rules_out_proof(const Error& failure) {
  return (failure.code == Code::E_TRUST && failure.field != kHistoryField) || failure.code == Code::E_LIMIT ||
         failure.code == Code::E_WITHHELD;
}

std::string reported_text(const std::string& lines) {
  std::string text = lines.empty() ? "" : tr("Reported by the node, unverified:\n");
  std::istringstream stream(lines);
  for (std::string line; std::getline(stream, line);) text += "  " + line + "\n";
  return text;
}

void print_unverified(Shell& shell, HistoryAnswer answer, const std::string& reason) {
  boost::json::array fields;
  for (const auto& field : answer.json) {
    if (field.key() != "unverified") fields.emplace_back(field.key());
  }
  answer.json["unverified"] = std::move(fields);
  answer.json["proven_by"] = "";
  shell.answer(answer.kind, answer.json, reported_text(answer.text + answer.reported) + reason);
}

}  // namespace

void mark_unverified(HistoryAnswer& answer, std::string_view field) {
  answer.json.emplace("unverified", boost::json::array()).first->value().get_array().emplace_back(field);
}

Result<int> answer_from_histories(Shell& shell, NodeClient& client, const Arguments& arguments,
                                  const std::function<Result<HistoryAnswer>(NodeHistories&)>& read) {
  CIRCULA_TRY(const auto question, history_question(arguments));
  CIRCULA_TRY(auto policy, policy_if_named(shell));
  NodeHistories source(client, std::move(policy), question);
  auto answer = read(source);
  if (!answer) {
    if (!rules_out_proof(answer.error())) return answer.error();
    NodeHistories unverified(client, std::nullopt, question);
    if (auto reported = read(unverified))
      print_unverified(shell, std::move(*reported), tr("Not proven: {}\n", answer.error().detail));
    return answer.error();
  }
  const std::optional<ProvenAnswer>& proof = source.heading();
  if (!proof) {
    print_unverified(shell, std::move(*answer), no_policy_text());
    return 0;
  }
  answer->json.emplace("unverified", boost::json::array());
  answer->json["checkpoint"] = checkpoint_json(*proof);
  answer->json["proven_by"] = proof->by.text();
  shell.answer(answer->kind, answer->json,
               checkpoint_heading(*proof) + answer->text +
                   tr("Complete and unaltered: proven against the {}.\n", translated_with_times(proof->by)) +
                   reported_text(answer->reported));
  return 0;
}

Result<void> add_reported_restriction(Names& names, const std::string& path, HistoryAnswer& answer) {
  CIRCULA_TRY(const auto text, add_restriction(names.client(), names, path, answer.json));
  mark_unverified(answer, "restriction");
  answer.reported += text.empty() ? tr("No freeze or other restriction on sales is in force.\n") : text;
  return {};
}

}  // namespace circula::cli
