#include "cli/summaries/proposing_record.h"

#include <boost/json.hpp>

#include "cli/shell/problem.h"
#include "cli/summaries/decision_view.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/members/govern.pb.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::uint32_t kGovernType = 37;

template <class Body>
bool proposes(const std::string& bytes) {
  Body body;
  return body.ParseFromString(bytes) && body.has_propose();
}

bool proposes(const proto::Record& record) {
  if (record.type() != kGovernType) return false;
  return record.version() == 1 ? proposes<proto::Govern>(record.body())
                               : proposes<proto::Resolution>(record.body());
}

// A record that agrees or objects to a decision, or carries it out. These operations have the same fields in
// both versions.
struct Answer {
  std::string decision;
  std::string_view question;  // for who is to sign it
};

Answer answer_of(const proto::Record& record) {
  proto::Resolution body;
  (void)body.ParseFromString(record.body());
  const auto hex = [](const std::string& id) { return crypto::to_hex(crypto::as_bytes(id)); };
  if (body.has_vote()) return {hex(body.vote().decision()), "Agree to this proposal?"};
  if (body.has_veto()) return {hex(body.veto().decision()), "Veto this proposal?"};
  return {hex(body.enact().decision()), "Enact this proposal?"};
}

// Without the end of its last row.
std::string proposal_text(const proto::Record& record, const Home& home, std::size_t width) {
  std::string rows = decision_rows(record, names_of(home), width);
  if (!rows.empty()) rows.pop_back();
  return rows;
}

}  // namespace

Result<proto::Record> proposing_record(NodeClient& client, const std::string& id) {
  auto answer = client.get("/v1/records/" + id);
  if (!answer) {
    const Error& why = answer.error();
    if (why.code != Code::E_NOT_PARTY && why.code != Code::E_KEY_UNKNOWN) return why;
    return error(why.code,
                 "cannot verify the proposal, because the node denies access to its record; use --url to "
                 "query a node that runs this version of circula, or sign the proposer's draft");
  }
  const auto bytes = crypto::from_base64url(text_at(*answer, "bytes"));
  proto::Record record;
  if (!bytes || !crypto::to_hex(crypto::leaf_hash(*bytes).view()).starts_with(id) ||
      !record.ParseFromString(std::string(crypto::as_text(*bytes))) || !proposes(record)) {
    return error(Code::E_PROOF, UserMessage("the node returned the wrong record for decision {}, so nothing "
                                            "was signed; use --url to query another node",
                                            id));
  }
  return record;
}

std::string decided_rows(const std::vector<proto::Record>& records, const Home& home, NodeClient* client,
                         std::size_t width) {
  std::string rows;
  for (const proto::Record& record : records) {
    rows += consequence_rows(record, width);
    if (record.type() != kGovernType || proposes(record) || client == nullptr) continue;
    const auto proposal = proposing_record(*client, answer_of(record).decision);
    rows += proposal ? decision_rows(*proposal, names_of(home), width)
                     : sentence_rows(translated(proposal.error().detail), {0, 2, width}) + "\n";
  }
  return rows;
}

Result<void> show_decisions(Shell& shell, NodeClient& client, const Home& home, const DraftFile& draft) {
  CIRCULA_TRY(auto records, draft.decode());
  for (const proto::Record& record : records) {
    if (record.type() != kGovernType) continue;
    const bool is_proposal = proposes(record);
    const Answer answer = is_proposal ? Answer{{}, "Submit this proposal?"} : answer_of(record);
    CIRCULA_TRY(auto proposal,
                is_proposal ? Result<proto::Record>(record) : proposing_record(client, answer.decision));
    CIRCULA_TRY(auto agreed,
                shell.terminal().confirm_typed(proposal_text(proposal, home, shell.terminal().width()),
                                               translated(answer.question)));
    if (!agreed) return declined("not signed");
  }
  return {};
}

}  // namespace circula::cli
