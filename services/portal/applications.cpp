#include "services/portal/applications.h"

#include <fmt/format.h>

#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "ledger/members/identity.pb.h"
#include "node/runtime/clock.h"
#include "services/portal/account_form.h"
#include "services/portal/account_log.h"
#include "services/portal/erasure.h"
#include "services/portal/mailed_codes.h"
#include "services/portal/notices.h"
#include "services/portal/uploads.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kApplicationLifetimeMs = 30 * kDayMs;

Application application_in(const SQLite::Statement& row) {
  boost::system::error_code failed;
  return {text_in(row, "id"),          text_in(row, "kind"),
          text_in(row, "oid"),         text_in(row, "reviewer"),
          text_in(row, "status"),      text_in(row, "reason"),
          text_in(row, "licence"),     object_in(boost::json::parse(text_in(row, "form"), failed)),
          number_in(row, "created_ms")};
}

std::optional<Application> find_application(Sql& sql, const std::string& id) {
  auto row = sql.query("SELECT * FROM applications WHERE id = ?", id);
  return row.executeStep() ? std::optional(application_in(row)) : std::nullopt;
}

boost::json::object application_view(Sql& sql, const Application& application) {
  boost::json::object view = application.form;
  view.insert({{"id", application.id},
               {"kind", application.kind},
               {"oid", application.oid},
               {"reviewer", application.reviewer},
               {"status", application.status}});
  put_time(view, "created", application.created_ms);
  if (!application.reason.empty()) view["reason"] = application.reason;
  if (!application.licence.empty())
    view["licence"] =
        document_view(sql, application.licence, find_upload(sql, application.licence, application.id));
  return view;
}

void approve(const Config& config, Sql& sql, const Application& application) {
  const std::string &id = application.id, &oid = application.oid;
  sql.run("UPDATE applications SET status = 'approved', reason = '' WHERE id = ?", id);
  for (const boost::json::value& item : array_at(application.form, "keys")) {
    const boost::json::object& key = object_in(item);
    if (const std::string name = text_at(key, "name"); !name.empty())
      sql.run("INSERT OR IGNORE INTO key_names VALUES (?, ?, ?)", oid, text_at(key, "public_key"), name);
  }
  notify(sql, id, decision_notice(true, has_account(config, sql, id)));
  if (application.kind != "join") return;
  sql.run(
      "INSERT OR IGNORE INTO uploads SELECT digest, ?, sha256, size_bytes, name, salt, 1 FROM uploads WHERE "
      "owner = ?",
      oid, id);
  if (sql.run("INSERT OR IGNORE INTO recipients (party, name, language) VALUES (?, ?, ?)", oid,
              text_at(object_at(application.form, "profile"), "name"),
              text_at(application.form, "language")) == 0)
    return;
  for (const std::string& address : sql.texts("SELECT address FROM channels WHERE party = ?", id))
    add_channel(sql, oid, kMail, address, "");
}

// What only the ledger can tell.
Result<void> check_applicant(const Call& call, const ApplicationForm& form) {
  if (!call.caller.registered_for.empty())
    return error(Code::E_KEY_REUSED, "this key is already registered; sign in with it, or create another");
  if (form.kind != "key" && !call.site.is_exchange)
    return error(Code::E_ROLE, "this portal's operator is not an exchange; apply at your exchange's portal");
  const auto organisation = call.read<ledger::proto::OrgState>("org/" + form.oid);
  if (!organisation && organisation.error().code != Code::E_NOT_PARTY) return organisation.error();
  if (form.kind == "join" && organisation)
    return error(
        Code::E_ORG_EXISTS,
        UserMessage("{} is already a member; ask its officer for a key, or request key recovery", form.oid),
        "oid");
  if (form.kind != "join" && (!organisation || organisation->status() == ledger::proto::ORG_STATUS_EXITED))
    return error(Code::E_NOT_FOUND,
                 UserMessage("{} is not a member; check the code, or apply to join", form.oid), "oid");
  if (!form.details.contains("replaces")) return {};
  const auto lost = call.read<ledger::proto::KeyState>("key/" + text_at(form.details, "replaces"));
  if (!lost && lost.error().code != Code::E_NOT_PARTY) return lost.error();
  if (lost && lost->oid() == form.oid) return {};
  return error(Code::E_NOT_FOUND, UserMessage("the key to replace is not a key of {}", form.oid), "replaces");
}

Result<void> check_queue(const Site& site, Sql& sql, const ApplicationForm& form, const std::string& id,
                         const std::string& reviewer) {
  // Applicants with a confirmed mailbox have queues of their own.
  const auto pending = [&](const std::optional<std::string>& of) {
    return sql.number(
        "SELECT count(*) FROM applications WHERE status = 'pending' AND id != ?1 AND (?2 IS NULL OR reviewer "
        "= ?2) AND ifnull(form ->> 'site', 0) = ?3",
        id, of, form.details.contains("site"));
  };
  // Strangers must not block the reset of a password. An approved account has at most one such application.
  const bool replaces_account = !array_at(form.details, "revokes").empty();
  if (!replaces_account &&
      (pending(reviewer) >= (reviewer == site.oid ? 1000 : 50) || pending(std::nullopt) >= 5000))
    return exceeded("too many applications await review; contact the reviewer", kHourMs);
  // Members keep some space for their documents, whatever applicants send.
  return check_space(site, site.config.reserve_bytes + form.licence.size());
}

Error already_approved() { return error(Code::E_STATE, "the application has been approved"); }

Result<Application> save_application(Site& site, Sql& sql, const std::string& id,
                                     const ApplicationForm& form) {
  const std::string& reviewer = form.kind == "key" ? form.oid : site.oid;
  const auto earlier = find_application(sql, id);
  if (earlier && earlier->status == "approved" && form.details.contains("site")) return already_approved();
  // Its thread must not pass to another reviewer.
  if (earlier && earlier->reviewer != reviewer)
    return error(Code::E_STATE, "this key has an application to another reviewer; withdraw that one first");
  CIRCULA_TRY(check_queue(site, sql, form, id, reviewer));
  sql.run("DELETE FROM uploads WHERE owner = ?", id);
  Upload licence{id, form.licence_name};
  if (!form.licence.empty()) {
    CIRCULA_TRY(licence, describe_upload(licence, form.licence));
    CIRCULA_TRY(add_upload(site, sql, licence, form.licence));
  }
  sql.run("INSERT OR REPLACE INTO applications VALUES (?, ?, ?, ?, 'pending', '', ?, ?, ?, ?)", id, form.kind,
          form.oid, reviewer, licence.digest, boost::json::serialize(form.details), now_ms(),
          now_ms() + kApplicationLifetimeMs);
  sql.run("DELETE FROM recipients WHERE party = ?", id);
  sql.run("INSERT INTO recipients (party, name, language) VALUES (?, '', ?)", id,
          text_at(form.details, "language"));
  // The address is unconfirmed, so it gets nothing before the reviewer acts.
  if (!site.config.mail.url.empty())
    add_channel(sql, id, kMail, text_at(object_at(form.details, "contact"), "email"), "");
  if (!earlier || earlier->status != "pending") notify(sql, reviewer, application_notice(id, form.kind));
  return *find_application(sql, id);
}

Answer post_application(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"kind", "oid", "keys", "replaces", "profile", "licence", "contact",
                                          "language", "account", "tokens", "listing"},
                                         kLicenceBytesMax / 2 * 3));
  CIRCULA_TRY(auto form, parse_application(call, body));
  CIRCULA_TRY(check_applicant(call, form));
  CIRCULA_TRY(const auto account, check_account_form(call, body, form));
  const std::string &id = call.caller.key,
                    mail = node::lower_case(text_at(object_at(form.details, "contact"), "email"));
  const auto save = [&](Sql& sql) -> Answer {
    CIRCULA_TRY(account ? create_account(call.site, sql, id, form, *account) : keep_account(sql, id, form));
    // Only its reader can spend a mailbox's quota, so neighbours cannot block a customer.
    CIRCULA_TRY(call.site.application_quota.take(
        form.details.contains("site") ? mailbox_of(mail) : call.request.remote, node::mono_ms()));
    CIRCULA_TRY(const auto application, save_application(call.site, sql, id, form));
    return json_response(application_view(sql, application), 201);
  };
  return account ? write_attempt(call, {"application", account->device, mail}, save)
                 : call.site.store.write(save);
}

Answer list_applications(const Call& call) {
  const std::string member = call.request.query_value("member").value_or("");
  return call.site.store.read([&](Sql& sql) -> Answer {
    boost::json::array views;
    for (auto row =
             sql.query("SELECT * FROM applications WHERE status = ?1 AND reviewer = ?2 AND ?3 IN ('', oid) "
                       "ORDER BY created_ms",
                       member.empty() ? "pending" : "approved", call.caller.oid, member);
         row.executeStep();)
      views.push_back(application_view(sql, application_in(row)));
    return json_response({{"applications", std::move(views)}});
  });
}

Answer get_application(const Call& call) {
  CIRCULA_TRY(const auto application, readable_application(call, call.request.params.at("id")));
  return call.site.store.read(
      [&](Sql& sql) -> Answer { return json_response(application_view(sql, application)); });
}

Answer refuse_application(const Call& call) {
  CIRCULA_TRY(auto application, readable_application(call, call.request.params.at("id")));
  if (call.caller.oid != application.reviewer)
    return error(Code::E_ROLE, "only the reviewer can refuse an application");
  CIRCULA_TRY(refuse_device_key(call));
  CIRCULA_TRY(const auto body, call.body({"reason"}));
  CIRCULA_TRY(application.reason, text_of(body, "reason", 500, Text::kLines));
  if (application.reason.empty())
    return error(Code::E_REQUEST, UserMessage("{} is required", "reason"), "reason");
  return call.site.store.write([&](Sql& sql) -> Answer {
    if (sql.run(
            "UPDATE applications SET status = 'refused', reason = ? WHERE id = ? AND status != 'approved'",
            application.reason, application.id) == 0)
      return already_approved();
    prolong_application(sql, application.id);
    if (std::exchange(application.status, "refused") == "pending")
      notify(sql, application.id, decision_notice(false, has_account(call.site.config, sql, application.id)));
    return json_response(application_view(sql, application));
  });
}

Answer withdraw_application(const Call& call) {
  CIRCULA_TRY(const auto application, readable_application(call, call.request.params.at("id")));
  if (call.caller.key != application.id)
    return error(Code::E_ROLE, "only the applicant can withdraw an application");
  if (application.status == "approved") return already_approved();
  CIRCULA_TRY(
      call.site.store.write([&](Sql& sql) -> Result<int> { return erase_application(sql, application.id); }));
  CIRCULA_TRY(call.site.store.purge(Store::Waits::kNo));
  return no_content();
}

}  // namespace

Result<Application> readable_application(const Call& call, const std::string& id) {
  const Caller& caller = call.caller;
  if (caller.key != id) {
    CIRCULA_TRY(call.require(Need::kMember));
  }
  const auto stored = [&] {
    return call.site.store.read([&](Sql& sql) -> Result<Application> {
      auto found = find_application(sql, id);
      if (!found && caller.key == id)
        return error(Code::E_NOT_FOUND, "this key has no application; it may have expired or been withdrawn");
      if (found && (caller.key == id || caller.oid == found->reviewer ||
                    (caller.oid == found->oid && found->status == "approved")))
        return std::move(*found);
      return not_party();
    });
  };
  auto application = stored();
  if (!application || application->status == "approved" || caller.key == id) return application;
  CIRCULA_TRY(const auto answer,
              api::as<api::Readers>(call.site.nodes.get_or_recent("/v1/readers?keys=" + id)));
  for (const auto& key : answer.keys()) {
    CIRCULA_TRY(settle_application(call.site, id, key.oid()));
  }
  return stored();
}

Result<void> settle_application(Site& site, const std::string& id, const std::string& registered_for) {
  if (registered_for.empty()) return {};
  return site.store.write([&](Sql& sql) -> Result<void> {
    const auto application = find_application(sql, id);
    if (application && application->status != "approved" && application->oid == registered_for)
      approve(site.config, sql, *application);
    return {};
  });
}

Result<void> settle_applications(Site& site, Nodes& nodes) {
  constexpr std::size_t kKeysPerRequest = 64;
  CIRCULA_TRY(const auto ids, site.store.read([](Sql& sql) -> Result<std::vector<std::string>> {
    return sql.texts("SELECT id FROM applications WHERE status IN ('pending', 'refused')");
  }));
  for (std::size_t at = 0; at < ids.size(); at += kKeysPerRequest) {
    const auto batch = std::span(ids).subspan(at, std::min(kKeysPerRequest, ids.size() - at));
    CIRCULA_TRY(const auto answer,
                api::as<api::Readers>(nodes.get(fmt::format("/v1/readers?keys={}", fmt::join(batch, ",")))));
    for (const auto& key : answer.keys()) {
      CIRCULA_TRY(settle_application(site, key.public_key(), key.oid()));
    }
  }
  return site.store.write([](Sql& sql) -> Result<void> {
    for (const std::string& id :
         sql.texts("SELECT id FROM applications WHERE status IN ('pending', 'refused') AND expires_ms < ?",
                   now_ms()))
      erase_application(sql, id);
    return {};
  });
}

void prolong_application(Sql& sql, const std::string& id) {
  sql.run("UPDATE applications SET expires_ms = ? WHERE id = ?", now_ms() + kApplicationLifetimeMs, id);
}

std::vector<PortalRoute> application_routes() {
  return {{node::Method::post, "/v1/applications", Need::kKey, &post_application},
          {node::Method::get,
           "/v1/applications",
           Need::kMember,
           &list_applications,
           {{"member", "the organisation whose approved applications to list"}}},
          {node::Method::get, "/v1/applications/{id}", Need::kKey, &get_application},
          {node::Method::post, "/v1/applications/{id}/refusal", Need::kWriter, &refuse_application},
          {node::Method::delete_, "/v1/applications/{id}", Need::kKey, &withdraw_application}};
}

}  // namespace circula::cli::portal
