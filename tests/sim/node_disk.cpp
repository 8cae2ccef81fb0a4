#include "tests/sim/node_disk.h"

#include <algorithm>

#include "tests/sim/sim_storage.h"
#include "tests/sim/sometimes.h"

namespace circula::sim {
namespace {

// In one seed of so many, and so in all that sign with Ed25519, no disk fails: what breaks there is the fault
// of consensus or of the ledger.
constexpr std::uint64_t kSeedsPerMemory = 5;
constexpr std::uint64_t kReadOnlyBelow = 2 << 20;  // bytes; the product's, as the blocks here are smaller
constexpr std::uint64_t kWritableFrom = 3 << 20;
const char* const kDirectory = "/data";
// What a node may take, some three times what the seeds come to.
constexpr std::size_t kOpenFilesMax = 160;
constexpr std::uint64_t kBytesMax = 16 << 20;
constexpr std::uint64_t kBytesPerBlockMax = 16 << 10;

}  // namespace

std::optional<DiskPlan> DiskPlan::draw(std::uint64_t seed, bool fails) {
  if (seed % kSeedsPerMemory == 0) return std::nullopt;
  Random random(~seed);
  const auto on = [&] { return random.chance(500'000); };
  DiskPlan plan;
  plan.work_bytes = std::size_t{1} << random.between(12, 20);  // LevelDB takes 64 KiB at least
  if (!fails) return plan;
  if (on()) plan.faults.read_fails_ppm = random.below(2'000);
  if (on()) plan.faults.write_fails_ppm = random.below(2'000);
  if (on()) plan.faults.sync_fails_ppm = random.below(2'000);
  if (on()) plan.faults.short_write_ppm = random.below(100'000);
  if (on()) plan.full_every_ms = random.between(10'000, 60'000);
  if (on()) plan.rot_every_ms = random.between(10'000, 60'000);
  return plan;
}

NodeDisk::NodeDisk(const ledger::Genesis& genesis, const DiskPlan& plan, std::uint64_t seed)
    : genesis_(genesis),
      plan_(plan),
      random_(seed),
      disk_(random_.next()),
      copy_(0),
      reserve_(disk_, kDirectory, kReadOnlyBelow, kWritableFrom) {}

ledger::Result<std::unique_ptr<ledger::Storage>> NodeDisk::open(ledger::StoreOptions options) {
  options.on_read_failure = [this](const ledger::Error& failure) { read_failure_ = failure; };
  options.work_bytes = plan_.work_bytes;
  auto opened = SimStorage::open(std::move(options));
  if (!opened) return opened.error();
  return std::unique_ptr<ledger::Storage>(std::move(*opened));
}

ledger::Result<void> NodeDisk::mark_rules(const ledger::Block& block) {
  return node::mark_rules(disk_, kDirectory, block);
}

ledger::Result<std::unique_ptr<ledger::Storage>> NodeDisk::open_past() {
  auto options = node::store_options(disk_, std::string(kDirectory) + "/past", ledger::Instance::kState);
  options.notes_corruption = false;  // nothing here makes it again
  return use([&] { return open(std::move(options)); });
}

ledger::Result<node::Replica::Restored> NodeDisk::start(Begin begin, bool skips_ahead) {
  const auto open = [this](const std::string&, ledger::StoreOptions options) {
    return this->open(std::move(options));
  };
  auto started = use([&]() -> ledger::Result<node::StartedStorage> {
    if (auto made = ledger::create_directory(disk_, kDirectory); !made) return made.error();
    return node::start_storage(genesis_, {kDirectory, disk_, open, std::move(begin), skips_ahead});
  });
  if (!started) return started.error();
  std::vector<std::string> names;
  (void)disk_.list(kDirectory, names);
  sometimes<"a torn tail is cut">(std::ranges::count(names, "quarantine") != 0);
  sometimes<"rotten state is made again">(std::ranges::count(names, "quarantine-state") != 0);
  storage_ = std::move(started->storage);
  return std::move(started->restored);
}

bool NodeDisk::tick(std::uint64_t now_ms, bool faults_on) {
  faults_on_ = faults_on;
  const auto comes = [this](std::uint64_t every_ms) { return faults_on_ && random_.comes(every_ms); };
  if (full_until_ms_ != 0 && now_ms >= full_until_ms_) {
    disk_.leave_room(std::nullopt);
    full_until_ms_ = 0;
  } else if (full_until_ms_ == 0 && comes(plan_.full_every_ms)) {
    disk_.leave_room(random_.below(kReadOnlyBelow));
    full_until_ms_ = now_ms + random_.between(1'000, 10'000);
  }
  if (comes(plan_.rot_every_ms)) (void)disk_.rot(random_.chance(500'000) ? "/data/state" : "/data/index");
  const auto looked = reserve_.look();
  return looked && *looked;
}

std::string NodeDisk::broken_bound(std::uint64_t height) const {
  if (disk_.open_files() > kOpenFilesMax) return std::to_string(disk_.open_files()) + " open files";
  if (disk_.used_bytes() > kBytesMax + height * kBytesPerBlockMax)
    return std::to_string(disk_.used_bytes()) + " bytes on its disk with " + std::to_string(height) +
           " blocks";
  return {};
}

void NodeDisk::heal() {
  disk_.keep_power();
  faults_on_ = false;
  disk_.leave_room(std::nullopt);
  full_until_ms_ = 0;
}

bool NodeDisk::is_readable() const {
  const auto all = [](const ledger::Storage& storage) {
    return storage.scan(ledger::KeyRange::all(), ledger::Direction::kForward,
                        [](ledger::ByteView, ledger::ByteView) { return true; });
  };
  return all(*storage_.state) && all(*storage_.index);
}

void NodeDisk::close() {
  disk_.go_dark();  // whoever ends does not tidy up
  storage_.ledger.reset();
  storage_ = {};
}

void NodeDisk::end_process() {
  close();
  disk_.end_process();
}

void NodeDisk::lose_power() {
  close();
  disk_.power_cut();
}

void NodeDisk::replace(bool by_empty) {
  const SimDisk empty(0);
  disk_.copy_from(by_empty ? empty : copy_);
}

}  // namespace circula::sim
