#include "services/connector/hosting.h"

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "ledger/format/json_text.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "services/connector/affected.h"
#include "services/connector/folder_reader.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kTurnsMax = 8;
constexpr std::size_t kAdmissionsMax = 10'000;
// The longest list, as a JSON string.
constexpr std::size_t kUploadBodyBytesMax = folders::kSumsBytesMax + folders::kFilesMax + 65'536;
constexpr std::size_t kUploadBodies = 4;
constexpr Seconds kStatementSkewSeconds = 300;

// A seller must not learn the addresses of the nodes or the paths of the store, so such details go to the log.
Error for_seller(const Error& failure) {
  const Code code = failure.code;
  if (code != Code::E_DISK_FULL && code != Code::E_CONNECT && code != Code::E_TIMEOUT &&
      code != Code::E_FILE && code != Code::E_TRUST)
    return failure;
  node::log_event(node::LogLevel::kError, "upload_failed",
                  {{"code", ledger::name(code)}, {"detail", failure.detail.text()}});
  return code == Code::E_DISK_FULL
             ? error(code, "the host's disk is full; tell the exchange, and try again later")
             : error(Code::E_UNAVAILABLE, "the connector cannot reach the ledger or its store");
}

node::Response hosting_response(const Result<boost::json::object>& answer, const std::string& trace) {
  if (answer) return node::Response::json(200, boost::json::serialize(*answer));
  const Error refusal = for_seller(answer.error());
  node::Response response = node::Response::problem(refusal, trace);
  response.headers.emplace_back("Circula-Code", ledger::name(refusal.code));
  return response;
}

Result<boost::json::object> body_of(const node::Request& request, std::size_t values_max = 16) {
  auto body = ledger::parse_json(crypto::as_text(request.body), {}, values_max);
  if (!body) return error(Code::E_REQUEST, body.error().detail);
  if (!body->is_object()) return error(Code::E_REQUEST, "the body must be a JSON object");
  return std::move(body->get_object());
}

Result<std::uint64_t> query_number(const node::Request& request, const std::string& name,
                                   std::uint64_t otherwise = 0) {
  const auto text = request.query_value(name);
  if (const auto number = text ? crypto::u64_from_decimal(*text) : otherwise) return *number;
  return error(Code::E_REQUEST, UserMessage("{} must be a whole number", name), name);
}

Result<folders::FolderId> folder_named(const Token& token, const Publisher& publisher,
                                       std::uint64_t version) {
  if (publisher.versions == 0) return error(Code::E_REQUEST, "this request requires a token for a product");
  if (version == 0 || version > publisher.versions)
    return error(Code::E_NOT_FOUND,
                 UserMessage("{} has the versions 1 to {}; choose one with --product-version", token.subject,
                             publisher.versions));
  return folders::FolderId{token.subject, static_cast<std::uint32_t>(version)};
}

}  // namespace

Hosting::Hosting(Site& site) : site_(site), bodies_(kUploadBodyBytesMax, kUploadBodies) {
  sweeper_.post([] {});
}

void Hosting::attach(std::vector<node::Route>& routes, node::HttpOptions& options) {
  using node::Method;
  constexpr node::Visibility kPublic = node::Visibility::public_;
  const node::QueryParameter version{"version", "the product's version"};
  routes.insert(
      routes.end(),
      {{Method::get,
        "/v1/revisions",
        kPublic,
        "Report the quota and the newest revision",
        admitting(&Hosting::describe),
        {version}},
       {Method::post, "/v1/uploads", kPublic, "List the files to upload", admitting(&Hosting::plan_uploads)},
       {Method::post,
        "/v1/uploads/{sha256}",
        kPublic,
        "Upload a part of a file",
        admitting(&Hosting::append_part),
        {{"size", "the size of the whole file", "", true},
         {"offset", "the position of this part", "", true}}},
       {Method::post, "/v1/revisions", kPublic, "Publish a revision", admitting(&Hosting::publish)},
       {Method::delete_,
        "/v1/revisions",
        kPublic,
        "Prune earlier revisions",
        admitting(&Hosting::prune),
        {version, {"before", "the first revision to keep", "", true}, {"dry_run", "1 to change nothing"}}},
       {Method::post,
        "/v1/withdrawals",
        kPublic,
        "Withdraw revisions",
        admitting(&Hosting::withdraw),
        {version, {"dry_run", "1 to change nothing"}}},
       {Method::delete_, "/v1/uploads", kPublic, "Delete the unused uploads",
        admitting(&Hosting::delete_uploads)}});
  options.limits.body_bytes = kUploadBodyBytesMax;
  options.limits.bodies_bytes = bodies_.bytes_max() + options.limits.connections * node::kSmallBodyBytes;
  options.reserve_body = [this](std::string_view authorization, std::size_t bytes) -> std::shared_ptr<void> {
    const auto token = verify_token(authorization.substr(authorization.find(' ') + 1), site_.chain_id);
    const bool is_usable = token && check_usable(*token, Scope::kPublish, wall_seconds());
    const auto admission = is_usable ? admission_of(*token) : std::nullopt;
    return admission ? bodies_.reserve(admission->publisher.seller, bytes) : nullptr;
  };
}

Hosting::Usage Hosting::usage() const {
  const node::Lock lock(mutex_);
  return usage_;
}

Result<Token> Hosting::token_of(const node::Request& request) const {
  const auto text = request.bearer_token();
  if (!text)
    return error(Code::E_SESSION, "the request has no token; send it as `Authorization: Bearer TOKEN`");
  CIRCULA_TRY(auto token, verify_token(*text, site_.chain_id));
  CIRCULA_TRY(check_usable(token, Scope::kPublish, wall_seconds()));
  // Otherwise another host could use the seller's token here.
  const std::string& origin = site_.config.origin.empty() ? request.origin : site_.config.origin;
  if (token.host != origin) return error(Code::E_SESSION, UserMessage("the token's host must be {}", origin));
  return token;
}

std::optional<Hosting::Admission> Hosting::admission_of(const Token& token) const {
  const node::Lock lock(mutex_);
  const auto known = admissions_.find({token.subject, token.key});
  return known == admissions_.end() ? std::nullopt : std::optional(known->second);
}

Result<Publisher> Hosting::admit(NodeClient& client, const Token& token) {
  const std::uint64_t now_ms = node::mono_ms();
  if (const auto known = admission_of(token);
      known && std::chrono::milliseconds(now_ms - known->asked_ms) < kPollInterval)
    return known->publisher;
  // A refusal keeps the outdated admission, so that the next large request is read, and gets the reason.
  CIRCULA_TRY(auto publisher, admit_publisher(site_, client, token));
  const node::Lock lock(mutex_);
  if (admissions_.size() == kAdmissionsMax) admissions_.clear();
  admissions_[{token.subject, token.key}] = {publisher, now_ms};
  return publisher;
}

std::shared_ptr<void> Hosting::take_turn(const std::string& who) {
  {
    const node::Lock lock(mutex_);
    if (turns_[who] == kTurnsMax) return nullptr;
    ++turns_[who];
  }
  return {this, [this, who](void*) {
            const node::Lock lock(mutex_);
            if (--turns_[who] == 0) turns_.erase(who);
          }};
}

Result<boost::json::object> Hosting::answer(Serve serve, const node::Request& request, const Token& token) {
  std::list<Uplink> taken;
  {
    const node::Lock lock(mutex_);
    if (idle_uplinks_.empty()) idle_uplinks_.emplace_back(site_, kWorkTimeout);
    taken.splice(taken.end(), idle_uplinks_, idle_uplinks_.begin());
  }
  const auto publisher = admit(taken.front().client, token);
  auto result = publisher ? (this->*serve)({request, token, *publisher, taken.front()}) : publisher.error();
  const node::Lock lock(mutex_);
  idle_uplinks_.splice(idle_uplinks_.begin(), taken);
  return result;
}

folders::Uploads& Hosting::uploads_of(const std::string& seller) {
  const folders::Quota quota{site_.config.hosting.quota_of(seller), site_.config.hosting.file_bytes};
  const node::Lock lock(mutex_);
  return uploads_.try_emplace(seller, site_.folders.of(seller), quota).first->second;
}

node::Handler Hosting::admitting(Serve serve) {
  return [this, serve](node::Request arrived, const node::Respond& respond) {
    const auto request = std::make_shared<const node::Request>(std::move(arrived));
    const auto done = [trace = request->trace, respond](const Result<boost::json::object>& answer) {
      respond(hosting_response(answer, trace));
    };
    const Error busy = error(Code::E_QUOTA, UserMessage("at most {} of your requests can wait", kTurnsMax));
    const auto token = token_of(*request);
    if (!token) return done(token.error());

    const auto hand_to_lane = [this, serve, request, done, busy, token = *token](const std::string& seller) {
      const auto turn = take_turn(seller);
      if (!turn) return done(busy);
      lanes_.post(seller,
                  [this, serve, request, done, token, turn] { done(answer(serve, *request, token)); });
    };
    if (const auto known = admission_of(*token)) return hand_to_lane(known->publisher.seller);
    const auto turn = take_turn(request->remote);
    if (!turn) return done(busy);
    door_.post([this, done, hand_to_lane, turn, token = *token] {
      const auto publisher = admit(door_uplink_.client, token);
      publisher ? hand_to_lane(publisher->seller) : done(publisher.error());
    });
  };
}

Result<folders::Usage> Hosting::measure(const std::string& seller) {
  CIRCULA_TRY(const auto used, uploads_of(seller).usage());
  const node::Lock lock(mutex_);
  usage_[seller] = used.total_bytes;
  return used;
}

void Hosting::sweep() {
  const auto sellers = site_.folders.sellers();
  for (const std::string& seller : sellers ? *sellers : std::vector<std::string>()) {
    lanes_.post(seller, [this, seller] {
      const auto swept = uploads_of(seller).sweep(wall_seconds());
      site_.problems.report("sweep/" + seller, ProblemKind::kDamagedStore, seller,
                            swept ? measure(seller) : swept.error());
    });
  }
}

Result<boost::json::object> Hosting::describe(const Call& call) {
  const std::string& seller = call.publisher.seller;
  CIRCULA_TRY(const auto used, measure(seller));
  CIRCULA_TRY(const auto now_s, call.uplink.now_s());
  boost::json::object answer{{"quota_bytes", site_.config.hosting.quota_of(seller)},
                             {"used_bytes", used.total_bytes},
                             {"unused_bytes", used.unused_bytes},
                             {"file_bytes_max", site_.config.hosting.file_bytes},
                             {"time_s", now_s}};
  if (call.publisher.versions == 0) return answer;
  CIRCULA_TRY(const auto version, query_number(call.request, "version", call.publisher.versions));
  CIRCULA_TRY(const auto id, folder_named(call.token, call.publisher, version));
  CIRCULA_TRY(check_hostable(call.uplink.client, id));
  answer["version"] = version;
  folders::FolderStore& store = site_.folders.of(seller);
  CIRCULA_TRY(const auto folder, store.folder(id));
  if (folder->chain.newest() == 0) return answer;
  CIRCULA_TRY(answer["statement"], read_text(store.statement_path(id, folder->chain.newest())));
  answer["withdrawn"] = boost::json::value_from(folder->chain.withdrawn);
  boost::json::array& revisions = answer["revisions"].emplace_array();
  for (std::uint32_t n = folder->chain.newest(); n != 0 && revisions.size() < kViewedRevisionsMax; --n) {
    if (folder->keeps(n)) revisions.push_back(revision_summary(*folder->chain.at(n)));
  }
  return answer;
}

// One request lists all files, so that the quota is checked before any is uploaded.
Result<boost::json::object> Hosting::plan_uploads(const Call& call) {
  CIRCULA_TRY(const auto body, body_of(call.request, 3 * folders::kFilesMax + 16));
  Error malformed =
      error(Code::E_REQUEST,
            UserMessage("files must list 1 to {} objects with sha256 and size_bytes", folders::kFilesMax));
  std::vector<folders::StoredFile> files;
  for (const boost::json::value& item : array_at(body, "files")) {
    const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(text_at(object_in(item), "sha256"));
    const auto size_bytes = count_at(object_in(item), "size_bytes");
    if (!sha256 || !size_bytes || files.size() == folders::kFilesMax) return malformed;
    files.push_back({*sha256, *size_bytes});
  }
  if (files.empty()) return malformed;
  CIRCULA_TRY(const auto offsets, uploads_of(call.publisher.seller).plan(files));
  boost::json::array missing;
  for (const auto& [sha256, offset] : offsets)
    missing.push_back(boost::json::object{{"sha256", crypto::to_hex(sha256.view())}, {"offset", offset}});
  return boost::json::object{{"missing", std::move(missing)}};
}

Result<boost::json::object> Hosting::append_part(const Call& call) {
  const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(call.request.params.at("sha256"));
  if (!sha256) return error(Code::E_REQUEST, "the path must end with a SHA-256 in lower-case hexadecimal");
  CIRCULA_TRY(const auto size_bytes, query_number(call.request, "size"));
  CIRCULA_TRY(const auto offset, query_number(call.request, "offset"));
  CIRCULA_TRY(const auto end,
              uploads_of(call.publisher.seller).append({*sha256, size_bytes}, offset, call.request.body));
  return boost::json::object{{"offset", end}};
}

Result<boost::json::object> Hosting::publish(const Call& call) {
  CIRCULA_TRY(const auto body, body_of(call.request));
  const std::string text = text_at(body, "statement"), &seller = call.publisher.seller;
  CIRCULA_TRY(const auto statement, folders::parse_statement(text));
  CIRCULA_TRY(const auto id, folder_named(call.token, call.publisher, statement.folder.version));
  if (statement.folder != id || statement.chain_id != site_.chain_id || statement.key != call.token.key)
    return error(Code::E_ROLE, "the statement must have the token's chain, product and key");
  if (!call.publisher.is_executive && statement.labels.publisher != statement.key)
    return error(Code::E_ROLE, "only an officer or CDO key can name another publisher");
  CIRCULA_TRY(check_hostable(call.uplink.client, id));
  CIRCULA_TRY(const auto now_s, call.uplink.now_s());
  CIRCULA_TRY(const auto folder, site_.folders.of(seller).folder(id));
  if (folder->chain.number_of(statement.digest.text()) == 0 &&
      std::abs(statement.time_s - now_s) > kStatementSkewSeconds)
    return error(Code::E_TIME,
                 UserMessage("the statement's iat must be within 5 minutes of {}; sign it again",
                             ledger::format_time(now_s)));
  const auto* sums = body.if_contains("sums");  // too large to copy
  CIRCULA_TRY(uploads_of(seller).publish(
      text, sums != nullptr && sums->is_string() ? sums->get_string().subview() : ""));
  {
    const node::Lock lock(mutex_);  // the revision may have named another publisher
    for (auto& [claimant, admission] : admissions_) {
      if (claimant.subject == id.id && !admission.publisher.is_executive) admission.asked_ms = 0;
    }
  }
  site_.missing.forget(id.id, id.version);
  CIRCULA_TRY(measure(seller));
  return boost::json::object{{"revision", statement.n}};
}

Result<boost::json::object> Hosting::prune(const Call& call) {
  const std::string& seller = call.publisher.seller;
  if (!call.publisher.is_executive) return error(Code::E_ROLE, "only an officer or CDO key can prune");
  CIRCULA_TRY(const auto version, query_number(call.request, "version", call.publisher.versions));
  CIRCULA_TRY(const auto id, folder_named(call.token, call.publisher, version));
  CIRCULA_TRY(const auto typed, query_number(call.request, "before"));
  const auto before = static_cast<std::uint32_t>(std::min<std::uint64_t>(typed, UINT32_MAX));
  CIRCULA_TRY(const auto now_s, call.uplink.now_s());
  folders::FolderStore& store = site_.folders.of(seller);
  CIRCULA_TRY(const auto deprived, check_pruning(call.uplink.client, store, seller, id, before, now_s));
  boost::json::object answer{{"deprived", boost::json::value_from(deprived)}};
  if (call.request.query_value("dry_run").value_or("0") != "0") return answer;
  CIRCULA_TRY(const auto pruned, store.prune(id, before));
  CIRCULA_TRY(Closures(site_.config.store).add_pruning(seller, id, before));
  CIRCULA_TRY(uploads_of(seller).sweep(wall_seconds()));
  CIRCULA_TRY(measure(seller));
  answer.insert({{"revisions", pruned.revisions}, {"size_bytes", pruned.size_bytes}});
  return answer;
}

Result<boost::json::object> Hosting::withdraw(const Call& call) {
  const std::string& seller = call.publisher.seller;
  if (!call.publisher.is_executive)
    return error(Code::E_ROLE, "only an officer or CDO key can withdraw or delete");
  CIRCULA_TRY(const auto body, body_of(call.request));
  CIRCULA_TRY(const auto version, query_number(call.request, "version", call.publisher.versions));
  CIRCULA_TRY(const auto id, folder_named(call.token, call.publisher, version));
  folders::FolderStore& store = site_.folders.of(seller);
  CIRCULA_TRY(const auto folder, store.folder(id));
  CIRCULA_TRY(const auto revisions,
              revisions_to_withdraw(store, *folder, text_at(body, "path"), number_at(body, "revision")));
  boost::json::object answer{{"revisions", boost::json::value_from(revisions)}};
  if (call.request.query_value("dry_run").value_or("0") != "0") return answer;
  CIRCULA_TRY(Closures(site_.config.store).withdraw(store, seller, id, revisions));
  site_.missing.search_soon();
  CIRCULA_TRY(uploads_of(seller).sweep(wall_seconds()));
  CIRCULA_TRY(measure(seller));
  answer["delivered"] = milestones_view(milestones_reached(call.uplink.client, seller, *folder, revisions));
  return answer;
}

Result<boost::json::object> Hosting::delete_uploads(const Call& call) {
  if (!call.publisher.is_executive)
    return error(Code::E_ROLE, "only an officer or CDO key can withdraw or delete");
  CIRCULA_TRY(const auto before, measure(call.publisher.seller));
  CIRCULA_TRY(uploads_of(call.publisher.seller).delete_all());
  CIRCULA_TRY(measure(call.publisher.seller));
  return boost::json::object{{"size_bytes", before.unused_bytes}};
}

}  // namespace circula::cli::connector
