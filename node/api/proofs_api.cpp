// Receipts, bundles and the trust policy: files that are checked offline, verbatim (docs/reference/api.md).
#include <fmt/format.h>

#include <ranges>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/bundle_batch.h"
#include "ledger/proof/bundle_outline.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/trust_policy.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/parameters.h"
#include "node/api/readable.h"
#include "node/api/stored_body.h"
#include "node/api/views.h"
#include "node/api/witnessed_proofs.h"
#include "node/openapi/schema.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;

Answer receipt_of(const Context& context, const Caller& caller, std::uint64_t index,
                  const ledger::EnvelopePtr& body, const std::string& note, const crypto::Policy& policy) {
  const Backend& backend = context.backend;
  auto receipt =
      ledger::make_receipt(backend.index(), index, backend.genesis().chain_id(), *body, note, policy,
                           [&caller](const ledger::SubjectKey& subject, crypto::ByteView effect) {
                             return may_see_effect(caller, subject, effect);
                           });
  if (!receipt) return until_new_voters_sign(receipt.error());
  return Response::json(200, std::move(*receipt));
}

std::chrono::milliseconds time_left(std::chrono::steady_clock::time_point until) {
  return std::max(std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now()),
                  std::chrono::milliseconds(0));
}

struct ReceiptWait {
  ContextPtr context;
  std::function<Answer(std::uint64_t final_size)> answer;
  Request request;
  Respond respond;
  std::uint64_t index;
  std::chrono::steady_clock::time_point until;
};

// Until the record is final, and by signatures of those who vote now.
void wait_for_receipt(const ReceiptWait& wait, std::uint64_t final_size) {
  Answer now = wait.answer(final_size);
  const auto left = time_left(wait.until);
  if (now || now.error().code != Code::E_FINALITY_STALLED || left.count() <= 0)
    return wait.respond(now ? std::move(*now) : Response::problem(now.error(), wait.request.trace));
  wait.context->backend.wait_for_entries(std::max(final_size, wait.index), left, [wait](std::uint64_t size) {
    wait.context->read_queues.post(ReadQueue::kLookup, wait.request, wait.respond,
                                   [wait, size] { wait_for_receipt(wait, size); });
  });
}

void receipt(const ContextPtr& context, const Request& request, const Respond& respond) {
  Backend& backend = context->backend;
  const auto refuse = [respond, trace = request.trace](const ledger::Error& why) {
    respond(Response::problem(why, trace));
  };
  auto wait = timeout_parameter(request, "wait_ms", 0);
  if (!wait) return refuse(wait.error());
  const auto witnesses = requested_witnesses(*context, request);
  if (!witnesses) return refuse(witnesses.error());
  const Caller caller = Caller::of(backend, request.caller);
  auto found = readable_records(backend, request, caller);
  if (!found) return refuse(found.error());
  if (found->records.size() != 1) {
    return refuse(error(Code::E_REQUEST,
                        "the envelope contains several records; request each receipt by record id", "id"));
  }
  const FoundRecord& record = found->records.front();
  const auto build = [context, caller, index = record.index, body = record.body](
                         const std::string& note, const crypto::Policy& policy) {
    return receipt_of(*context, caller, index, body, note, policy);
  };
  if (const auto& quorum = *witnesses)
    return respond_when_witnessed(context, {record.index + 1, *quorum, *wait, ReadQueue::kLookup, build},
                                  request, respond);
  const auto answer = [context, build, index = record.index](std::uint64_t size) -> Answer {
    if (size <= index) return error(Code::E_FINALITY_STALLED, "the record is ordered but not final yet");
    return build(context->backend.final_checkpoint().note, context->policy());
  };
  wait_for_receipt(
      {context, answer, request, respond, record.index, std::chrono::steady_clock::now() + *wait},
      backend.final_checkpoint().size);
}

// Which of the questions the query asks (ledger/proof/bundle.h).
ledger::Result<ledger::BundleQuestion> question_of(const Request& request) {
  const auto has = [&request](const std::string& name) { return request.query.contains(name); };
  const int asked = (has("history") ? 1 : 0) + (has("from") || has("to") ? 1 : 0) + (has("before") ? 1 : 0) +
                    (has("height") ? 1 : 0) + (has("history_to") ? 1 : 0);
  if (asked > 1 || has("from") != has("to")) {
    return error(Code::E_REQUEST,
                 "specify at most one of history=1, history_to=, from= with to=, before= and height=");
  }
  if (has("history_to")) {
    auto height = number_parameter(request, "history_to", 0, UINT64_MAX);
    if (!height) return height.error();
    return ledger::BundleQuestion(ledger::AskHistoryTo{*height});
  }
  if (has("height")) {
    auto height = number_parameter(request, "height", 0, UINT64_MAX);
    if (!height) return height.error();
    return ledger::BundleQuestion(ledger::AskHeight{*height});
  }
  if (has("before")) {
    auto before = time_parameter(request, "before");
    if (!before) return before.error();
    return ledger::BundleQuestion(ledger::AskBefore{*before});
  }
  if (has("from")) {
    auto from = time_parameter(request, "from");
    if (!from) return from.error();
    auto to = time_parameter(request, "to");
    if (!to) return to.error();
    return ledger::BundleQuestion(ledger::AskPeriod{*from, *to});
  }
  auto history = flag_parameter(request, "history");
  if (!history) return history.error();
  if (*history) return ledger::BundleQuestion(ledger::AskHistory{});
  return ledger::BundleQuestion(ledger::AskState{});
}

enum class BundleForm : std::uint8_t { kWhole, kOutline, kBatch };

Answer bundles_of(const Context& context, const std::vector<ledger::StateAnswer>& states,
                  const ledger::BundleQuestion& question, BundleForm form, const std::string& note,
                  const crypto::Policy& policy) {
  constexpr std::size_t kBatchBytesMax = std::size_t{4} << 20;
  const auto* past = std::get_if<ledger::AskHeight>(&question);
  if (past != nullptr && past->height > states.front().height)
    return error(Code::E_UNAVAILABLE, UserMessage("block {} is not final on this node yet", past->height));
  std::vector<ledger::ProofSource> sources;
  for (const ledger::StateAnswer& state : states)
    sources.push_back({state, context.backend.index(), note, policy});
  if (form == BundleForm::kBatch) {
    const auto texts = ledger::make_bundles(sources, question, kBatchBytesMax);
    if (!texts) return until_new_voters_sign(texts.error());
    return Response::json(200, fmt::format(R"({{"bundles":[{}]}})", fmt::join(*texts, ",")));
  }
  const auto make = form == BundleForm::kOutline ? &ledger::make_bundle_outline : &ledger::make_bundle;
  auto text = make(sources.front(), question);
  if (!text) return until_new_voters_sign(text.error());
  return Response::json(200, std::move(*text));
}

// An empty `kind` stands for a batch, whose keys are in the query.
ledger::Result<std::vector<ledger::SubjectKey>> keys_to_prove(const Backend& backend, std::string_view kind,
                                                              const Request& request) {
  if (!kind.empty()) {
    CIRCULA_TRY(auto key, readable_key(backend, kind, request));
    return std::vector{std::move(key)};
  }
  const std::string list(request.query_value("subjects").value_or(""));
  ledger::Error malformed = error(
      Code::E_REQUEST, UserMessage("specify 1 to {} subject keys", ledger::kBatchBundlesMax), "subjects");
  if (list.empty() || std::cmp_greater_equal(std::ranges::count(list, ','), ledger::kBatchBundlesMax))
    return malformed;
  const Caller caller = Caller::of(backend, request.caller);
  std::vector<ledger::SubjectKey> keys;
  for (const auto item : std::views::split(list, ',')) {
    const std::string_view typed(item);
    const std::size_t slash = typed.find('/');
    if (slash == std::string_view::npos || !ledger::find_kind(typed.substr(0, slash + 1))) return malformed;
    CIRCULA_TRY(auto key, readable_key(backend, typed.substr(0, slash), typed.substr(slash + 1), caller));
    keys.push_back(std::move(key));
  }
  return keys;
}

void bundle(const ContextPtr& context, std::string_view kind, const Request& request,
            const Respond& respond) {
  Backend& backend = context->backend;
  const auto refuse = [respond, trace = request.trace](const ledger::Error& why) {
    respond(Response::problem(why, trace));
  };
  auto question = question_of(request);
  if (!question) return refuse(question.error());
  auto outline = flag_parameter(request, "outline");
  if (!outline) return refuse(outline.error());
  const BundleForm form = kind.empty() ? BundleForm::kBatch
                          : *outline   ? BundleForm::kOutline
                                       : BundleForm::kWhole;
  auto timeout = timeout_parameter(request, "timeout_ms", kTimeoutDefaultMs);
  if (!timeout) return refuse(timeout.error());
  const auto witnesses = requested_witnesses(*context, request);
  if (!witnesses) return refuse(witnesses.error());
  auto keys = keys_to_prove(backend, kind, request);
  if (!keys) return refuse(keys.error());
  const ReadQueue queue = form != BundleForm::kBatch && std::holds_alternative<ledger::AskState>(*question)
                              ? ReadQueue::kLookup
                              : ReadQueue::kScan;
  const auto until = std::chrono::steady_clock::now() + *timeout;
  backend.proven(
      std::move(*keys), payer_of(backend, request), *timeout, [=](ledger::Result<ProvenState> proven) {
        if (!proven) return refuse(proven.error());
        const auto state = std::make_shared<const ProvenState>(std::move(*proven));
        const auto build = [context, state, question, form](const std::string& note,
                                                            const crypto::Policy& policy) {
          return bundles_of(*context, state->answers, *question, form, note, policy);
        };
        const FinalCheckpoint& checkpoint = state->checkpoint;
        if (const auto& quorum = *witnesses)
          return respond_when_witnessed(context, {checkpoint.size, *quorum, time_left(until), queue, build},
                                        request, respond);
        context->read_queues.post(queue, request, respond, [=, note = checkpoint.note] {
          Answer built = build(note, context->policy());
          built ? respond(std::move(*built)) : refuse(built.error());
        });
      });
}

std::vector<QueryParameter> bundle_parameters(const QueryParameter& own) {
  return with_witness_parameters(
      {{"history", "1: prove the subject's complete history", "YesOrNo"},
       {"history_to", "prove the history up to and including the block at this height", "Decimal"},
       {"from", "prove the history posted from this time on; requires `to`"},
       {"to", "end of the period, exclusive; requires `from`"},
       {"before", "prove the subject as it was just before this time"},
       {"height", "prove the subject as it was after the block at this height", "Decimal"},
       own,
       {"timeout_ms", "how long to wait for a checkpoint, in milliseconds (default: 10000)", "Patience"}});
}

}  // namespace

Routes proof_routes(const ContextPtr& context) {
  Routes routes = {
      {Method::get,
       "/v1/records/{id}/receipt",
       Visibility::party,
       {"getReceipt", "Get a record's receipt, a proof file to save verbatim", "Receipt"},
       queued(context, ReadQueue::kLookup,
              [context](const Request& r, const Respond& respond) { receipt(context, r, respond); }),
       with_witness_parameters(
           {{"wait_ms", "how long to wait for finality, in milliseconds (default: 0)", "Patience"}}),
       {},
       {Code::E_NOT_PARTY, Code::E_NOT_FOUND, Code::E_FINALITY_STALLED, Code::E_WITHHELD}},
      {Method::get,
       "/v1/policy",
       Visibility::public_,
       {"getPolicy", "Get the chain's trust policy (c2sp.org/tlog-policy)", "text/plain"},
       queued(context, ReadQueue::kLookup,
              [context](const Request&) -> Answer {
                return Response::text(200,
                                      ledger::policy_file(context->backend.genesis(), context->voters()));
              })},
  };
  routes.push_back(
      {Method::get,
       "/v1/voters",
       Visibility::public_,
       {"getVoters", "Prove the current voters from genesis, for renewing a trust policy", "Voters"},
       queued(context, ReadQueue::kScan,
              [context](const Request&) -> Answer {
                auto file = context->backend.voters_file();
                if (!file) return file.error();
                return Response::json(200, std::move(*file));
              }),
       {},
       {},
       {Code::E_UNAVAILABLE}});
  routes.push_back(
      {Method::get,
       "/v1/proofs",
       Visibility::public_,
       {"getProofs", "Get the bundles of several subjects for the same query", "Bundles"},
       queued(context, ReadQueue::kScan,
              [context](const Request& r, const Respond& respond) { bundle(context, {}, r, respond); }),
       bundle_parameters({"subjects", "up to 100 comma-separated subject keys", "", true}),
       {},
       {Code::E_NOT_FOUND, Code::E_FINALITY_STALLED, Code::E_LIMIT, Code::E_WITHHELD, Code::E_NOT_PARTY}});
  for (const ledger::SubjectKindRow& kind : ledger::subject_kinds()) {
    const std::string name(kind.prefix);
    const Visibility visibility = visibility_of(kind.kind);
    std::vector<Code> errors = {Code::E_NOT_FOUND, Code::E_FINALITY_STALLED, Code::E_LIMIT, Code::E_WITHHELD};
    if (visibility != Visibility::public_) errors.push_back(Code::E_NOT_PARTY);
    routes.push_back(
        {Method::get,
         "/v1/proofs/" + name + "/{id*}",
         visibility,
         {"get" + openapi::camel_case(name) + "Proof",
          "Get a bundle for a subject of kind " + name + ", proving its value, history or absence", "Bundle"},
         queued(context, ReadQueue::kLookup,
                [context, name](const Request& r, const Respond& respond) {
                  bundle(context, name, r, respond);
                }),
         bundle_parameters(
             {"outline",
              "1: return only the first two and last two history leaves; /v1/lines returns the others",
              "YesOrNo"}),
         {},
         errors});
  }
  return routes;
}

}  // namespace circula::node::api
