#include "client/text/typed_text.h"

#include <gtest/gtest.h>

namespace circula::cli::testing {
namespace {

TEST(PastedId, is_found_however_it_was_copied) {
  const std::pair<const char*, const char*> pasted[] = {
      {"as-7k2m4q", "as-7k2m4q"},
      {" as-7k2m4q\r\n", "as-7k2m4q"},
      {"AS-7K2M4Q", "as-7k2m4q"},
      {"\"as-7k2m4q\",", "as-7k2m4q"},
      {"\u201cas\u20117k2m4q\u201d", "as-7k2m4q"},
      {"\ufeffas-7k2m4q", "as-7k2m4q"},
      {"as-OIL234", "as-011234"},  // letters that ids do not have
      {"https://ledger.example.org/v1/subjects/asset/as-7k2m4q?view=1", "as-7k2m4q"},
      {"https://ledger.example.org/title/AS-7K2M4Q/", "as-7k2m4q"},
      {"https://ledger.example.org/v1/subjects/right/as-7k2m4q/O", "right/as-7k2m4q/O"},
      {"9131 0000 MA1F L5HN 02", "91310000MA1FL5HN02"},
      {"91310000ma1fl5hn02", "91310000MA1FL5HN02"},
      {"lei:98450000example00060", "lei:98450000EXAMPLE00060"},
      {"98450000EXAMPLE00060", "lei:98450000EXAMPLE00060"},
      {"fj\u20132023\u2013000042\u2013c", "FJ-2023-000042-C"},
      {"0F3A 9B77", "0f3a9b77"},
      {"https://ledger.example.org/v1/records/0f3a9b77/receipt", "0f3a9b77"},
  };
  for (const auto& [text, id] : pasted) EXPECT_EQ(pasted_id(text), id) << text;
}

TEST(TypedName, has_single_spaces_inside) {
  EXPECT_EQ(typed_name(" Bus\tGPS\u3000\u00a0data\r\n"), "Bus GPS data");
  EXPECT_EQ(typed_name("\xe4\xb8\x8a\xe6\xb5\xb7"), "\xe4\xb8\x8a\xe6\xb5\xb7");
  EXPECT_EQ(typed_name("\xff "), "\xff ");
}

TEST(PastedId, leaves_what_is_none) {
  for (const char* text : {"@vendor-b", "@Vendor B", "right/as-7k2m4q/O", "config/voters", "", "xy-7k2m4q",
                           "Bus GPS", "https://example.org/"}) {
    EXPECT_EQ(pasted_id(text), text);
  }
  EXPECT_EQ(pasted_id(" @vendor-b "), "@vendor-b");
  EXPECT_EQ(pasted_id("\xff"), "\xff");
}

}  // namespace
}  // namespace circula::cli::testing
