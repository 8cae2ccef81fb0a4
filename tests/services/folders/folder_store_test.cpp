#include "crypto/encoding.h"
#include "services/folders/backup.h"
#include "services/folders/uploads.h"
#include "tests/services/folders/folder_fixture.h"

namespace circula::cli::folders {
namespace {

using ledger::test::contents_of;

class Revisions : public FolderTest {
 protected:
  [[nodiscard]] std::string stored(const std::string& content) const {
    return store.directory() + "/files/" + crypto::to_hex(crypto::sha256(content).view());
  }
};

TEST_F(Revisions, form_a_chain_and_share_their_files) {
  const Files first{{"a/1.csv", "one"}, {"a/copy.csv", "one"}, {"empty", ""}},
      second{{"a/1.csv", "one"}, {" 2", "two"}};
  const Statement one = publish(first), two = publish(second);
  EXPECT_TRUE(follows(two, one));
  EXPECT_EQ(publish(second).digest, two.digest);
  EXPECT_EQ(served(store, one), first);
  EXPECT_EQ(served(store, two), second);
  EXPECT_EQ(contents_of(store.directory() + "/files").size(), 3U);
}

TEST_F(Revisions, date_a_change_later_even_if_the_clock_stands_still) {
  publish({{"changed", "one"}, {"same", "x"}});
  const FileList files = store.files(publish({{"changed", "two"}, {"same", "x"}})).value();
  EXPECT_EQ(std::pair(files[0].modified_s, files[1].modified_s), std::pair(now_s + 1, now_s));
}

TEST_F(Revisions, do_not_appear_if_the_source_changes_or_shrinks) {
  publish({{"a", "1111"}, {"b", "2222"}, {"c", "3333"}});
  const auto refusal = [&](const Revising& next) {
    return revise(store, next, [this] { return now_s; }).error().detail.text();
  };
  for (const Files& change :
       {Files{{"a", "6666"}}, Files{{"a", "6"}}, Files{{"b", "longer"}}, Files{{"new", ""}}}) {
    const Revising next = revising({{"a", "5555"}, {"b", "2222"}}).value();
    std::filesystem::remove_all(stored("5555"));
    write("source", change);
    EXPECT_THAT(refusal(next), ::testing::HasSubstr("changed while"));
  }
  Revising shrunk = revising({{"a", "111122223333"}}).value();
  shrunk.allows_shrink = false;
  EXPECT_THAT(refusal(shrunk), ::testing::HasSubstr("--allow-shrink"));
  EXPECT_EQ(store.folder(id).value()->chain.newest(), 1U);
}

TEST_F(Revisions, are_repaired_by_publishing_again) {
  const Statement only = publish({{"a", "one"}});
  std::filesystem::remove(stored("one"));
  ledger::test::write_text(stored("one"), "two");
  EXPECT_EQ(store.check_complete(only).error().code, Code::E_DIGEST);
  EXPECT_EQ(publish({{"a", "one"}}).n, 1U);
  EXPECT_EQ(served(store, only), (Files{{"a", "one"}}));
}

TEST_F(Revisions, refuse_a_gap_in_the_statements) {
  for (const char* content : {"1", "2", "3"}) publish({{"a", content}});
  std::filesystem::remove(store.statement_path(id, 2));
  EXPECT_EQ(FolderStores(scratch / "store", {}).of(kSeller).folder(id).error().code, Code::E_FILE);
}

TEST_F(Revisions, lose_only_their_own_files_when_pruned_and_so_does_the_backup) {
  publish({{"a", "personal"}, {"b", "kept"}});
  ASSERT_EQ(back_up(scratch / "store", {}, scratch / "backup").value().files, 2U);
  const Statement second = publish({{"b", "kept"}, {"c", "new"}});
  EXPECT_EQ(store.prune(id, 2).value().size_bytes, 8U);
  EXPECT_EQ(back_up(scratch / "store", {}, scratch / "backup").value().files, 1U);
  ASSERT_TRUE(restore(scratch / "backup", scratch / "restored", [] { return Result<void>(); }));
  EXPECT_EQ(contents_of(scratch / "restored/folders"), contents_of(scratch / "store/folders"));
  EXPECT_FALSE(std::filesystem::exists(stored("personal")));
  EXPECT_EQ(served(store, second), (Files{{"b", "kept"}, {"c", "new"}}));
  EXPECT_EQ(store.folder(id).value()->chain.first(), 1U);
  EXPECT_FALSE(restore(scratch / "backup", scratch / "restored", [] { return Result<void>(); }));
}

TEST_F(Revisions, are_not_backed_up_silently_without_a_lost_file) {
  publish({{"a", "one"}, {"b", "two"}});
  std::filesystem::remove(stored("one"));
  EXPECT_THAT(back_up(scratch / "store", {}, scratch / "backup").value().damaged,
              ::testing::ElementsAre(stored("one")));
}

TEST_F(Revisions, stay_in_a_backup_that_the_store_contradicts) {
  publish({{"a", "one"}});
  ASSERT_TRUE(back_up(scratch / "store", {}, scratch / "backup"));
  const auto saved = contents_of(scratch / "backup");
  std::filesystem::remove_all(store.directory());
  EXPECT_EQ(back_up(scratch / "store", {}, scratch / "backup").error().code, Code::E_STATE);
  publish({{"a", "two"}});
  EXPECT_EQ(back_up(scratch / "store", {}, scratch / "backup").error().code, Code::E_STATE);
  EXPECT_EQ(contents_of(scratch / "backup"), saved);
  EXPECT_FALSE(back_up(scratch / "store", {}, scratch / "store/inside"));
  EXPECT_FALSE(back_up(scratch / "store", {}, scratch / "source"));
}

TEST_F(Revisions, are_uploaded_in_parts_across_a_restart) {
  const Quota quota{1 << 20, 1 << 20};
  const Revising next = revising({{"a", "abcdef"}, {"empty", ""}}).value();
  const std::string statement = next.sign(*next.draft(nullptr, false).value(), now_s).value(),
                    sums = format_sums(next.source.files);
  const StoredFile file{crypto::sha256("abcdef"), 6};
  EXPECT_EQ(Uploads(store, quota).append(file, 0, crypto::as_bytes("abc")).value(), 3U);
  Uploads restarted(store, quota);
  EXPECT_EQ(restarted.plan({file}).value().at(file.sha256), 3U);
  EXPECT_EQ(restarted.publish(statement, sums).error().code, Code::E_NOT_FOUND);
  EXPECT_EQ(restarted.append(file, 2, crypto::as_bytes("cdef")).error().code, Code::E_CONFLICT);
  EXPECT_EQ(restarted.append(file, 3, crypto::as_bytes("defg")).error().code, Code::E_REQUEST);
  EXPECT_EQ(restarted.append(file, 3, crypto::as_bytes("xyz")).error().code, Code::E_DIGEST);
  EXPECT_EQ(restarted.append(file, 0, crypto::as_bytes("abcdef")).value(), 6U);
  for (int repeated = 0; repeated < 2; ++repeated) ASSERT_TRUE(restarted.publish(statement, sums));
  EXPECT_EQ(served(store, parse_statement(statement).value()), (Files{{"a", "abcdef"}, {"empty", ""}}));
}

TEST_F(Revisions, count_small_and_abandoned_uploads_until_they_expire) {
  Uploads uploads(store, {2 * 4096, 100});
  const auto begin = [&](const std::string& name) {
    return uploads.append({crypto::sha256(name), 2}, 0, crypto::as_bytes("x"));
  };
  EXPECT_EQ(uploads.plan({{{}, 101}}).error().code, Code::E_LIMIT);
  ASSERT_TRUE(begin("a") && begin("b"));
  ASSERT_TRUE(uploads.sweep(service::wall_seconds() + 6 * ledger::kSecondsPerDay));
  EXPECT_EQ(begin("c").error().code, Code::E_LIMIT);
  ASSERT_TRUE(uploads.sweep(service::wall_seconds() + 8 * ledger::kSecondsPerDay));
  EXPECT_TRUE(begin("c"));
}

}  // namespace
}  // namespace circula::cli::folders
