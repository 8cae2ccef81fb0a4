#include "client/drafts/contract_batch.h"

#include <boost/json.hpp>
#include <future>
#include <thread>

#include "client/home/key_store.h"
#include "client/nodes/responses.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/metering/usage.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

constexpr std::size_t kRecordsPerDryRun = 64;
constexpr std::size_t kStepsPerEnvelope = 250;
constexpr std::chrono::seconds kSubmissionTimeout{20};  // a node waits 10 seconds for finality

Result<DraftFile> draft_of_steps(DraftFile draft, std::span<ContractStep* const> steps) {
  CIRCULA_TRY(auto model, draft.decode());
  ledger::proto::Record& record = model.front();
  draft.records.clear();
  for (const ContractStep* step : steps) {
    for (std::uint64_t earlier = 0; const Bytes& body : step->bodies) {
      record.set_nonce(std::string(crypto::random_fixed<ledger::ShortId>().text()));
      record.set_body(std::string(crypto::as_text(body)));
      record.clear_expects();
      if (step->expected_version) {
        CIRCULA_TRY(const auto id, ledger::parse_object_id(ledger::ObjectKind::kContract, step->contract.id));
        ledger::proto::Expectation& expected = *record.add_expects();
        expected.set_subject(ledger::contract_key(id));
        expected.set_version(*step->expected_version + earlier++);
      }
      draft.records.push_back(ledger::serialise_canonical(record));
    }
  }
  return draft;
}

Result<Bytes> envelope_of_steps(ClientContext& context, const DraftFile& model,
                                std::span<ContractStep* const> steps, BatchPass pass) {
  CIRCULA_TRY(auto draft, draft_of_steps(model, steps));
  if (pass == BatchPass::kSubmit) {
    CIRCULA_TRY(const auto home, context.home());
    CIRCULA_TRY(sign_with_own_keys(context, home, draft));
  } else {
    CIRCULA_TRY(const auto keys, draft.required());
    for (const PublicKey& key : keys) draft.signatures[key] = Signature{};
  }
  return draft.seal();
}

Result<boost::json::object> post_batch(NodeClient& client, const DraftFile& model, const Bytes& envelope,
                                       BatchPass pass) {
  const std::string target =
      (pass == BatchPass::kSubmit ? "/v1/records?wait=final&chain=" : "/v1/dryrun?chain=") +
      crypto::to_hex(model.chain_id.view());
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (std::chrono::steady_clock::now() < deadline) {
    auto answer = client.post_bytes(target + (pass == BatchPass::kDryRun ? "&brief=1" : ""), envelope);
    // Nodes before 0.5.0 do not know the parameter.
    if (!answer && answer.error().code == Code::E_REQUEST) answer = client.post_bytes(target, envelope);
    if (!answer &&
        (answer.error().code != Code::E_QUOTA ||
         std::chrono::steady_clock::now() + std::chrono::seconds(answer.error().retry_after_s) >= deadline))
      return answer;
    if (answer && (pass == BatchPass::kDryRun || text_at(*answer, "status") == "final")) return answer;
    std::this_thread::sleep_for(answer || answer.error().retry_after_s <= 1
                                    ? std::chrono::milliseconds(100)
                                    : std::chrono::seconds(answer.error().retry_after_s));
  }
  return error(Code::E_TIMEOUT, "the records are not final yet; run the command again, which is safe");
}

Result<void> note_refusals(const boost::json::array& outcomes, std::span<ContractStep* const> steps) {
  std::size_t at = 0;
  for (ContractStep* step : steps) {
    for (const std::size_t end = at + step->bodies.size(); at < end; ++at) {
      if (at == outcomes.size())
        return error(Code::E_UNAVAILABLE, "the node did not report an outcome for every record");
      const api::RecordOutcome outcome = object_in(outcomes[at]);
      const Code code = ledger::code_from_name(outcome.code()).value_or(Code::E_UNAVAILABLE);
      if (code != Code::E_OK && !step->refusal) step->refusal = error(code, node::detail_at(outcome));
    }
  }
  return {};
}

Result<void> send_in_turn(NodeClient& client, const DraftFile& model, std::span<ContractStep* const> pending,
                          BatchPass pass) {
  const bool has_pairs =
      std::ranges::any_of(pending, [](const ContractStep* step) { return step->bodies.size() > 1; });
  const std::size_t size =
      pass == BatchPass::kSubmit ? kStepsPerEnvelope : kRecordsPerDryRun / (has_pairs ? 2 : 1);
  for (std::size_t at = 0; at < pending.size(); at += size) {
    const auto steps = pending.subspan(at, std::min(size, pending.size() - at));
    CIRCULA_TRY(const auto envelope, envelope_of_steps(client.context(), model, steps, pass));
    CIRCULA_TRY(const auto answer, post_batch(client, model, envelope, pass));
    CIRCULA_TRY(note_refusals(array_at(answer, "records"), steps));
  }
  return {};
}

// A second thread submits each envelope while this one tries the next steps, and signs them.
Result<void> send_overlapped(NodeClient& client, const DraftFile& model,
                             std::span<ContractStep* const> pending) {
  NodeClient submitter = client.for_service(kSubmissionTimeout);
  const auto submit = [&](const Bytes& envelope, const std::vector<ContractStep*>& steps) -> Result<void> {
    CIRCULA_TRY(const auto answer, post_batch(submitter, model, envelope, BatchPass::kSubmit));
    return note_refusals(array_at(answer, "records"), steps);
  };
  std::future<Result<void>> submitted;
  const auto await = [&] { return submitted.valid() ? submitted.get() : Result<void>(); };
  // Steps are dry-run, because a refused record stays on the chain. Due steps can skip that once an envelope
  // has passed: no guard stops such a final count, and the node has just checked each bill's task.
  bool trusts_due_steps = false;
  for (std::size_t at = 0; at < pending.size(); at += kStepsPerEnvelope) {
    const auto next = pending.subspan(at, std::min(kStepsPerEnvelope, pending.size() - at));
    std::vector<ContractStep*> tried, steps;
    std::ranges::copy_if(next, std::back_inserter(tried),
                         [&](const ContractStep* step) { return !(trusts_due_steps && step->is_due); });
    CIRCULA_TRY(send_in_turn(client, model, tried, BatchPass::kDryRun));
    std::ranges::copy_if(next, std::back_inserter(steps),
                         [](const ContractStep* step) { return !step->refusal; });
    if (steps.empty()) continue;
    CIRCULA_TRY(auto envelope, envelope_of_steps(client.context(), model, steps, BatchPass::kSubmit));
    CIRCULA_TRY(await());
    trusts_due_steps = std::ranges::none_of(pending.first(at + next.size()), [](const ContractStep* step) {
      return step->is_due && step->refusal;
    });
    submitted = std::async(std::launch::async, submit, std::move(envelope), std::move(steps));
  }
  return await();
}

// A node explains only the first record of a dry run to an agent, which cannot read all that the later ones touch.
Result<void> try_as_agent(Names& names, const DraftingOptions& options, const RecordInput& record,
                          std::span<ContractStep> steps) {
  for (ContractStep& step : steps) {
    ContractStep first = step;
    first.bodies.resize(std::min<std::size_t>(first.bodies.size(), 1));
    auto tried = send_steps(names, options, record, {&first, 1}, BatchPass::kDryRun);
    if (!tried && ledger::outcome_row(tried.error().code).retryable) return tried;
    step.refusal = tried ? first.refusal : tried.error();
  }
  return {};
}

// A home can contain keys that were never registered. Returns no key if there is nothing to choose from.
Result<std::string> registered_author(Names& names, const RecordInput& record) {
  CIRCULA_TRY(const auto home, names.client().context().home());
  CIRCULA_TRY(const auto keys, keys_for(home, record.author_usages));
  if (keys.size() < 2) return std::string();
  for (const StoredKey& stored : keys) {
    if (std::string key = crypto::to_hex(stored.key.view()); names.fields("key/" + key)) return key;
  }
  return std::string();
}

}  // namespace

Result<void> send_steps(Names& names, DraftingOptions options, const RecordInput& record,
                        std::span<ContractStep> all, BatchPass pass) {
  std::vector<ContractStep*> pending;
  for (ContractStep& step : all) {
    if (is_pending_step(step)) pending.push_back(&step);
  }
  if (pending.empty()) return {};
  options.lifetime_ms = 3'600'000;  // a delayed total would replace a newer one
  options.dry_run = false;
  if (options.author_key.empty()) {
    CIRCULA_TRY(options.author_key, registered_author(names, record));
  }
  NodeClient& client = names.client();
  CIRCULA_TRY(const auto model, draft_record(client.context(), client, names, record, options));
  return pass == BatchPass::kBoth ? send_overlapped(client, model.draft, pending)
                                  : send_in_turn(client, model.draft, pending, pass);
}

RecordInput count_record() {
  return {
      ledger::kRecordUsage, 1, {{"count", boost::json::object()}}, {"system", "finance", "cdo", "officer"}};
}

Result<void> add_count(ContractStep& step, std::uint64_t units, const std::optional<Digest>& log) {
  CIRCULA_TRY(const auto id, ledger::parse_object_id(ledger::ObjectKind::kContract, step.contract.id));
  ledger::proto::Usage body;
  ledger::proto::UsageCount& count = *body.mutable_count();
  count.set_contract(std::string(id.text()));
  count.set_milestone(step.contract.milestone);
  count.set_units(units);
  if (log) {
    count.set_final(true);
    count.mutable_log()->set_suite(1);
    count.mutable_log()->set_digest(std::string(log->text()));
  }
  step.bodies.push_back(ledger::serialise_canonical(body));
  return {};
}

Result<void> submit_steps(Names& names, const RecordInput& record, std::span<ContractStep> steps,
                          const std::optional<PublicKey>& author, DraftingOptions options) {
  if (author) options.author_key = crypto::to_hex(author->view());
  CIRCULA_TRY(options.on_behalf.empty() ? send_steps(names, options, record, steps, BatchPass::kDryRun)
                                        : try_as_agent(names, options, record, steps));
  return send_steps(names, options, record, steps, BatchPass::kSubmit);
}

}  // namespace circula::cli
