#include "cli/sale/sold_data.h"

#include <fmt/core.h>
#include <unistd.h>
#include <filesystem>

#include "cli/services/folder_commands.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "services/connector/publish.h"

namespace circula::cli {

Result<RecordInput> SoldData::scan_folder(
    bool follows_links, const std::function<Result<RecordInput>(const std::string&)>& apply) {
  const Home& home = run_.self().home;
  CIRCULA_TRY(folder_, folders::Source::scan(path_, home.path("digests"), follows_links));
  const std::string list = home.path(fmt::format("digests/{}.sha256sums", ::getpid()));
  CIRCULA_TRY(write_text(list, folders::format_sums(folder_->files)));
  auto record = apply(list);
  std::remove(list.c_str());
  if (record) record->body["description"].as_object()["size_bytes"] = folders::total_bytes(folder_->files);
  return record;
}

Result<void> SoldData::prepare(const std::string& product) {
  const Party& seller = run_.self();
  CIRCULA_TRY(config_, connector::read_config(seller.home, ""));
  CIRCULA_TRY(const auto published, folders::FolderStores(config_.store, {}).of(seller.oid()).ids(product));
  needs_publication_ =
      product.empty() || (!connector::Store(config_.store).knows(product) && published.empty());
  if (!needs_publication_ || folder_) return {};
  return connector::check_file_name(std::filesystem::path(path_).filename().string());
}

void SoldData::plan() const {
  if (!needs_publication_) return;
  if (!folder_)
    return run_.plan(
        tr("Copy the file into the connector's store, {}, for delivery to buyers.", config_.store));
  std::string text =
      tr("Sign the folder's first revision, and copy it into the connector's store, {}. Files: {}.",
         config_.store, folder_->files.size());
  if (const auto hidden = folders::hidden_paths(folder_->files); !hidden.empty())
    text += " " + tr("They include hidden files: {}.", connector::names_text(hidden));
  run_.plan(folder_->skipped.empty() ? text : text + " " + connector::skipped_text(folder_->skipped));
}

Result<void> SoldData::publish(const std::string& product) const {
  if (!needs_publication_) return {};
  if (folder_) {
    CIRCULA_TRY(connector::revise_own_folder(run_.names(), config_, *folder_, {product}, {}));
  } else {
    CIRCULA_TRY(const auto publication, connector::plan_publication(run_.names(), path_, {product}));
    CIRCULA_TRY(connector::Store(config_.store).publish(path_, product, publication));
  }
  Shell& shell = run_.self().shell;
  shell.terminal().note(shell.terminal().good() + " " +
                        (folder_ ? tr("Copy the folder into the connector's store")
                                 : tr("Copy the file into the connector's store")));
  return {};
}

std::string SoldData::advice(const std::string& product) const {
  const Shell& shell = run_.self().shell;
  if (config_.store.empty())
    return run_.advice(tr("Unless you have done so, publish the file that buyers receive:"),
                       shell.next_command({"connector", "publish", "FILE", "--for", short_id(product)}));
  if (!folder_)
    return run_.advice(tr("Keep the connector running, so that it delivers the file from {}:", config_.store),
                       shell.next_command({"connector", "run"}));
  return run_.advice(tr("Keep the connector running, so that it delivers the folder from {}:", config_.store),
                     shell.next_command({"connector", "run"})) +
         run_.advice(tr("After each change, publish the next revision:"),
                     shell.next_command({"connector", "publish", folder_->path, "--for", short_id(product)}));
}

}  // namespace circula::cli
