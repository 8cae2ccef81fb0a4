// The files of tests/vectors/finality/, as nodes make them and altered: the TypeScript verifier is tested with
// the same cases.json, which says what its edits mean.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdlib>
#include <fstream>
#include <iterator>

#include "ledger/format/genesis_file.h"
#include "ledger/format/json_view.h"
#include "ledger/proof/proof_json.h"
#include "node/chain/evidence_file.h"
#include "node/chain/message_file.h"
#include "node/chain/recovery.h"
#include "node/chain/voters.pb.h"
#include "node/chain/voters_file.h"
#include "tests/ledger/edited_text.h"
#include "tests/node/chain/finality_story.h"
#include "tests/paths.h"

namespace circula::node {
namespace {

namespace json = boost::json;

std::string content_of(const std::string& name) {
  std::ifstream file(paths::source("tests/vectors/finality/" + name), std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

TEST(FinalityVectors, are_what_nodes_write) {
  const char* folder = std::getenv("CIRCULA_FINALITY_VECTORS");
  for (const auto& [name, text] : testing::finality_files()) {
    if (folder != nullptr) std::ofstream(std::string(folder) + "/" + name, std::ios::binary) << text;
    EXPECT_EQ(content_of(name), text) << name;
  }
}

// A file with edits in the JSON view of its message.
template <class Message>
std::string edited(const std::string& file, std::string_view format, std::string_view key,
                   const json::array& edits) {
  Message message;
  EXPECT_TRUE(read_message_file(file, key, message));
  const std::string view = ledger::testing::edited(ledger::proof_text(ledger::json_view(message)), edits);
  Message altered;
  ledger::message_from_json(json::parse(view), altered).value();
  return write_message_file(format, key, altered);
}

struct Found {
  std::string fails;  // the step, if any
  std::string says;
};

Found judge_voters(const ledger::Genesis& genesis, const std::string& file,
                   const ledger::AcceptedRecoveries& recoveries) {
  const auto voters = verify_voters_file(genesis, file, recoveries);
  if (!voters) return {"voters", voters.error().detail.text()};
  std::string nodes;
  for (const ledger::proto::Member& member : voters->voters.back().members()) {
    if (ledger::votes(member)) nodes += (nodes.empty() ? "" : ", ") + std::to_string(member.node_id());
  }
  return {"", nodes};
}

Found judge_evidence(const ledger::Genesis& genesis, const std::string& file,
                     const ledger::AcceptedRecoveries& recoveries) {
  const EvidenceVerdict verdict = verify_evidence(genesis, file, recoveries);
  return {verdict.good() ? "" : verdict.steps.back().name, verdict.steps.back().text.text()};
}

TEST(FinalityVectors, show_what_the_cases_say) {
  const json::value all = json::parse(content_of("cases.json"));
  for (const json::value& value : all.at("cases").as_array()) {
    const json::object& one = value.as_object();
    const auto text = [&one](std::string_view name, const char* otherwise) {
      return one.contains(name) ? std::string(one.at(name).as_string()) : std::string(otherwise);
    };
    SCOPED_TRACE(text("name", ""));
    const auto genesis = ledger::Genesis::decode(
        ledger::read_genesis_file(content_of(text("genesis", "genesis.json"))).value().genesis);
    ledger::AcceptedRecoveries recoveries;
    if (one.contains("recovery")) {
      const proto::RecoveryPlan plan = read_recovery(content_of(text("recovery", ""))).value();
      recoveries[plan.height()] = applied_recovery(*genesis, plan).value();
    }
    const std::string name = text("file", "");
    std::string file = content_of(name);
    const json::array edits = one.contains("edits") ? one.at("edits").as_array() : json::array();
    const bool is_evidence = name.ends_with("evidence.json");
    if (!edits.empty()) {
      file = is_evidence ? edited<proto::ProvenEvidence>(file, "circula-evidence-2", "evidence", edits)
                         : edited<proto::ProvenVoters>(file, "circula-voters-1", "voters", edits);
    }
    const Found found = (is_evidence ? judge_evidence : judge_voters)(*genesis, file, recoveries);
    EXPECT_EQ(found.fails, text("fails", ""));
    if (one.contains("says")) {
      EXPECT_EQ(found.says, text("says", ""));
    }
  }
}

}  // namespace
}  // namespace circula::node
