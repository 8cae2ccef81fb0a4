#include "tests/ledger/decided_chain.h"

#include <algorithm>

#include "ledger/members/clock.pb.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {

TestChain::Options DecidedChain::options(proto::Profile profile) {
  Options options;
  options.clock = proto::CLOCK_SCRIPTED;
  options.profile = profile;
  options.rules = std::max(options.rules, 2U);
  options.voters = 3;
  options.owners = {"exchange", "exchange-2", "bank"};
  return options;
}

DecidedChain::DecidedChain(proto::Profile profile) : TradeChain(options(profile)) {}

Error DecidedChain::submit_op(const proto::Resolution& body, const std::string& author,
                              std::vector<std::string> signers) {
  RecordSpec record = spec(author, kGovern, body, std::move(signers));
  record.version = 2;
  Error outcome;
  const Digest id = submit_for_id(record, &outcome);
  if (body.has_propose()) decision_ = ShortId::from(id.view().first(ShortId::kSize));
  return outcome;
}

Error DecidedChain::propose(const proto::Proposal& proposal, std::vector<std::string> signers,
                            const std::string& author) {
  proto::Resolution body;
  *body.mutable_propose() = proposal;
  return submit_op(body, author, std::move(signers));
}

Error DecidedChain::vote(const std::string& author, std::vector<std::string> signers) {
  proto::Resolution body;
  body.mutable_vote()->set_decision(std::string(decision_.text()));
  return submit_op(body, author, std::move(signers));
}

Error DecidedChain::veto(const std::string& author, const std::string& reason) {
  proto::Resolution body;
  body.mutable_veto()->set_decision(std::string(decision_.text()));
  body.mutable_veto()->set_reason(reason);
  return submit_op(body, author, {});
}

Error DecidedChain::enact(const std::string& author) {
  proto::Resolution body;
  body.mutable_enact()->set_decision(std::string(decision_.text()));
  return submit_op(body, author, {});
}

Error DecidedChain::decide(const proto::Proposal& proposal, std::vector<std::string> also) {
  std::vector<std::string> signers = {"exchange-2", "regulator"};
  for (std::string& one : also) {
    if (one != "exchange" && std::ranges::count(signers, one) == 0) signers.push_back(std::move(one));
  }
  Error outcome = propose(proposal, std::move(signers));
  if (outcome.code == Code::E_OK && state().status() != proto::DECISION_STATUS_ENACTED)
    return enact();  // says what is missing
  return outcome;
}

proto::ResolutionState DecidedChain::state() {
  return read<proto::ResolutionState>(resolution_key(decision_)).value();
}

void DecidedChain::move_clock(std::uint64_t by_ms) {
  advance_ms(by_ms);
  proto::ClockMove body;
  body.set_to_ms(time_ms());
  require_ok(submit(spec("exchange", kClock, body)));
}

proto::Proposal DecidedChain::admission(const std::string& name, const std::vector<proto::OrgKind>& kinds,
                                        const std::string& registrar_code) {
  constexpr unsigned kFirst = 900;  // after the organisations of genesis
  proto::Proposal proposal;
  *proposal.mutable_admit() =
      organisation_entry(name, test_oid(kFirst + newcomers_++), kinds, registrar_code);
  return proposal;
}

}  // namespace circula::ledger::testing
