#include "services/connector/publish.h"

#include <filesystem>

#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/nodes/metered_contracts.h"
#include "client/nodes/subjects.h"
#include "client/proofs/proven_fields.h"
#include "ledger/assets/product.pb.h"
#include "ledger/trade/monthly.h"
#include "services/connector/affected.h"

namespace circula::cli::connector {
namespace {

using ledger::ObjectKind;

// Each of these completes the publication, and returns whether its data is personal.
Result<bool> aim_at_contract(NodeClient& client, const PublishTarget& target, Publication& publication) {
  CIRCULA_TRY(const auto home, client.context().home());
  CIRCULA_TRY(const auto deal, prove_deal(client, target.id));
  if (deal.provider != home.settings.oid)
    return error(Code::E_ROLE,
                 UserMessage("you are not the seller of {}; select the seller's home", target.id));
  if (!deal.allows_files() || ledger::is_metered(*deal.milestone(1)))
    return error(Code::E_SCOPE_EXCEEDS, "the terms do not allow delivery as a file");
  publication.milestone = target.milestone == 0 && deal.milestone(2) == nullptr ? 1 : target.milestone;
  if (deal.milestone(publication.milestone) == nullptr)
    return error(Code::E_USAGE, UserMessage("{} has the milestones 1 to {}; choose one with --milestone",
                                            target.id, deal.contract.milestones_size()));
  return is_personal_title(client, deal.title, deal.title_version);
}

// 0 if there is no such product. One with a withheld title has no proof, but its buyers are still owed the data.
Result<std::uint32_t> product_versions(NodeClient& client, const ledger::ObjectId& id) {
  const auto proven = proven_fields<ledger::proto::ProductState>(client, ledger::product_key(id));
  if (proven) return *proven ? (*proven)->versions() : 0;
  if (proven.error().code != Code::E_WITHHELD) return proven.error();
  CIRCULA_TRY(const auto reported,
              read_subject<ledger::proto::ProductState>(client, ledger::product_key(id)));
  return reported.versions();
}

Result<bool> aim_at_product(NodeClient& client, const ledger::ObjectId& id, const PublishTarget& target,
                            Publication& publication) {
  CIRCULA_TRY(const auto versions, product_versions(client, id));
  if (versions == 0) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", target.id));
  if (target.version > versions)
    return error(Code::E_USAGE, UserMessage("{} has the versions 1 to {}; choose one with --product-version",
                                            target.id, versions));
  // A file belongs to one product version, because gates apply per version.
  publication.version = target.version == 0 ? versions : target.version;
  if (target.version == 0) {
    CIRCULA_TRY(check_no_stranded_buyers(client, target.id, versions));
  }
  return is_personal_title(client, id, publication.version);
}

Result<void> check_target_options(ObjectKind kind, const PublishTarget& target) {
  const bool is_title = kind == ObjectKind::kProduct || kind == ObjectKind::kAsset;
  if (!is_title && kind != ObjectKind::kCatalogue && kind != ObjectKind::kContract)
    return error(
        Code::E_USAGE,
        UserMessage(
            "a file cannot be published for {}; name a product, an asset, a catalogue entry or a contract",
            target.id));
  const char* const misplaced = target.version != 0 && kind != ObjectKind::kProduct      ? "--product-version"
                                : target.milestone != 0 && kind != ObjectKind::kContract ? "--milestone"
                                : !target.month.empty() && !is_title                     ? "--month"
                                : !target.date.empty() && !is_title                      ? "--date"
                                                                                         : nullptr;
  if (misplaced == nullptr) return {};
  return error(Code::E_USAGE, UserMessage("{} does not apply to {}; leave it out", misplaced, target.id));
}

Result<bool> aim(Names& names, const PublishTarget& target, Publication& publication) {
  CIRCULA_TRY(const auto name, ledger::parse_object_name(target.id));
  CIRCULA_TRY(check_target_options(name.kind, target));
  publication.period = target.date;
  if (!target.month.empty()) {
    CIRCULA_TRY(const auto month, billing_month(names, target.month));
    publication.period = ledger::month_key(month.from);
  }
  NodeClient& client = names.client();
  if (name.kind == ObjectKind::kContract) return aim_at_contract(client, target, publication);
  if (name.kind == ObjectKind::kProduct) return aim_at_product(client, name.id, target, publication);
  CIRCULA_TRY(const auto kind, subject_kind(target.id));
  CIRCULA_TRY(names.subject(kind + "/" + target.id));
  // The digest of shared data never reaches the ledger.
  return name.kind == ObjectKind::kAsset ? is_personal_title(client, name.id, 0) : false;
}

}  // namespace

Result<Publication> plan_publication(Names& names, const std::string& path, const PublishTarget& target) {
  CIRCULA_TRY(const auto size_bytes, file_bytes(path));
  if (size_bytes == 0)
    return error(Code::E_FILE, UserMessage("{} is empty; check the export that wrote it", path));
  Publication publication{std::filesystem::path(path).filename()};
  publication.size_bytes = size_bytes;
  CIRCULA_TRY(const bool is_personal, aim(names, target, publication));
  if (is_personal) {
    // One salt serves all buyers, so that the file is not hashed again for each order.
    CIRCULA_TRY(publication.salt, kept_salt(path + ".salt"));
  }
  return publication;
}

Result<Publication> plan_revision(Names& names, const folders::FolderStore& store,
                                  const PublishTarget& target) {
  Publication labels;
  CIRCULA_TRY(aim(names, target, labels));
  if (labels.milestone == 0) return labels;
  // A contract reads one folder, so a folder of its own would hide the revisions that it has from the product's.
  CIRCULA_TRY(const auto deal, prove_deal(names.client(), target.id));
  for (const auto& [n, delivery] : deal.deliveries) {
    if (delivery.is_folder() && deal.delivered_file(n) != nullptr && !store.knows(target.id))
      return error(Code::E_STATE,
                   UserMessage("{} already reads the product's folder; publish for the product, with "
                               "--date if the revision is for one milestone",
                               target.id));
  }
  return labels;
}

}  // namespace circula::cli::connector
