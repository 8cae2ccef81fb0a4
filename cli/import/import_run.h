// Takes a sheet through every stage that the home's organisation can sign.
#pragma once

#include <set>

#include "cli/import/import_review.h"

namespace circula::cli::importing {

struct RunOptions {
  PlanOptions plan;
  std::string drafts_directory;
  bool only_checks = false;
  bool skips_invalid = false;
};

struct RunResult {
  SheetPlan plan;                                       // as of the end
  std::size_t sent = 0;                                 // successful records
  std::set<std::size_t> own_rows;                       // whose next step this organisation authors
  std::set<std::size_t> drafted_rows;                   // whose next step awaits cosigners
  std::map<std::string, std::set<std::string>> drafts;  // their files, by cosigner
  std::vector<Review> reviews;  // of the stages that were signed or, in a check, would be signed next
  bool is_check = false;
};

[[nodiscard]] Result<RunResult> run_import(Importer& importer, const imports::Kind& kind,
                                           const InputSheet& sheet, const RunOptions& options);

}  // namespace circula::cli::importing
