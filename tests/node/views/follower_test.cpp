// What the views of a node are told, and when their rows are made again.
#include "node/views/follower.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <set>
#include <thread>

#include "ledger/members/identity.pb.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/fake_backend.h"

namespace circula::node::views {
namespace {

using ledger::testing::TestChain;

// Keeps the newest version of each organisation, and counts what it is told.
class Organisations final : public View {
 public:
  explicit Organisations(std::string version) : version_(std::move(version)) {}
  std::string_view version() const override { return version_; }
  bool follows(ledger::SubjectKind kind) const override { return kind == ledger::SubjectKind::kOrg; }
  ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override {
    if (++told == 1) std::this_thread::sleep_for(first_takes);
    ledger::assume(change.key != faults_on, "a planted fault");
    newest_ms = change.time_ms().value();
    const std::string row = "t" + change.key;
    rows.publish(crypto::as_bytes(row), ledger::Bytes{static_cast<std::uint8_t>(change.subject.count())});
    rows.publish(crypto::as_bytes("u" + change.key),
                 ledger::Bytes(4'096));  // in blocks that stay out of the cache
    return {};
  }
  ledger::SubjectKey faults_on;
  int told = 0;
  std::uint64_t newest_ms = 0;
  std::chrono::milliseconds first_takes{0};

 private:
  std::string version_;
};

class FollowedViews : public ::testing::Test {
 protected:
  using Versions = std::map<std::string, int>;  // of each organisation, by key

  // Follows until everything is read, and ends in an orderly way.
  Versions follow(const std::string& version = "organisations 1") {
    auto owned = std::make_unique<Organisations>(version);
    owned->first_takes = first_takes;
    owned->faults_on = faults_on;
    const Organisations& view = *owned;
    std::vector<std::unique_ptr<View>> views;
    views.push_back(std::move(owned));
    Follower follower({[this]() -> const ledger::LogIndex& { return backend->index(); },
                       [this](const ledger::SubjectKey& key) { return backend->subject(key); },
                       [this]() -> std::optional<std::uint64_t> {
                         if (backend->lacks_before() != 0) return std::nullopt;
                         return backend->final_checkpoint().size;
                       }},
                      std::move(views), scratch / "views",
                      [this](const ledger::Error&) { ++damage_reports; });
    if (earlier_read) earlier_read(follower.read().value());
    Versions found;
    if (const auto held = follower.read()) {
      why = ledger::Code::E_OK;
      const ledger::WriteBehind& rows = *held;
      const auto visit = [&](ledger::ByteView key, ledger::ByteView value) {
        found[std::string(crypto::as_text(key.subspan(1)))] = value[0];
        return true;
      };
      (void)rows.scan(ledger::KeyRange::prefix(ledger::Bytes{'t'}), ledger::Direction::kForward, visit);
    } else {
      why = held.error().code;
    }
    follower.stop();
    told = view.told;
    newest_ms = view.newest_ms;
    return found;
  }
  void rename(const std::string& name) {
    ledger::proto::Org body;
    body.mutable_update()->set_oid(chain->oid(name));
    body.mutable_update()->mutable_profile()->set_name("Harbour");
    const auto done = backend->run({chain->envelope({ledger::testing::spec(name, 1, body)})});
    ASSERT_EQ(ledger::name(done.outcomes.at(0).error.code), "E_OK");
  }
  void found_another_chain() {
    backend.reset();
    chain = std::make_unique<TestChain>(TestChain::Options{.time_ms = 1'690'000'000'000});
    backend = std::make_unique<testing::FakeBackend>(*chain);
  }

  ledger::test::ScratchDirectory scratch;
  std::unique_ptr<TestChain> chain = std::make_unique<TestChain>();
  std::unique_ptr<testing::FakeBackend> backend = std::make_unique<testing::FakeBackend>(*chain);
  int told = 0;
  std::uint64_t newest_ms = 0;
  std::function<void(const HeldViews&)> earlier_read;
  ledger::SubjectKey faults_on;
  int damage_reports = 0;
  ledger::Code why{};
  std::chrono::milliseconds first_takes{0};
};

TEST_F(FollowedViews, the_state_is_listed_once_and_then_only_what_changes) {
  const Versions all = follow();
  EXPECT_EQ(all.size(), 16U) << "the organisations of the test chain";
  EXPECT_EQ(told, 16);

  chain->advance_ms(5'000);
  rename("merchant");
  const Versions later = follow();
  EXPECT_EQ(told, 1) << "after a restart";
  EXPECT_EQ(newest_ms, chain->time_ms());
  const std::string merchant = ledger::org_key(chain->oid("merchant"));
  EXPECT_EQ(later.at(merchant), all.at(merchant) + 1);
  EXPECT_EQ(later.size(), all.size());
}

TEST_F(FollowedViews, rows_of_another_version_or_chain_are_made_again) {
  (void)follow();
  (void)follow("organisations 2");
  EXPECT_EQ(told, 16);
  found_another_chain();
  (void)follow("organisations 2");
  EXPECT_EQ(told, 16);
  (void)follow("organisations 2");
  EXPECT_EQ(told, 0);
}

TEST_F(FollowedViews, damaged_or_missing_rows_are_made_again) {
  const Versions all = follow();
  ledger::test::write_text(scratch / "views/CURRENT", "rotten");
  EXPECT_EQ(follow(), all);
  EXPECT_EQ(told, 16);
  ledger::test::write_text(scratch / "views/VERSION", "circula directory\nformat 99\nrules 1\n");
  EXPECT_EQ(follow(), all);
  EXPECT_EQ(told, 16);
  std::filesystem::remove_all(scratch / "views");
  EXPECT_EQ(follow(), all);
  EXPECT_EQ(told, 16);
}

TEST_F(FollowedViews, a_small_ledger_is_read_at_the_first_question_however_long_that_takes) {
  first_takes = std::chrono::milliseconds(600);  // more than a turn
  EXPECT_EQ(follow().size(), 16U);
  EXPECT_EQ(why, ledger::Code::E_OK);
}

TEST_F(FollowedViews, a_subject_on_which_a_view_faults_is_skipped) {
  const auto listener = ledger::set_fault_listener(nullptr);
  faults_on = ledger::org_key(chain->oid("merchant"));
  const Versions others = follow();
  EXPECT_EQ(others.size(), 15U);
  EXPECT_FALSE(others.contains(faults_on));
  rename("merchant");
  rename("buyer");
  const ledger::SubjectKey buyer = ledger::org_key(chain->oid("buyer"));
  EXPECT_EQ(follow().at(buyer), others.at(buyer) + 1);
  ledger::set_fault_listener(listener);
}

// Each of the entries that are missing may name a subject that has changed.
TEST_F(FollowedViews, a_node_that_lacks_earlier_entries_waits_for_them) {
  backend->history_lacks_before = 7;
  EXPECT_TRUE(follow().empty());
  EXPECT_EQ(why, ledger::Code::E_UNAVAILABLE);
  backend->history_lacks_before = 0;
  EXPECT_EQ(follow().size(), 16U);
}

TEST_F(FollowedViews, damage_that_only_a_reader_meets_is_reported_and_repaired) {
  const Versions all = follow();
  earlier_read = [&](const HeldViews& held) {
    const ledger::WriteBehind& rows = held;
    for (const auto& file : std::filesystem::directory_iterator(scratch / "views")) {
      if (file.path().extension() == ".sst")
        ledger::test::write_text(file.path(), std::string(file.file_size(), 'x'));
    }
    EXPECT_FALSE(
        rows.scan(ledger::KeyRange::all(), ledger::Direction::kReverse, [](auto, auto) { return true; }));
    EXPECT_TRUE(held.has_failed());
  };
  EXPECT_EQ(follow(), all);
  EXPECT_EQ(damage_reports, 1);
}

TEST_F(FollowedViews, pending_rows_are_discarded_when_the_ledger_becomes_unreadable) {
  earlier_read = [&](const auto&) { backend->history_lacks_before = 1; };
  (void)follow();
  earlier_read = nullptr;
  backend->history_lacks_before = 0;
  (void)follow();
  EXPECT_EQ(told, 16);
}

}  // namespace
}  // namespace circula::node::views
