#include "services/connector/store.h"

#include <gmock/gmock.h>

#include "crypto/encoding.h"
#include "services/connector/courier.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::connector {
namespace {

namespace fs = std::filesystem;

class ConnectorStore : public ::testing::Test {
 protected:
  Publication publish(const std::string& content, Publication publication = {"a.csv"}) {
    ledger::test::write_text(scratch / "source", content);
    return store.publish(scratch / "source", product, std::move(publication)).value();
  }
  fs::path copy_of(const Publication& publication) const {
    fs::path path = scratch / ("store/files/" + crypto::to_hex(publication.sha256.view()));
    fs::permissions(path, fs::perms::owner_write, fs::perm_options::add);
    return path;
  }

  const ledger::test::ScratchDirectory scratch;
  Store store{scratch / "store"};
  const std::string product = "pd-0123456789abcdefghjkmnpqr0", contract = "ct-0123456789abcdefghjkmnpqr0";
};

TEST_F(ConnectorStore, keeps_each_publication_once_in_order_of_its_last_publishing) {
  const crypto::Digest salt = crypto::sha256("salt");
  publish("one");
  publish("two", {.name = "人员.csv", .version = 2, .period = "2026-03", .salt = salt});
  publish("one");
  const Publications all = store.publications(product).value();
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(std::tuple(all[0].name, all[0].version, all[0].period, all[0].size_bytes),
            std::tuple("人员.csv", 2U, "2026-03", 3U));
  EXPECT_EQ(all[0].digest, crypto::hmac_sha256(salt.view(), crypto::as_bytes("two")));
  EXPECT_EQ(all[1].digest, crypto::sha256("one"));
  EXPECT_EQ(ledger::test::read_text(copy_of(all[0])), "two");
  EXPECT_TRUE(store.publications(contract).value().empty());
}

TEST_F(ConnectorStore, opens_a_touched_file_but_not_a_changed_or_missing_one) {
  const Publication file = publish("one");
  fs::last_write_time(copy_of(file), fs::file_time_type::clock::now());
  EXPECT_TRUE(store.open(file));
  for (const char* content : {"one!", "two"}) {
    Store restarted(scratch / "store");
    ledger::test::write_text(copy_of(file), content);
    EXPECT_EQ(restarted.open(file).error().code, Code::E_DIGEST) << content;
  }
  EXPECT_TRUE(store.open(publish("one")));
  const fs::path copy = copy_of(file);
  fs::remove(copy);
  EXPECT_EQ(store.open(file).error().code, Code::E_DIGEST);
  fs::create_symlink(scratch / "source", copy);
  EXPECT_EQ(store.open(file).error().code, Code::E_DIGEST);
}

TEST_F(ConnectorStore, takes_no_path_from_an_id_or_a_name) {
  publish("one");
  EXPECT_FALSE(store.knows("../published/" + product));
  EXPECT_FALSE(store.publish(scratch / "source", "../x", {"a.csv"}));
  EXPECT_FALSE(store.save_revocation("../x", 1));
  for (const std::string& name : std::vector<std::string>{"", "..", ".bashrc", "a/b", "a\\b", "a\r\nb",
                                                          "\xFF", "a\u202Eb", std::string(201, 'a')})
    EXPECT_FALSE(check_file_name(name)) << name;
  EXPECT_TRUE(check_file_name("公交 到站 (2026).csv.gz"));
  EXPECT_EQ(service::attachment_named("价 \"1\".csv"),
            "attachment; filename=\"价 _1_.csv\"; filename*=UTF-8''%E4%BB%B7%20%221%22.csv");
}

TEST_F(ConnectorStore, keeps_revocations_and_refuses_a_damaged_one) {
  DamagedDeals damaged;
  EXPECT_TRUE(store.revocations(damaged).value().empty());
  ASSERT_TRUE(store.save_revocation(contract, 1'800'000'000));
  ledger::test::write_text(scratch / ("store/revocations/" + contract + ".new"), "20");
  EXPECT_THAT(store.revocations(damaged).value(),
              ::testing::ElementsAre(::testing::Pair(contract, 1'800'000'000)));
  ledger::test::write_text(scratch / ("store/revocations/" + contract), "");
  EXPECT_TRUE(store.revocations(damaged).value().empty());
  EXPECT_TRUE(damaged.contains(contract));
}

TEST(ConnectorFiles, are_chosen_by_milestone_then_month_then_version) {
  Deal deal;
  deal.title_version = 1;
  for (const char* deadline : {"2026-04-01", "2026-04-20", "2026-05-20"})
    deal.contract.add_milestones()->set_due_s(ledger::parse_time(deadline).value());
  Publications for_contract,
      for_title{{"old", 1}, {"base", 1}, {"other version", 2}, {"other version", 2, "2026-05"}};
  const auto chosen = [&] {
    std::string names;
    for (const std::uint32_t n : {1U, 2U, 3U})
      names += file_for_milestone(deal, n, for_contract, for_title).value_or(Publication{"-"}).name + " ";
    return names;
  };
  EXPECT_EQ(chosen(), "base - - ");
  for_title.insert(for_title.end(), {{"march", 1, "2026-03"}, {"april", 1, "2026-04"}});
  EXPECT_EQ(chosen(), "march april - ");
  for_contract.push_back({.name = "own", .milestone = 2, .digest = crypto::sha256("own")});
  EXPECT_EQ(chosen(), "march own - ");
  deal.deliveries[2].complete.mutable_content()->set_digest(std::string(crypto::sha256("own").text()));
  EXPECT_EQ(chosen(), "march - - ") << "a rejected file is not delivered again";
  for_contract.push_back({.name = "corrected", .milestone = 2});
  EXPECT_EQ(chosen(), "march corrected - ");
}

}  // namespace
}  // namespace circula::cli::connector
