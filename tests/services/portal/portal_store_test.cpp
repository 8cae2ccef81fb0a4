#include <gmock/gmock.h>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "services/portal/backup.h"
#include "services/portal/erasure.h"
#include "services/portal/notices.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::portal {
namespace {

class PortalStore : public ::testing::Test {
 protected:
  // Returns the file's name. Unless `commits`, the transaction fails after the file is written.
  std::string upload(const std::string& uploader, const std::string& content, bool commits = true) {
    std::string name = crypto::to_hex(crypto::sha256(content).view());
    const auto done = store->write([&](Sql& sql) -> Result<void> {
      CIRCULA_TRY(store->files().add(crypto::as_bytes(content)));
      sql.run("INSERT INTO uploads VALUES (?1, ?2, ?1, ?3, 'name of ' || ?4, '', 0)", name, uploader,
              content.size(), content);
      if (!commits) sql.run("INSERT INTO uploads SELECT * FROM uploads");
      return {};
    });
    EXPECT_EQ(done.has_value(), commits);
    return name;
  }
  void erase(int (*rows)(Sql&, const std::string&), const std::string& id) {
    EXPECT_GT(store->write([&](Sql& sql) -> Result<int> { return rows(sql, id); }).value(), 0);
    store->purge(Store::Waits::kYes).value();
  }
  std::string all_bytes() const {
    std::string bytes;
    for (const auto& file : std::filesystem::recursive_directory_iterator(scratch / "store")) {
      if (file.is_regular_file()) bytes += ledger::test::read_text(file.path());
    }
    return bytes;
  }

  const ledger::test::ScratchDirectory scratch;
  const StoreOwner owner{"chain", "exchange"};
  const std::unique_ptr<Store> store = Store::open(scratch / "store", owner).value();
};

TEST_F(PortalStore, erases_a_file_without_trace_once_nobody_has_it) {
  upload("a", "shared paper");
  upload("b", "shared paper");
  const std::string name = upload("b", "other paper");
  erase([](Sql& sql, const std::string& oid) { return sql.run("DELETE FROM uploads WHERE owner = ?", oid); },
        "a");
  EXPECT_EQ(store->files().names().value().size(), 2U);
  erase(&erase_document, name);
  EXPECT_EQ(all_bytes().find("other paper"), std::string::npos);
  EXPECT_NE(all_bytes().find("name of shared paper"), std::string::npos);
}

TEST_F(PortalStore, rolls_back_a_failed_upload_and_removes_its_file_later) {
  const std::string kept = upload("a", "one");
  upload("a", "two", false);
  store->remove_orphans().value();
  EXPECT_EQ(store->files().names().value(), std::vector{kept});
}

TEST_F(PortalStore, refuses_another_owner_and_a_newer_schema) {
  EXPECT_EQ(Store::open(scratch / "store", {"other", "exchange"}).error().code, Code::E_CHAIN);
  EXPECT_EQ(Store::open(scratch / "store", {"chain", "other"}).error().code, Code::E_CHAIN);
  store->write([](Sql& sql) -> Result<int> { return sql.run("PRAGMA user_version = 99"); }).value();
  EXPECT_EQ(Store::open(scratch / "store", owner).error().code, Code::E_FORMAT_VERSION);
}

TEST_F(PortalStore, marks_notices_as_possible_repeats_only_in_a_restored_copy) {
  const auto marks_after_a_notice = [](Store& queue) {
    return queue
        .write([](Sql& sql) -> Result<std::vector<std::string>> {
          if (sql.run("INSERT OR IGNORE INTO recipients (party, name, language) VALUES ('a', 'A', 'en')") !=
              0)
            add_channel(sql, "a", "mail", "a@example.org", "");
          notify(sql, "a", decision_notice(true));
          return sql.texts("SELECT maybe_sent FROM notices");
        })
        .value();
  };
  EXPECT_THAT(marks_after_a_notice(*store), ::testing::ElementsAre("0"));
  copy_store(Source::kStore, scratch / "store", scratch / "copy", owner).value();
  EXPECT_THAT(marks_after_a_notice(*Store::open(scratch / "copy", owner).value()),
              ::testing::ElementsAre("1", "1"));
  EXPECT_THAT(marks_after_a_notice(*store), ::testing::ElementsAre("0", "0"));
}

TEST_F(PortalStore, is_copied_without_its_damaged_files) {
  const std::string name = upload("a", "one");
  EXPECT_EQ(copy_store(Source::kStore, scratch / "store", scratch / "backup", owner).value().documents, 1);
  EXPECT_EQ(copy_store(Source::kStore, scratch / "store", scratch / "backup", owner).error().code,
            Code::E_FILE);
  EXPECT_EQ(copy_store(Source::kBackup, scratch / "backup", scratch / "restored", owner).value().documents,
            1);
  EXPECT_EQ(ledger::test::read_text(scratch / ("restored/files/" + name)), "one");
  std::filesystem::remove(scratch / ("backup/files/" + name));
  ledger::test::write_text(scratch / ("backup/files/" + name), "two");
  EXPECT_EQ(
      copy_store(Source::kBackup, scratch / "backup", scratch / "damaged", owner).value().damaged.size(), 1U);
  EXPECT_TRUE(std::filesystem::is_empty(scratch / "damaged/files"));
}

}  // namespace
}  // namespace circula::cli::portal
