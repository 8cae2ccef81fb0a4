#include "node/imports/transfer_reference.h"

#include <gtest/gtest.h>

#include "ledger/format/subject_key.h"

namespace circula::node::imports {
namespace {

ledger::ObjectId sample_payout() {
  return *ledger::parse_object_id(ledger::ObjectKind::kPayout, "po-0123456789abcdefghjkmnpqrw");
}

TEST(TransferReference, is_the_start_of_the_id_in_capitals) {
  EXPECT_EQ(transfer_reference(sample_payout()), "PO0123456789ABCDEF");
}

TEST(TransferReference, is_found_however_a_bank_writes_it) {
  const std::vector<QuotedPayout> wanted{{"PO0123456789ABCDEF", "payout/00443214c74254b635cf"}};
  EXPECT_TRUE(ledger::payout_key(sample_payout()).starts_with(wanted[0].key_prefix));
  for (const char* text : {"PO0123456789ABCDEF", "退汇：户名不符PO0123456789ABCDEF20260531",
                           "po 0123 4567\n89ab cdef", "ＰＯ０１２３456789ABCDEF", "POS REPO0123456789ABCDEF",
                           "po-0123456789abcdefghjkmnpqrw", "PO0123456789ABCDEF/PO0123456789ABCDEF"})
    EXPECT_EQ(quoted_payouts(text), wanted) << text;
  EXPECT_EQ(quoted_payouts("PO0123456789ABCDEF PO0123456789ABCDEG").size(), 2U);
}

TEST(TransferReference, is_not_guessed_from_a_damaged_text) {
  for (const char* text : {"", "PO", "PO0123456789ABCDE", "POO123456789ABCDEF", "0123456789ABCDEF",
                           "PO01234567,89ABCDEF", "PO0123456789ABCDE货款"})
    EXPECT_TRUE(quoted_payouts(text).empty()) << text;
}

}  // namespace
}  // namespace circula::node::imports
