// The sample tables of generated products. Their rows are invented.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "demo/generator/generator_vocabulary.h"

namespace circula::cli {

struct SampleField {
  Bilingual name;
  std::string_view type;  // string, integer, number, boolean, date or datetime
  Bilingual description;
  std::string_view cells;               // separated by commas
  std::string_view chinese_cells = {};  // if they differ
};

[[nodiscard]] std::span<const SampleField> sample_fields(const SampleProduct& product);
// The first row has the names of the columns.
[[nodiscard]] std::vector<std::vector<std::string>> sample_rows(const SampleProduct& product,
                                                                Language language);
// The JSON document that the web UI shows on a product's page.
[[nodiscard]] std::string sample_table(const SampleProduct& product, Language language);

}  // namespace circula::cli
