// POST /v1/imports/plan: the problems and next records of a table's rows (definitions/import/README.md).

#include <boost/algorithm/string/join.hpp>
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/json_text.h"
#include "ledger/money/funds.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/recorded_deposits.h"
#include "node/api/views.h"
#include "node/imports/lost_digits.h"
#include "node/imports/plan.h"
#include "node/messages/message_json.h"
#include "node/runtime/clock.h"
#include "node/views/organisation_names_view.h"
#include "node/views/title_lists.h"

namespace circula::node::api {
namespace {

// Reads for one request, and remembers the results.
class ImportFacts {
 public:
  ImportFacts(Context& context, const Caller& caller)
      : backend_(context.backend), options_(context.options), caller_(caller), followed_(context.followed) {}

  std::optional<std::string> operator()(const std::string& key) {
    if (const auto known = known_.find(key); known != known_.end()) return known->second;
    if (!status_) return std::nullopt;
    auto found = load(key);
    if (found) return known_[key] = std::move(*found);
    status_ = found.error();
    return std::nullopt;
  }

  // A failed read must not be mistaken for an absent object.
  [[nodiscard]] ledger::Result<void> status() const { return status_; }

  [[nodiscard]] boost::json::array view() const {
    boost::json::array facts;
    for (const auto& [key, value] : known_) {
      boost::json::object fact{{"key", key}};
      if (value) fact["value"] = crypto::to_base64url(crypto::as_bytes(*value));
      facts.push_back(std::move(fact));
    }
    return facts;
  }

 private:
  [[nodiscard]] ledger::Result<std::optional<std::string>> load(const std::string& key) {
    if (key == imports::kGenesisTimeFact)
      return std::optional(std::to_string(backend_.genesis().message().time_ms() / 1000));
    if (key.starts_with(imports::kFeePrefix)) {
      const auto fee = options_.fees_ppm.find(key.substr(imports::kFeePrefix.size()));
      return fee == options_.fees_ppm.end() ? std::nullopt : std::optional(std::to_string(fee->second));
    }
    if (key.starts_with(imports::kDepositsPrefix)) return deposits_.fact(key);
    if (key.starts_with(imports::kKeysPrefix)) return keys(key.substr(imports::kKeysPrefix.size()));
    if (key.starts_with(imports::kPaidPrefix))
      return payout_reference(key, ledger::proto::PAYOUT_STATUS_PAID);
    if (key.starts_with(imports::kReturnedPrefix))
      return payout_reference(key, ledger::proto::PAYOUT_STATUS_RETURNED);
    if (key.starts_with(imports::kNamedPrefix) || key.starts_with(imports::kSimilarPrefix)) {
      CIRCULA_TRY(const auto rows, followed_.read());
      CIRCULA_TRY(auto codes, views::named_organisations(rows, key));
      return std::optional(std::move(codes));
    }
    if (key.starts_with(imports::kTitledPrefix)) {
      CIRCULA_TRY(const auto rows, followed_.read());
      CIRCULA_TRY(auto ids, views::titled_objects(rows, key));
      return std::optional(std::move(ids));
    }
    CIRCULA_TRY(const auto subject, backend_.subject(key));
    // The planner reads unique/ only for public objects, and for a settlement bank's own references.
    const bool is_readable = subject && (key.starts_with("unique/") || caller_.may_read_subject(key));
    return is_readable ? std::optional(subject->fields) : std::nullopt;
  }

  [[nodiscard]] ledger::Result<std::optional<std::string>> keys(const std::string& prefix) const {
    constexpr std::size_t kKeysMax = 1'000;
    CIRCULA_TRY(auto found, backend_.index().subjects(prefix, {}, kKeysMax));
    std::erase_if(found, [this](const std::string& key) { return !caller_.may_read_subject(key); });
    return std::optional(boost::join(found, " "));
  }

  [[nodiscard]] ledger::Result<std::optional<std::string>> payout_reference(
      const std::string& fact, ledger::proto::PayoutStatus status) const {
    const ledger::SubjectKey key = fact.substr(fact.find('/') + 1);
    std::optional<std::string> digest;
    CIRCULA_TRY(const auto payout, backend_.subject(key));
    if (!payout || !caller_.may_read_subject(key)) return digest;
    CIRCULA_TRY(const auto rows, backend_.index().history(key, 0, payout->count()));
    for (const ledger::HistoryRow& row : rows) {
      CIRCULA_TRY(const auto effect, ledger::decode_effect(row.effect));
      if (ledger::proto::PayoutEnded ended; effect.type == ledger::kEffectPayoutEnded &&
                                            ended.ParseFromString(effect.fields) && ended.status() == status)
        digest = ended.bank_reference().digest();
    }
    return digest;
  }

  const Backend& backend_;
  const ApiOptions& options_;
  const Caller& caller_;
  views::Follower& followed_;
  RecordedDeposits deposits_{backend_, caller_};
  std::map<std::string, std::optional<std::string>> known_;
  ledger::Result<void> status_;
};

boost::json::array import_problems_view(const std::vector<imports::Problem>& problems) {
  boost::json::array list;
  for (const imports::Problem& one : problems) {
    boost::json::object view{
        {"column", one.column}, {"problem", one.problem}, {"value", one.value}, {"detail", one.detail}};
    if (!one.refusal.empty()) put_detail(view, one.refusal);
    if (!one.fix.empty()) view["fix"] = one.fix;
    if (!one.cause.empty()) view["cause"] = one.cause;
    list.push_back(std::move(view));
  }
  return list;
}

boost::json::object import_step_view(const imports::Step& step) {
  boost::json::object view{{"stage", step.stage},
                           {"party", step.party},
                           {"role", step.role},
                           {"cosigners", boost::json::value_from(step.cosigners)},
                           {"usages", boost::json::value_from(step.usages)},
                           {"type", step.type},
                           {"version", step.version},
                           {"body", crypto::to_base64url(crypto::as_bytes(step.body))}};
  if (!step.nonce.empty()) view["nonce"] = crypto::to_hex(crypto::as_bytes(step.nonce));
  return view;
}

boost::json::object import_row_view(const boost::json::value& number, const imports::RowPlan& plan) {
  boost::json::array keys, key_columns;
  for (const imports::RowKey& one : plan.keys) {
    keys.emplace_back(one.key);
    key_columns.emplace_back(one.column);
  }
  boost::json::object view{{"row", number},
                           {"label", plan.label},
                           {"keys", std::move(keys)},
                           {"key_columns", std::move(key_columns)},
                           {"status", plan.status()},
                           {"problems", import_problems_view(plan.problems)},
                           {"fixed", import_problems_view(plan.fixed)}};
  if (!plan.subject.empty()) view["subject"] = plan.subject;
  if (!plan.exchange.empty()) view["exchange"] = plan.exchange;
  if (plan.amount)
    view["amount"] = {{"currency", plan.amount->currency},
                      {"amount_minor", std::to_string(plan.amount->minor)}};
  if (!plan.waiting.empty()) view["waiting"] = plan.waiting;
  if (plan.step) view["step"] = import_step_view(*plan.step);
  return view;
}

ledger::Error invalid_import_member(const std::string& name) {
  return ledger::error(
      ledger::Code::E_REQUEST,
      UserMessage("the member \"{}\" is missing, unknown or invalid; see ImportRows in /v1/openapi.json",
                  name),
      name);
}

ledger::Result<void> check_import_rows(const imports::Kind& kind, const boost::json::value& rows) {
  if (!rows.is_array()) return invalid_import_member("rows");
  if (const std::size_t most = imports::definition().request_rows; rows.get_array().size() > most)
    return ledger::error(ledger::Code::E_LIMIT, UserMessage("a request can contain at most {} rows", most),
                         "rows");
  for (const auto& item : rows.get_array()) {
    const auto* row = item.if_object();
    if (row == nullptr || !row->contains("row") || !row->at("row").is_int64())
      return invalid_import_member("row");
    if (!row->contains("cells") || !row->at("cells").is_object()) return invalid_import_member("cells");
    for (const auto& cell : row->at("cells").get_object()) {
      const bool is_derived = cell.key() == imports::kReversalCell || cell.key() == imports::kPayoutCell ||
                              cell.key() == imports::kFlowCell;
      if (kind.find(cell.key()) == nullptr && !(kind.name == "deposits" && is_derived))
        return invalid_import_member(cell.key());
    }
  }
  return {};
}

ledger::Result<void> read_import_options(const boost::json::object& body, imports::PlanRequest& request) {
  for (const auto& [name, value] : body) {
    if (name == "language" && (value == "zh" || value == "en")) {
      request.language = value.get_string();
    } else if (name == "fixes" && value.is_array()) {
      for (const auto& fix : value.get_array()) {
        if (!fix.is_string() || std::ranges::count(imports::definition().fixes,
                                                   request.fixes.emplace_back(fix.get_string())) == 0)
          return invalid_import_member(name);
      }
    } else if (name == "exact_numbers" && value.is_bool()) {
      request.has_exact_numbers = value.get_bool();
    } else if (name != "kind" && name != "rows" && !(name == "facts" && value.is_bool())) {
      return invalid_import_member(name);
    }
  }
  return {};
}

// The ledger time of an idle chain lags behind the wall clock.
std::uint64_t planning_time_ms(const Backend& backend) {
  const std::uint64_t ledger_ms = backend.status().ledger_time_ms;
  return backend.genesis().message().clock() == ledger::proto::CLOCK_SCRIPTED
             ? ledger_ms
             : std::max(ledger_ms, wall_ms());
}

Answer plan_import(Context& context, const imports::CodeLabels& labels, const Request& request) {
  CIRCULA_TRY(context.followed.check_has_views());
  const Backend& backend = context.backend;
  auto parsed = ledger::parse_json(crypto::as_text(request.body));
  if (!parsed) return ledger::error(ledger::Code::E_REQUEST, parsed.error().detail, parsed.error().field);
  if (!parsed->is_object()) return invalid_import_member("kind");
  boost::json::object& body = parsed->get_object();
  const imports::Kind* kind =
      body["kind"].is_string() ? imports::definition().find(body["kind"].get_string()) : nullptr;
  if (kind == nullptr) return invalid_import_member("kind");
  CIRCULA_TRY(check_import_rows(*kind, body["rows"]));
  const Caller caller = Caller::of(backend, request.caller);
  imports::PlanRequest asked{
      *kind, labels, backend.genesis().chain_id(), caller.oid(), planning_time_ms(backend), "zh"};
  CIRCULA_TRY(read_import_options(body, asked));
  imports::survey_rows(asked, body["rows"].get_array());

  ImportFacts facts(context, caller);
  boost::json::array plans;
  for (const auto& row : body["rows"].get_array())
    plans.push_back(import_row_view(row.at("row"),
                                    imports::plan_row(asked, std::ref(facts), row.at("cells").get_object())));
  CIRCULA_TRY(facts.status());
  const std::uint64_t created_at_ms = imports::records_created_at_ms(asked.now_ms);
  boost::json::object answer{{"now_ms", number_text(asked.now_ms)},
                             {"created_at_ms", number_text(created_at_ms)},
                             {"expires_at_ms", number_text(created_at_ms + imports::kImportLifetimeMs)}};
  answer["rows"] = std::move(plans);
  if (body["facts"] == true) answer["facts"] = facts.view();
  return json_answer(answer);
}

}  // namespace

Routes import_routes(const ContextPtr& context) {
  const auto labels =
      std::make_shared<const imports::CodeLabels>(imports::code_labels(context->options.words));
  const Answering answer = [context, labels](const Request& request) {
    return plan_import(*context, *labels, request);
  };
  return {{Method::post,
           "/v1/imports/plan",
           Visibility::party,
           {"planImport", "Check the rows of an import, and plan their next records", "ImportPlan"},
           queued(context, ReadQueue::kTasks, answer, Reads::kFinal),
           {},
           RequestBody{"ImportRows"},
           {ledger::Code::E_LIMIT, ledger::Code::E_QUOTA, ledger::Code::E_UNAVAILABLE,
            ledger::Code::E_NO_VIEWS, ledger::Code::E_WITHHELD}}};
}

}  // namespace circula::node::api
