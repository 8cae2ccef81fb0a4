// The file or folder that `circula sell` copies into the connector's store, and the seller's remaining part in delivery.
#pragma once

#include "cli/sale/sale_run.h"
#include "services/connector/config.h"
#include "services/folders/revising.h"

namespace circula::cli {

class SoldData {
 public:
  SoldData(SaleRun& run, std::string path) : run_(run), path_(std::move(path)) {}

  // Reads a directory, and returns the application whose content is its list of files.
  [[nodiscard]] Result<RecordInput> scan_folder(
      bool follows_links, const std::function<Result<RecordInput>(const std::string& list)>& apply);
  [[nodiscard]] bool is_folder() const { return folder_.has_value(); }

  // Finds out whether the store lacks the data. `product` is empty until it is registered. Data that the seller has
  // published since then is never replaced.
  [[nodiscard]] Result<void> prepare(const std::string& product);
  void plan() const;
  [[nodiscard]] Result<void> publish(const std::string& product) const;
  [[nodiscard]] std::string advice(const std::string& product) const;

 private:
  SaleRun& run_;
  std::string path_;
  std::optional<folders::Source> folder_;
  connector::Config config_;  // has no store before prepare()
  bool needs_publication_ = false;
};

}  // namespace circula::cli
