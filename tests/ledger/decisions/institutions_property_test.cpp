// Institutions come, change and go at random, among records of everybody, also of those that have left: the
// chain always knows who supervises, who is in charge of each title and where each member belongs.
#include <random>
#include <set>

#include "ledger/audit/audit.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/state/log_index.h"
#include "tests/ledger/institutions.h"
#include "tests/patience.h"

namespace circula::ledger {
namespace {

using testing::kOrg;
using testing::RecordSpec;
using testing::spec;

class BlockList final : public ChainSource {
 public:
  explicit BlockList(const std::vector<Block>& blocks) : blocks_(blocks) {}
  Result<std::optional<Bytes>> next() override {
    return at_ == blocks_.size() ? std::optional<Bytes>() : std::optional(encode_block(blocks_[at_++]));
  }

 private:
  const std::vector<Block>& blocks_;
  std::size_t at_ = 0;
};

class RandomInstitutions : public testing::Institutions, public ::testing::WithParamInterface<unsigned> {
 protected:
  std::size_t below(std::size_t end) { return static_cast<std::size_t>(random_() % end); }
  template <class Items>
  const auto& one_of(const Items& items) {
    return items[below(items.size())];
  }
  bool is(const std::string& name, proto::OrgKind kind) {
    const proto::OrgState state = org(name);
    return state.status() != proto::ORG_STATUS_EXITED && has_kind(state, kind);
  }
  // One that is such, mostly; now and then anybody.
  std::string some(proto::OrgKind kind) {
    std::vector<std::string> fitting;
    for (const std::string& name : names_) {
      if (is(name, kind)) fitting.push_back(name);
    }
    return fitting.empty() || below(8) == 0 ? one_of(names_) : one_of(fitting);
  }
  std::vector<proto::OrgKind> kinds() {
    using enum proto::OrgKind;
    const std::vector<proto::OrgKind> all = {ORG_KIND_EXCHANGE,  ORG_KIND_REGISTRAR, ORG_KIND_REGISTRAR,
                                             ORG_KIND_REGULATOR, ORG_KIND_REGULATOR, ORG_KIND_ARBITRATOR,
                                             ORG_KIND_PROVIDER};
    std::set<proto::OrgKind> chosen = {one_of(all)};
    if (below(3) == 0) chosen.insert(one_of(all));
    return {chosen.begin(), chosen.end()};
  }
  std::string code_for(const std::vector<proto::OrgKind>& kinds) {
    if (std::ranges::count(kinds, proto::ORG_KIND_REGISTRAR) == 0) return "";
    return "Q" + std::to_string(10 + below(300));
  }

  proto::Proposal admission() {
    const std::vector<proto::OrgKind> chosen = kinds();
    const std::string name = "n" + std::to_string(++newcomers_);
    proto::Proposal proposal = chain_.admission(name, chosen, code_for(chosen));
    if (below(3) == 0) proposal.mutable_admit()->mutable_profile()->set_region("35");
    return proposal;
  }
  proto::Proposal change() {
    const std::vector<proto::OrgKind> chosen = kinds();
    const std::string& name = one_of(names_);
    const bool hands_on =
        is(name, proto::ORG_KIND_REGISTRAR) && std::ranges::count(chosen, proto::ORG_KIND_REGISTRAR) == 0;
    successor_ = hands_on ? some(proto::ORG_KIND_REGISTRAR) : "";
    proto::Proposal proposal = standing(name, chosen, code_for(chosen), successor_);
    proposal.mutable_standing()->mutable_after()->set_region(below(3) == 0 ? "35" : "");
    return proposal;
  }
  // Others decide, and apply for titles.
  const std::string& one_that_may_go() { return names_[kStay + below(names_.size() - kStay)]; }
  proto::Proposal departure() {
    const std::string& name = one_that_may_go();
    successor_.clear();
    for (const auto duty : {proto::ORG_KIND_EXCHANGE, proto::ORG_KIND_REGISTRAR}) {
      if (is(name, duty)) successor_ = some(duty);
    }
    return release(name, successor_);
  }
  RecordSpec newcomer() {
    const std::string name = "m" + std::to_string(++newcomers_), oid = testing::test_oid(2'000 + newcomers_);
    (void)chain_.organisation_entry(name, oid, {proto::ORG_KIND_PROVIDER}, "");
    return spec(some(proto::ORG_KIND_EXCHANGE), kOrg, testing::registration(chain_, name, oid));
  }
  RecordSpec about_a_title() {
    const std::string by = some(proto::ORG_KIND_REGISTRAR);
    if (assets_.empty() || below(3) == 0)
      return spec(one_of(applicants_) + ".cdo", testing::kAssetRegister,
                  testing::asset_body("asset " + std::to_string(chain_.blocks().size())));
    const ShortId& asset = one_of(assets_);
    const proto::AssetState state = testing::asset_state(chain_, asset);
    const testing::NamedShares all = {{chain_.name_of(state.applicant()), 1'000'000}};
    switch (state.status()) {
      case proto::ASSET_STATUS_APPLIED:
        return spec(by, testing::kCertify, testing::notice_body(asset));
      case proto::ASSET_STATUS_NOTICE:
        return spec(by, testing::kCertify, testing::issue_body(chain_, asset, all, all, all));
      default:
        return spec(by, testing::kCertify, testing::revoke_body(asset));
    }
  }
  RecordSpec about_a_member() {
    const std::string& whom = one_that_may_go();
    const std::string by = some(below(2) == 0 ? proto::ORG_KIND_EXCHANGE : proto::ORG_KIND_REGULATOR);
    if (below(3) == 0 && whom != by) return spec(whom, kOrg, testing::exit_of(oid(whom)), {by});
    const bool suspended =
        org(whom).status() == proto::ORG_STATUS_SUSPENDED || org(whom).has_suspending_exchange();
    return spec(by, kOrg, suspended ? testing::reinstatement(oid(whom)) : testing::suspension(oid(whom)));
  }

  // By both voters, and by who takes something over.
  bool counts(const proto::Proposal& proposal) {
    std::vector<std::string> signers = {"bank"};
    if (!successor_.empty() && successor_ != "bank" && successor_ != "exchange-2")
      signers.push_back(successor_);
    return chain_.propose(proposal, signers, "exchange-2").code == Code::E_OK &&
           chain_.state().status() == proto::DECISION_STATUS_ENACTED;
  }
  void write(const std::string& what, const RecordSpec& record) {
    std::vector<std::string> signers = record.signers;
    signers.push_back(record.author);
    const bool left = std::ranges::any_of(signers, [&](const std::string& key) {
      return org(key.substr(0, key.find('.'))).status() == proto::ORG_STATUS_EXITED;
    });
    Error outcome;
    const Digest id = chain_.submit_for_id(record, &outcome);
    const bool done = outcome.code == Code::E_OK;
    EXPECT_FALSE(done && left) << what << " is signed by one that has left";
    tried_by_who_left_ += left ? 1 : 0;
    done_[what] += done ? 1 : 0;
    if (done && record.type == testing::kAssetRegister)
      assets_.push_back(ShortId::from(id.view().first(ShortId::kSize)));
  }
  void step() {
    chain_.advance_ms(1'000);
    successor_.clear();
    const std::size_t what = below(10);
    if (what < 4) {
      const proto::Proposal proposal = what == 0 ? admission() : what == 1 ? change() : departure();
      const bool done = counts(proposal);
      done_[what == 0 ? "admission" : what == 1 ? "change" : "departure"] += done ? 1 : 0;
    } else if (what < 6) {
      write("registration", newcomer());
    } else if (what < 9) {
      write("title", about_a_title());
    } else {
      write("member", about_a_member());
    }
    const std::string newest = (what == 0 ? "n" : "m") + std::to_string(newcomers_);
    if ((what == 0 || what == 4 || what == 5) && chain_.read<proto::OrgState>(org_key(oid(newest))))
      names_.push_back(newest);
  }

  void check() {
    const auto successors =
        chain_.read<proto::Successors>(config_key("successors")).value_or(proto::Successors());
    const auto in_charge = [&](const std::string& oid, proto::OrgKind duty) {
      return is(chain_.name_of(successor_of(successors, oid, duty)), duty);
    };
    std::set<std::string> regulators;
    for (const std::string& name : names_) {
      const proto::OrgState state = org(name);
      if (is(name, proto::ORG_KIND_REGULATOR) && state.profile().region().empty())
        regulators.insert(oid(name));
      if (state.status() != proto::ORG_STATUS_EXITED && !state.admitted_by().empty()) {
        ASSERT_TRUE(in_charge(state.admitted_by(), proto::ORG_KIND_EXCHANGE)) << name << " has no exchange";
      }
    }
    const auto chain = chain_.read<proto::ChainState>(config_key("chain"));
    ASSERT_EQ(std::set<std::string>(chain->regulators().begin(), chain->regulators().end()), regulators);
    for (const ShortId& asset : assets_) {
      const proto::AssetState state = testing::asset_state(chain_, asset);
      if (state.status() == proto::ASSET_STATUS_APPLIED) continue;
      ASSERT_TRUE(in_charge(state.registrar(), proto::ORG_KIND_REGISTRAR)) << "a title has no registrar";
    }
  }
  std::uint64_t findings() {
    testing::TestChain& chain = chain_;  // whose state() is the ledger's
    EXPECT_TRUE(chain.ledger().flush());
    const GenesisFile genesis = chain.genesis_file();
    BlockList blocks(chain.blocks());
    const LogIndex index(chain.index());
    const auto report =
        audit_chain({genesis, blocks, chain.final_note(), &chain.state(), &index, &chain.index()});
    EXPECT_TRUE(report);
    for (const AuditFinding& one : report->findings.kept()) ADD_FAILURE() << one.rule << ": " << one.text;
    return report->findings.count();
  }

  const std::vector<std::string> applicants_ = {"provider", "buyer", "merchant", "broker", "tax"};
  std::mt19937_64 random_{GetParam()};
  static constexpr std::size_t kStay = 3;
  std::vector<std::string> names_ = {"exchange-2", "bank",        "provider",    "exchange",
                                     "registrar",  "regulator",   "auditor",     "vendor-b",
                                     "buyer",      "merchant",    "broker",      "department",
                                     "tax",        "registrar-2", "registrar-3", "arbitrator"};
  std::vector<ShortId> assets_;
  std::string successor_;
  unsigned newcomers_ = 0;
  std::map<std::string, int> done_;
  int tried_by_who_left_ = 0;
};

TEST_P(RandomInstitutions, leave_every_title_and_member_with_somebody_in_charge) {
  constexpr int kSteps = 300;
  for (int at = 0; at < kSteps && !HasFailure(); ++at) {
    step();
    check();
  }
  if (!soaks()) {  // of so many seeds some leave something out
    for (const char* what : {"admission", "change", "departure", "registration", "title", "member"})
      EXPECT_GT(done_[what], 0) << what;
    EXPECT_GT(tried_by_who_left_, 0);
  }
  EXPECT_EQ(findings(), 0U);
  MemoryStorage state, index;
  EXPECT_EQ(chain_.replay(state, index)->state_root(), chain_.ledger().state_root());
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomInstitutions, ::testing::Range(1U, soaks() ? 201U : 3U));

}  // namespace
}  // namespace circula::ledger
