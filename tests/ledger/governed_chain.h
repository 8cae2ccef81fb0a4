// Runs each governance exploit under rules 2, where it succeeds, and under rules 3 or later.
#pragma once

#include <gtest/gtest.h>

#include "ledger/format/membership.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger::testing {

// Nodes 1 to 3 are the voters of "exchange", "exchange-2" and "bank". The waiting periods are those of production.
class GovernedChain : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  using Signers = std::vector<std::string>;

  explicit GovernedChain(const Signers& operators = {"exchange", "exchange-2", "bank"})
      : chain_(options(operators)) {}
  void TearDown() override { EXPECT_EQ(findings_in(chain_), ""); }

  static bool is_fixed() { return GetParam() >= 3; }
  static std::string refused_if_fixed(const std::string& code) { return is_fixed() ? code : "E_OK"; }

  template <class Body>
  std::string submit(const std::string& author, std::uint16_t type, const Body& body,
                     const Signers& signers = {}) {
    return outcome(chain_, spec(author, type, body, signers));
  }
  static proto::Govern removal(const std::vector<unsigned>& nodes) {
    proto::Govern body;
    body.mutable_propose()->mutable_members()->mutable_remove()->Assign(nodes.begin(), nodes.end());
    return body;
  }
  proto::Govern learners(const std::string& owner, unsigned first, unsigned count) {
    proto::Govern body;
    for (unsigned node = first; node < first + count; ++node)
      *body.mutable_propose()->mutable_members()->add_add() =
          chain_.member(node, proto::MEMBER_ROLE_LEARNER, owner);
    return body;
  }
  Members members() { return chain_.ledger().members().value(); }
  // Executes the configuration blocks of the pending membership change, if any.
  void apply_change() {
    const Members before = members();
    if (!before.next) return;
    const proto::Configuration step = next_step(before.now, *before.next);
    chain_.configure(step);
    if (is_joint(step)) chain_.configure(members_after(step));
  }

  DecidedChain chain_;

 private:
  static TestChain::Options options(const Signers& operators) {
    TestChain::Options options = DecidedChain::options(proto::PROFILE_PRODUCTION);
    options.rules = is_fixed() ? TestChain::rules_from(GetParam()) : GetParam();
    options.voters = static_cast<unsigned>(operators.size());
    options.owners = operators;
    return options;
  }
};

}  // namespace circula::ledger::testing
