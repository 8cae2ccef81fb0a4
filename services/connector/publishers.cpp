#include "services/connector/publishers.h"

#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "client/proofs/proven_fields.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/members/identity.h"

namespace circula::cli::connector {
namespace {

namespace proto = ledger::proto;

Error sensitive_data() {
  return error(Code::E_TERMS,
               "personal data and data of grade 5 are not hosted; run a connector of your own");
}

Result<void> check_hosted_member(const Site& site, NodeClient& client, const std::string& seller) {
  CIRCULA_TRY(const auto member, read_subject<proto::OrgState>(client, ledger::org_key(seller)));
  if (member.status() != proto::ORG_STATUS_ACTIVE || member.suspending_exchange() == site.oid())
    return error(Code::E_ORG_SUSPENDED, "your organisation is suspended or has left; contact the exchange");
  if (member.admitted_by().empty() || member.admitted_by() == site.oid() ||
      site.config.hosting.quotas.contains(seller))
    return {};
  return error(Code::E_ROLE, "this exchange hosts only its own members; ask it for a quota");
}

// Returns the number of its versions. Its maker can publish before any right is certified.
Result<std::uint32_t> check_hosted_product(NodeClient& client, const std::string& seller,
                                           const std::string& id) {
  CIRCULA_TRY(const auto product, read_subject<proto::ProductState>(client, "product/" + id));
  if (product.maker() != seller) {
    const auto right = read_subject<proto::RightState>(client, "right/" + id + "/O");
    if (!right && !is_absence(right.error())) return right.error();
    if (!right || ledger::held_ppm(*right, seller) == 0)
      return error(Code::E_ROLE, UserMessage("you neither made {} nor hold its right to operate", id));
  }
  if (product.grade() >= ledger::kGradeImportant) return sensitive_data();
  CIRCULA_TRY(const auto answer, api::as<api::Restrictions>(client.get("/v1/restrictions?of=product/" + id)));
  for (const auto& restriction : answer.restrictions()) {
    CIRCULA_TRY(check_allowed(restriction));
  }
  return product.versions();
}

// A device's key is a system key too, so only one that the seller has named may publish.
Result<void> check_named(folders::FolderStore& store, const Token& token) {
  CIRCULA_TRY(const auto ids, store.ids(token.subject));
  if (!ids.empty()) {
    CIRCULA_TRY(const auto folder, store.folder(ids.back()));
    if (folder->chain.all().back().labels.publisher == token.key) return {};
  }
  return error(Code::E_ROLE,
               "this key may not publish; use a CDO key, or name a system key by publishing once with a "
               "CDO key and --publisher");
}

}  // namespace

Result<Publisher> admit_publisher(Site& site, NodeClient& client, const Token& token) {
  CIRCULA_TRY(const auto answer,
              api::as<api::Entitlements>(ask_entitlements(client, {}, {&token.key, 1}, Freshness::kLatest)));
  CIRCULA_TRY(check_allowed(answer.keys().front()));
  CIRCULA_TRY(const auto key, proven_fields<proto::KeyState>(client, ledger::key_key(token.key)));
  if (!key) return contradicted_node();
  Publisher publisher{key->oid(),
                      key->usage() == proto::KEY_USAGE_CDO || key->usage() == proto::KEY_USAGE_OFFICER};
  CIRCULA_TRY(check_hosted_member(site, client, publisher.seller));
  if (token.subject.starts_with("pd-")) {
    CIRCULA_TRY(publisher.versions, check_hosted_product(client, publisher.seller, token.subject));
  } else if (token.subject != publisher.seller) {
    return error(Code::E_ROLE, "the token's sub must be the full id of a product, or the seller's code");
  }
  if (!publisher.is_executive) {
    CIRCULA_TRY(check_named(site.folders.of(publisher.seller), token));
  }
  return publisher;
}

Result<void> check_hostable(NodeClient& client, const folders::FolderId& id) {
  CIRCULA_TRY(const auto name, ledger::parse_object_name(id.id));
  CIRCULA_TRY(const bool is_personal, is_personal_title(client, name.id, id.version));
  return is_personal ? sensitive_data() : Result<void>();
}

}  // namespace circula::cli::connector
