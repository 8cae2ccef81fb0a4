// POST /v1/records and /v1/dryrun: what clients send (docs/reference/api.md, "Records").
#include "crypto/encoding.h"

#include "crypto/try.h"
#include "ledger/agreements/confidential.h"
#include "ledger/consequences/record_changes.h"
#include "ledger/controls/policy_check.h"
#include "ledger/format/envelope.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/values/text.h"
#include "node/api/consequence_view.h"
#include "node/api/context.h"
#include "node/api/envelope_answer.h"
#include "node/api/missing_fee.h"
#include "node/api/parameters.h"
#include "node/api/posted_message.h"
#include "node/api/subscription_view.h"
#include "node/api/terms_access.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::error;

// Anybody may ask for dry runs, and a draft has only a few records.
constexpr std::size_t kDryRunRecordsMax = 64;

constexpr std::string_view kEnvelope = "envelope";

ledger::Result<Bytes> envelope_of(const Backend& backend, const Request& request) {
  auto bytes = posted_message(backend, request, kEnvelope);
  if (bytes && bytes->size() > ledger::kEnvelopeBytesMax) {
    return error(Code::E_SIZE, UserMessage("the envelope has {} bytes; the limit is 1 MiB", bytes->size()));
  }
  return bytes;
}

ledger::Result<WaitFor> wait_parameter(const Request& request) {
  const std::string word = request.query_value("wait").value_or("final");
  if (word == "final") return WaitFor::kFinal;
  if (word == "ordered") return WaitFor::kOrdered;
  if (word == "pending") return WaitFor::kPending;
  return error(Code::E_REQUEST, "wait must be final, ordered or pending", "wait");
}

// `final_before` is the final log's size when the request came: an envelope below it was final then.
Response submission_answer(const Backend& backend, const EnvelopeStatus& status, std::uint64_t final_before,
                           const std::string& trace) {
  if (status.refusal) return Response::problem(*status.refusal, trace);
  if (status.status == Status::kExpired) {
    return Response::problem(error(Code::E_EXPIRED, "the envelope expired before it was ordered"), trace);
  }
  if (status.status == Status::kUnknown || status.status == Status::kRefused) {
    return Response::problem(error(Code::E_UNAVAILABLE, "this node did not accept the envelope"), trace);
  }
  const bool is_final = status.status == Status::kFinal;
  const bool again = is_final && status.first_entry < final_before;
  Response response = json_answer(envelope_answer(backend, status, Details::kWith),
                                  static_cast<std::uint16_t>(is_final ? (again ? 200 : 201) : 202));
  response.headers.emplace_back("Location",
                                "/v1/records/" + crypto::to_hex(status.envelope_id.view()) + "/status");
  return response;
}

void submit(const ContextPtr& context, const Request& request, const Respond& respond) {
  Backend& backend = context->backend;
  const auto refuse = [&](const ledger::Error& why) { respond(Response::problem(why, request.trace)); };
  auto wait = wait_parameter(request);
  if (!wait) return refuse(wait.error());
  auto timeout = timeout_parameter(request, "timeout_ms", kTimeoutDefaultMs);
  if (!timeout) return refuse(timeout.error());
  auto envelope = envelope_of(backend, request);
  if (!envelope) return refuse(envelope.error());
  const std::uint64_t final_before = backend.final_checkpoint().size;
  backend.submit(std::move(*envelope), *wait, *timeout,
                 [context, respond, final_before, trace = request.trace](const EnvelopeStatus& status) {
                   respond(submission_answer(context->backend, status, final_before, trace));
                 });
}

// Anybody can list another member's key as a signer. A policy's requirements are therefore disclosed only to its
// readers, and between organisations that the record's own rule requires.
std::vector<ledger::Requirement> disclosed_policies(const Caller& caller, const ledger::DryRun& run) {
  const auto is_required = [&run](const std::string& oid) {
    return std::ranges::count(run.requirements, oid, &ledger::Requirement::oid) != 0;
  };
  auto disclosed = run.by_policies.value_or(std::vector<ledger::Requirement>());
  std::erase_if(disclosed, [&](const ledger::Requirement& one) {
    return !(is_required(caller.oid()) && is_required(one.oid)) &&
           !caller.may_read_subject(ledger::policy_key(one.oid));
  });
  return disclosed;
}

json::object requirement_view(const ledger::Requirement& one) {
  return {{"oid", one.oid}, {"usages", usages_view(one.usages)}, {"met", one.met}, {"count", one.count}};
}

bool is_account(const ledger::SubjectKey& key) {
  return ledger::kind_of(key) == ledger::SubjectKind::kAccount;
}

bool touches_other_accounts(const Caller& caller, const ledger::DryRun& run) {
  return std::ranges::any_of(run.of_parties, [&](const ledger::SubjectKey& key) {
    return is_account(key) && !caller.may_read_subject(key);
  });
}

// A buyer can rehearse a dispute's refund at any time. Its own postings would then show each payee's balance and share.
bool probes_other_accounts(const Caller& caller, const ledger::DryRun& run) {
  return std::ranges::count(run.of_parties, ledger::SubjectKind::kDispute, ledger::kind_of) != 0 &&
         touches_other_accounts(caller, run);
}

void put_effects(json::object& record, const Backend& backend, const Caller& caller,
                 const ledger::DryRun& run, ConsequenceView& consequences) {
  const bool omits_money = probes_other_accounts(caller, run);
  json::array effects;
  for (const ledger::AppliedEffect& effect : run.effects) {
    const ledger::SubjectKind kind = ledger::kind_of(effect.subject);
    if (omits_money && (kind == ledger::SubjectKind::kAccount || kind == ledger::SubjectKind::kOpenItems))
      continue;
    // Their number alone would tell whose balance is how large.
    json::object view = effect_view(backend, caller, effect.subject, effect.bytes);
    if (view.contains("withheld")) continue;
    effects.push_back(std::move(view));
    consequences.note_shown(effect.subject);
  }
  record["effects"] = std::move(effects);
  record["consequences"] = consequences.of(run, disclosed_policies(caller, run), omits_money);
  record["hazards"] = consequences.hazards_of(run);
}

json::object dry_run_view(const Caller& caller, const ledger::DryRun& run) {
  json::object record;
  const auto policies = disclosed_policies(caller, run);
  const auto unmet = std::ranges::find(policies, false, &ledger::Requirement::met);
  const ledger::Error outcome = unmet == policies.end() ? run.error : ledger::policy_refusal(*unmet);
  put_outcome(record, outcome.code);
  const bool has_hidden_terms = std::ranges::any_of(run.of_parties, [&](const ledger::SubjectKey& key) {
    return ledger::kind_of(key) == ledger::SubjectKind::kTerms && !caller.may_read_subject(key);
  });
  const ledger::Error shown = has_hidden_terms ? ledger::without_terms(outcome) : outcome;
  put_details(record, shown.detail, shown.field);
  json::array requirements;
  // Policies come first, because the keys that they require often satisfy the rule as well.
  for (const ledger::Requirement& one : policies)
    requirements.emplace_back(requirement_view(one)).as_object()["policy"] = true;
  for (const ledger::Requirement& one : run.requirements) requirements.push_back(requirement_view(one));
  record["requirements"] = std::move(requirements);
  if (!run.missing_expectation.empty()) record["missing_expectation"] = run.missing_expectation;
  record["effects"].emplace_array();
  record["consequences"].emplace_array();
  record["hazards"].emplace_array();
  return record;
}

// Any member can name itself as the custodian of seized money, and could thus probe a frozen balance. Of a seizure's
// signers, only the regulator is therefore entitled to its dry run.
std::span<const ledger::Requirement> entitled_signers(const ledger::DryRun& run) {
  const auto touches = [&](ledger::SubjectKind kind) {
    return std::ranges::count(run.of_parties, kind, ledger::kind_of) != 0;
  };
  const bool seizes_money = touches(ledger::SubjectKind::kSeizure) && touches(ledger::SubjectKind::kAccount);
  return std::span(run.requirements)
      .first(seizes_money && !run.requirements.empty() ? 1 : run.requirements.size());
}

// The id of the contract that the run creates with the caller as a side or as its exchange, or nothing.
std::string own_new_contract(const Caller& caller, const ledger::DryRun& run) {
  for (const ledger::AppliedEffect& effect : run.effects) {
    const auto decoded = ledger::decode_effect(effect.bytes);
    ledger::proto::ContractSigned contract;
    if (decoded && decoded->type == ledger::kEffectContractSigned &&
        contract.ParseFromString(decoded->fields) &&
        caller.may_read({contract.seller(), contract.buyer(), contract.exchange()}))
      return ledger::key_part(effect.subject, 1);
  }
  return {};
}

// Nobody's signature is checked in a dry run, so it would tell anybody of anybody's deals and balances. Its
// answer is for who may read what the record touches, and for whom a rule asks to sign. The second counts
// only while the records before are the caller's own: else one could pretend to be a side first.
ledger::Result<void> check_open_to(const Caller& caller, std::span<const ledger::DryRun> runs) {
  bool own = !caller.oid().empty();
  bool has_moved_others_money = false;  // the caller's own balance then depends on theirs
  std::set<std::string> new_contracts;  // which the caller will read, and can therefore amend and fund
  for (std::size_t n = 0; n < runs.size(); ++n) {
    const auto is_callers = [&](const ledger::Requirement& one) { return one.oid == caller.oid(); };
    const auto is_readable = [&](const ledger::SubjectKey& key) {
      return caller.may_read_subject(key) ||
             (ledger::row_of(ledger::kind_of(key)).audience == ledger::Audience::kSides &&
              new_contracts.contains(ledger::key_part(key, 1)));
    };
    const bool open = (own && std::ranges::any_of(entitled_signers(runs[n]), is_callers)) ||
                      std::ranges::all_of(runs[n].of_parties, is_readable);
    if ((!open || runs[n].by_policies) && caller.oid().empty())
      return error(Code::E_SESSION, "the record affects private subjects; open a session first");
    if (!open || (has_moved_others_money && std::ranges::any_of(runs[n].of_parties, is_account)))
      return Caller::not_party();
    own = own && std::ranges::all_of(runs[n].requirements, is_callers);
    new_contracts.insert(own_new_contract(caller, runs[n]));
    has_moved_others_money = has_moved_others_money || (!own && touches_other_accounts(caller, runs[n]));
  }
  return {};
}

// The outcome of an expectation reveals the subject's version and the entry that last changed it.
ledger::Result<void> check_expectations_readable(const Caller& caller, const ledger::Envelope& envelope) {
  for (const ledger::SignedRecord& record : envelope.records()) {
    for (const ledger::proto::Expectation& expected : record.fields.expects()) {
      const ledger::SubjectKey& key = expected.subject();
      if (!ledger::find_kind(key) || caller.may_read_subject(key)) continue;  // an unknown kind is E_REF

      return caller.oid().empty()
                 ? error(Code::E_SESSION,
                         UserMessage(
                             "the record expects a version of {}, which is private; open a session first",
                             ledger::shown_text(key)),
                         "expects")
                 : error(Code::E_NOT_PARTY,
                         UserMessage("the record expects a version of {}, which you may not read; remove the "
                                     "expectation",
                                     ledger::shown_text(key)),
                         "expects");
    }
  }
  return {};
}

// Anybody can name itself in an agreement's next version, and would then learn the current version's creditors.
ledger::Result<void> check_replaced_terms_readable(const Backend& backend, const Caller& caller,
                                                   const ledger::Envelope& envelope) {
  for (const ledger::SignedRecord& record : envelope.records()) {
    const auto terms = terms_replaced_by(backend, record.fields);
    if (terms && !caller.may_read_subject(*terms))
      return error(Code::E_NOT_PARTY,
                   "the agreement is confidential; ask one of its parties to draft the next version");
  }
  return {};
}

Answer answer_dry_run(Context& context, const Caller& caller, const ledger::Envelope& envelope,
                      bool is_brief) {
  const Backend& backend = context.backend;
  CIRCULA_TRY(check_expectations_readable(caller, envelope));
  CIRCULA_TRY(auto runs, backend.dry_run(envelope, !is_brief, monthly_contracts(context.followed)));
  CIRCULA_TRY(check_open_to(caller, runs));
  CIRCULA_TRY(check_replaced_terms_readable(backend, caller, envelope));
  json::array records;
  ConsequenceView consequences(backend, caller);
  for (std::size_t n = 0; n < runs.size(); ++n) {
    json::object record = dry_run_view(caller, runs[n]);
    if (!is_brief && !runs[n].effects.empty()) {
      const auto records_so_far = std::span(envelope.records()).first(n + 1);
      if (auto hazard = missing_fee(backend, caller, context.options, records_so_far))
        runs[n].hazards.push_back(*std::move(hazard));
    }
    if (!is_brief) put_effects(record, backend, caller, runs[n], consequences);
    record["record"] = hex_text(envelope.records()[n].id.view());
    record["position"] = n;
    records.push_back(std::move(record));
  }
  const NodeStatus status = backend.status();
  json::object answer{{"envelope", hex_text(envelope.id().view())},
                      {"height", number_text(status.executed_height)}};
  put_time(answer, "ledger_time", status.ledger_time_ms);
  answer["records"] = std::move(records);
  return json_answer(answer);
}

ledger::Result<ledger::EnvelopePtr> envelope_to_rehearse(const Backend& backend, const Request& request) {
  CIRCULA_TRY(Bytes bytes, envelope_of(backend, request));
  CIRCULA_TRY(auto envelope, ledger::Envelope::decode(std::move(bytes), backend.genesis().chain_id()));
  if (envelope->records().size() <= kDryRunRecordsMax) return envelope;
  return error(Code::E_LIMIT, UserMessage("a dry run accepts at most 64 records, but the envelope has {}",
                                          envelope->records().size()));
}

void dry_run(const ContextPtr& context, const Request& request, const Respond& respond) {
  const auto envelope = envelope_to_rehearse(context->backend, request);
  if (!envelope) return respond(Response::problem(envelope.error(), request.trace));
  const auto is_brief = flag_parameter(request, "brief");
  if (!is_brief) return respond(Response::problem(is_brief.error(), request.trace));
  const auto run = [&context = *context, envelope = *envelope, is_brief = *is_brief, key = request.caller,
                    trace = request.trace, respond] {
    Answer answer = answer_dry_run(context, Caller::of(context.backend, key), *envelope, is_brief);
    respond(answer ? std::move(*answer) : Response::problem(answer.error(), trace));
  };
  const bool urgent = (*envelope)->records().size() == 1 && is_urgent(**envelope);
  context->read_queues.post(ReadQueue::kDryRun, request, respond, run, urgent);
}

}  // namespace

Routes submission_routes(const ContextPtr& context) {
  const RequestBody body = posted_message_body("PostedEnvelope", kEnvelope);
  const QueryParameter chain = posted_chain_parameter();
  return {
      {Method::post,
       "/v1/records",
       Visibility::public_,
       {"submitEnvelope", "Submit a signed envelope", "Submission", {200, 201, 202}},
       later(context, [context](const Request& r, const Respond& respond) { submit(context, r, respond); }),
       {{"wait", "the status to wait for (default: final)", "WaitFor"},
        {"timeout_ms",
         "how long to wait, in milliseconds (default: 10000); on timeout, the response is 202 with the "
         "current status",
         "Patience"},
        chain},
       body,
       {Code::E_SIZE, Code::E_CANONICAL, Code::E_SUITE, Code::E_SIGNERS, Code::E_SIG, Code::E_CHAIN,
        Code::E_LIMIT, Code::E_KEY_UNKNOWN, Code::E_TIME, Code::E_EARLY, Code::E_EXPIRED, Code::E_QUOTA,
        Code::E_DISK_FULL, Code::E_UNAVAILABLE}},
      {Method::post,
       "/v1/dryrun",
       Visibility::public_,
       {"dryRun", "Execute an envelope against the current state without submitting it", "DryRun"},
       later(context, [context](const Request& r, const Respond& respond) { dry_run(context, r, respond); }),
       {chain, {"brief", "1: omit effects, consequences and hazards", "YesOrNo"}},
       body,
       {Code::E_SIZE, Code::E_CANONICAL, Code::E_SUITE, Code::E_SIGNERS, Code::E_CHAIN, Code::E_LIMIT,
        Code::E_QUOTA, Code::E_SESSION, Code::E_NOT_PARTY}},
  };
}

}  // namespace circula::node::api
