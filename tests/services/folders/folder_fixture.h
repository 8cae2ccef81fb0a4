// A seller's directory, its store and a buyer's copy, without a ledger.
#pragma once

#include <gmock/gmock.h>

#include "crypto/try.h"
#include "services/folders/revising.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::folders {

using Files = std::map<std::string, std::string>;  // content by path

class FolderTest : public ::testing::Test {
 protected:
  static constexpr const char* kSeller = "91350100M000100Y43";

  void write(const std::string& directory, const Files& files) const {
    for (const auto& [path, content] : files) {
      const std::filesystem::path file = scratch / (directory + "/" + path);
      std::filesystem::create_directories(file.parent_path());
      ledger::test::write_text(file, content);
    }
  }
  Result<Revising> revising(const Files& files) const {
    std::filesystem::remove_all(scratch / "source");
    write("source", files);
    CIRCULA_TRY(auto source, Source::scan(scratch / "source", scratch / "cache"));
    return Revising{{}, id, {}, std::move(source), key, true};
  }
  Statement publish(const Files& files) {
    return revise(store, revising(files).value(), [this] { return now_s; }).value().statement;
  }
  // The revision's files, as the connector would send them.
  static Files served(FolderStore& from, const Statement& statement) {
    Files files;
    for (const FileList list = from.files(statement).value(); const Entry& file : list) {
      const Content content = from.contents().open({file.sha256, file.size_bytes}).value();
      files[file.path] = file.size_bytes == 0 ? "" : content.read(0, file.size_bytes).value();
    }
    return files;
  }

  const bool is_ready = crypto::init().has_value();
  const ledger::test::ScratchDirectory scratch;
  const crypto::SigningKey key =
      crypto::SigningKey::from_seed(std::array<std::uint8_t, crypto::SigningKey::kSeedBytes>{});
  const FolderId id{"pd-0123456789abcdefghjkmnpqr0", 1};
  FolderStores stores{scratch / "store", {}};
  FolderStore& store = stores.of(kSeller);
  Seconds now_s = 1'800'000'000;
};

}  // namespace circula::cli::folders
