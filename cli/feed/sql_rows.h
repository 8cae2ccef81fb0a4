// Converts changes and duties into rows of the tables in schema.sql.
#pragma once

#include <boost/json/array.hpp>
#include <map>
#include <string>
#include <string_view>

#include "cli/feed/change_reader.h"

namespace circula::cli {

struct SqlRows {
  std::string text;             // in the text format of COPY, with the columns in the order of schema.sql
  std::string_view key = {};    // the table's key column, if rows are replaced
  boost::json::array replaced;  // the keys of the rows to delete first
};

// By table. A table of current state gets only the last version of each subject in the page.
[[nodiscard]] std::map<std::string_view, SqlRows> sql_rows(const FeedPage& page);
[[nodiscard]] std::string duty_rows(const boost::json::array& duties);

}  // namespace circula::cli
