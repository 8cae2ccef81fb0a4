#include "node/chain/recovery.h"

#include <algorithm>
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_text.h"
#include "ledger/format/json_view.h"
#include "ledger/officers.h"
#include "node/chain/node_storage.h"
#include "node/finality/member_proof.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::string_view kRecoveryFormat = "circula-recovery-1";

Digest to_digest(const std::string& bytes) { return Digest::from(crypto::as_bytes(bytes)); }

Result<void> check_chain(const ledger::Genesis& genesis, const proto::RecoveryPlan& plan) {
  if (plan.chain_id() == genesis.chain_id().text()) return {};
  return error(Code::E_CHAIN, "the recovery is for another chain");
}

// The state of a node without blocks may be half a snapshot, and is not to be opened.
Result<bool> has_blocks(const ledger::Genesis& genesis, const NodeConfig& config) {
  auto chain = open_chain(genesis, offline_storage(config.data_dir));
  if (!chain) return chain.error();
  auto last = chain->store->last_height();
  if (!last) return last.error();
  return *last != 0;
}

Result<StartedStorage> open_whole(const ledger::Genesis& genesis, const NodeConfig& config) {
  auto started = start_storage(genesis, offline_storage(config.data_dir));
  if (!started) return started;
  if (!started->restored.whole)
    return error(Code::E_STATE,
                 "this node has not finished its backfill; run it until the backfill completes");
  return started;
}

bool carries(const ledger::BlockFrame& frame, const proto::RecoveryPlan& plan) {
  return frame.header.height == plan.height() && frame.header.parent == to_digest(plan.parent()) &&
         frame.configuration == ledger::serialise_canonical(plan.configuration());
}

struct Committed {
  std::uint64_t height;
  bool survivor_may_lack_it;
};

// The newest block that this node has executed. After a power cut state/ may end below one that it has
// promised.
Result<Committed> newest_committed(const StartedStorage& node, const proto::RecoveryPlan& plan) {
  const ledger::Position& executed = node.restored.executed;
  const auto& promise = node.restored.finality.promise;
  std::pair newest(executed.term, executed.height);
  if (promise && promise->height > executed.height) {
    auto block = node.storage.store->block(promise->height);
    if (!block) return block.error();
    newest = {(*block)->frame.header.term, promise->height};
  }
  // What was committed stands in every log that ends with a newer block.
  return Committed{newest.second, newest > std::pair(plan.parent_term(), plan.height() - 1)};
}

}  // namespace

std::string write_recovery(const proto::RecoveryPlan& plan) {
  boost::json::object out;
  out["format"] = kRecoveryFormat;
  out["plan"] = crypto::to_base64(ledger::serialise_canonical(plan));
  out["view"] = ledger::json_view(plan);
  return boost::json::serialize(out) + "\n";
}

bool is_recovery(std::string_view text) {
  const auto parsed = ledger::parse_json(text);
  const boost::json::object* object = parsed ? parsed->if_object() : nullptr;
  const boost::json::value* format = object == nullptr ? nullptr : object->if_contains("format");
  return format != nullptr && format->is_string() && format->get_string() == kRecoveryFormat;
}

Result<proto::RecoveryPlan> read_recovery(std::string_view text) {
  if (!is_recovery(text))
    return error(Code::E_FORMAT, "not a recovery file; create one with `circula recover plan`");
  const boost::json::object object = ledger::parse_json(text)->get_object();
  const boost::json::value* written = object.if_contains("plan");
  const auto bytes =
      crypto::from_base64(written != nullptr && written->is_string() ? std::string_view(written->get_string())
                                                                     : std::string_view());
  if (!bytes) return error(Code::E_FORMAT, "the recovery plan is not valid base64", "plan");
  auto plan = ledger::parse_canonical<proto::RecoveryPlan>(*bytes, Code::E_FORMAT);
  if (!plan) return plan;
  if (plan->chain_id().size() != Digest::kSize || plan->parent().size() != Digest::kSize)
    return error(Code::E_FORMAT, "a digest must be 32 bytes long", "plan");
  // Officers sign the configuration, and read who survives.
  for (const ledger::proto::Member& member : plan->configuration().members()) {
    if (ledger::votes(member) != (member.node_id() == plan->survivor()))
      return error(Code::E_FORMAT, "the plan's surviving node does not match its configuration",
                   "plan.survivor");
  }
  return plan;
}

Result<void> sign_recovery(const ledger::KeyHandle& officer, proto::RecoveryPlan& plan) {
  ledger::proto::Recovery& recovery = *plan.mutable_configuration()->mutable_recovery();
  const std::string key(officer.public_key().text());
  auto& approvals = *recovery.mutable_approvals();
  if (std::ranges::any_of(approvals, [&](const auto& approval) { return approval.officer() == key; }))
    return error(Code::E_DRAFT, "this officer has already signed");
  if (plan.has_block() || approvals.size() >= ledger::kRecoveryOfficers)
    return error(Code::E_DRAFT, "two officers have already signed");
  const crypto::Bytes text = ledger::recovery_statement(to_digest(plan.chain_id()), plan.height(),
                                                        to_digest(plan.parent()), plan.configuration());
  CIRCULA_TRY(const auto signature, officer.sign(text));
  ledger::proto::RecoveryApproval& approval = *recovery.add_approvals();
  approval.set_officer(key);
  approval.set_signature(std::string(signature.text()));
  std::ranges::sort(approvals, {}, &ledger::proto::RecoveryApproval::officer);
  return {};
}

Result<ledger::AcceptedRecovery> applied_recovery(const ledger::Genesis& genesis,
                                                  const proto::RecoveryPlan& plan) {
  if (auto good = check_chain(genesis, plan); !good) return good.error();
  if (!plan.has_block())
    return error(Code::E_STATE, UserMessage("node {} has not applied the recovery yet", plan.survivor()));
  auto frame = ledger::decode_frame(plan.block(), genesis.chain_id());
  if (!frame) return frame.error();
  if (!carries(*frame, plan))
    return error(Code::E_FORMAT, "the recovery block does not match the plan", "block");
  const MemberLog members({{0, plan.configuration()}});
  if (!members.votes(frame->header.proposer) || !is_signed_by_proposer(*frame, members))
    return error(Code::E_SIG,
                 "the recovery block is not signed by the surviving node; obtain a new copy of the file",
                 "block");
  return ledger::AcceptedRecovery{frame->hash, plan.configuration()};
}

Result<void> save_recovery(ChainStore& store, const proto::RecoveryPlan& plan, const Digest& block_hash) {
  const FinalCheckpoint before{
      plan.configuration().recovery().final_height(), size_of_note(plan.final_note()), {}, plan.final_note()};
  return store.accept_recovery(plan.height(), {block_hash, plan.configuration()}, before,
                               {plan.earlier().begin(), plan.earlier().end()});
}

Result<proto::RecoveryPlan> Recovery::plan(const std::set<std::uint32_t>& lost) const {
  auto started = open_whole(genesis_, config_);
  if (!started) return started.error();
  const Replica::Restored& node = started->restored;
  const FinalCheckpoint& final = node.finality.final_checkpoint;
  auto members =
      ledger::members_after_loss(node.members.rbegin()->second, config_.node_id, lost, final.height);
  if (!members) return members.error();
  proto::RecoveryPlan plan;
  plan.set_chain_id(std::string(genesis_.chain_id().text()));
  plan.set_height(node.tip.height + 1);
  plan.set_parent(std::string(node.tip.hash.text()));
  plan.set_parent_term(node.tip.term);
  plan.set_parent_time_ms(node.tip.time_ms);
  plan.set_survivor(config_.node_id);
  *plan.mutable_configuration() = std::move(*members);
  plan.set_final_note(final.note);
  for (const auto& [height, configuration] : node.members) {
    if (configuration.has_recovery()) plan.add_earlier(height);
  }
  return plan;
}

Result<void> Recovery::check(const proto::RecoveryPlan& plan) const {
  if (auto good = check_chain(genesis_, plan); !good) return good;
  if (plan.has_block())
    return error(Code::E_STATE,
                 "the recovery is already applied; use `circula recover accept`, which runs the same check");
  auto begun = has_blocks(genesis_, config_);
  if (!begun) return begun.error();
  if (!*begun) return {};
  auto started = open_whole(genesis_, config_);
  if (!started) return started.error();
  auto committed = newest_committed(*started, plan);
  if (!committed) return committed.error();
  if (!committed->survivor_may_lack_it) return {};
  const auto survivor = plan.survivor();
  return error(Code::E_STATE,
               UserMessage("this node has executed block {}, which node {} may lack: do not apply the plan. "
                           "Run node {} together with this node for a minute, then create a new plan",
                           committed->height, survivor, survivor));
}

Result<void> Recovery::apply(proto::RecoveryPlan& plan, const crypto::SigningKey& node_key,
                             std::uint64_t wall_ms) const {
  if (auto good = check_chain(genesis_, plan); !good) return good;
  if (plan.survivor() != config_.node_id)
    return error(
        Code::E_STATE,
        UserMessage(
            "only the surviving node {} can apply this plan; on this node, use `circula recover accept`",
            plan.survivor()));
  auto started = open_whole(genesis_, config_);
  if (!started) return started.error();
  const Replica::Restored& node = started->restored;
  ChainStore& store = *started->storage.store;
  // Done before, and the plan with its block was not written.
  if (const auto there = store.block(plan.height()); there && carries((*there)->frame, plan)) {
    *plan.mutable_block() = (*there)->frame.message();
    return {};
  }
  if (plan.has_block())
    return error(Code::E_STATE,
                 "this recovery was already applied to another copy of the node's data, and applying it "
                 "again would fork the chain: restore a newer backup, or make a new plan");
  if (plan.parent() != node.tip.hash.text())
    return error(Code::E_STATE,
                 UserMessage("the node's chain now ends at block {}; create a new plan", node.tip.height));
  auto officers =
      ledger::recovery_officers(*started->storage.ledger, plan.height(), node.tip.hash, plan.configuration());
  if (!officers) return officers.error();

  ledger::BlockHeader header;
  header.height = plan.height();
  header.term = std::max(node.hard_state.term.value, node.tip.term) + 1;
  header.parent = node.tip.hash;
  header.time_ms = ledger::block_time_ms(genesis_.message().clock(), node.tip.time_ms, wall_ms, {});
  header.proposer = config_.node_id;
  header.kind = ledger::BlockKind::kRecovery;
  const auto block = std::make_shared<ledger::Block>(
      ledger::Block{ledger::make_frame(header, {}, ledger::serialise_canonical(plan.configuration()),
                                       genesis_.chain_id(), node_key),
                    {}});
  const MemberLog members(node.members);
  if (auto good =
          ledger::check_block(*block, node.tip, genesis_.message().clock(), members.in_force(header.height));
      !good)
    return good;
  // The block last: until it is there this node waits for it, and the step can be done again.
  if (auto accepted = save_recovery(store, plan, block->frame.hash); !accepted) return accepted;
  if (auto cleared = store.clear_restored(); !cleared) return cleared;
  if (auto saved = store.save_hard_state({{header.term}, {config_.node_id}}); !saved) return saved;
  if (auto written = store.write({{{}, std::nullopt, {block}}}); !written) return written;
  *plan.mutable_block() = block->frame.message();
  return {};
}

Result<void> Recovery::accept(const proto::RecoveryPlan& plan) const {
  auto recovery = applied_recovery(genesis_, plan);
  if (!recovery) return recovery.error();
  const Digest& block_hash = recovery->block_hash;
  auto begun = has_blocks(genesis_, config_);
  if (!begun) return begun.error();
  if (!*begun) {
    auto chain = open_chain(genesis_, offline_storage(config_.data_dir));
    if (!chain) return chain.error();
    return save_recovery(*chain->store, plan, block_hash);
  }
  auto started = open_whole(genesis_, config_);
  if (!started) return started.error();
  ChainStore& store = *started->storage.store;
  if (const auto there = store.block(plan.height()); there && (*there)->frame.hash == block_hash)
    return {};  // accepted before, and much may have happened since
  auto officers = ledger::recovery_officers(*started->storage.ledger, plan.height(), to_digest(plan.parent()),
                                            plan.configuration());
  if (!officers) return officers.error();
  auto committed = newest_committed(*started, plan);
  if (!committed) return committed.error();
  if (committed->survivor_may_lack_it) {
    const auto survivor = plan.survivor();
    return error(Code::E_STATE,
                 UserMessage("this node has executed block {}, and node {} may have continued without it: "
                             "stop node {} now. Then either create a new plan on a voter that has the block, "
                             "listing node {} as lost, or restart node {} and replace this node",
                             committed->height, survivor, survivor, survivor, survivor));
  }
  if (auto dropped = store.drop_above(committed->height); !dropped) return dropped;
  return save_recovery(store, plan, block_hash);
}

}  // namespace circula::node
