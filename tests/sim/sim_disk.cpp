#include "tests/sim/sim_disk.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <stdexcept>

namespace circula::sim {
namespace {

constexpr std::size_t kSectorBytes = 512;
constexpr std::uint64_t kPlentyBytes = std::uint64_t{1} << 40;

int fail(int number) {
  errno = number;
  return -1;
}

}  // namespace

struct SimDisk::Node {
  bool is_directory = false;
  std::map<std::string, NodePtr> names;         // of a directory, as programs see them
  std::map<std::string, NodePtr> synced_names;  // and as they are on the disk

  std::string data;                  // of a file, as programs see it
  std::size_t synced = 0;            // so much of it is on the disk
  std::size_t covered = 0;           // and so much was before the last sync: good bytes follow it
  std::optional<std::string> older;  // the disk still has this: a truncation is not synced
  std::string replaced;              // and this behind `synced`: it is being written over
  std::size_t lost_from = 0;         // a sync failed: from here
  std::size_t lost_to = 0;           // to here the disk never got it, and nobody will write it again
  bool is_written = false;           // open for writing, and never closed

  [[nodiscard]] std::string on_disk() const { return data.substr(0, synced) + replaced; }
};

SimDisk::SimDisk(std::uint64_t seed) : random_(seed), root_(std::make_shared<Node>()) {
  root_->is_directory = true;
}

SimDisk::~SimDisk() = default;

bool SimDisk::goes_dark() {
  ++changes_;
  if (calls_until_dark_ && (*calls_until_dark_)-- == 0) {
    dark_ = true;
    calls_until_dark_.reset();
  }
  return dark_;
}

// Nothing but the name when the path leads through what is not there.
SimDisk::Place SimDisk::place_of(const std::string& path) const {
  NodePtr directory = root_;
  std::size_t begin = 0;
  while (true) {
    const std::size_t slash = path.find('/', begin);
    const std::string name = path.substr(begin, slash - begin);
    if (slash == std::string::npos) return {directory, name};
    begin = slash + 1;
    if (name.empty()) continue;
    const auto next = directory->names.find(name);
    if (next == directory->names.end() || !next->second->is_directory) return {nullptr, name};
    directory = next->second;
  }
}

SimDisk::NodePtr SimDisk::find(const std::string& path) const {
  const Place place = place_of(path);
  if (place.directory == nullptr) return nullptr;
  if (place.name.empty()) return place.directory;
  const auto found = place.directory->names.find(place.name);
  return found == place.directory->names.end() ? nullptr : found->second;
}

void SimDisk::change_name(Renaming change) {
  if (change.from.directory) change.from.directory->names.erase(change.from.name);
  if (change.to.directory) change.to.directory->names[change.to.name] = change.node;
  unsynced_names_.push_back(std::move(change));
}

// On the disk. What has no name there, because it never came to have one, cannot get another.
void SimDisk::happen(const Renaming& change) {
  if (change.from.directory) {
    auto& names = change.from.directory->synced_names;
    const auto old = names.find(change.from.name);
    if (old == names.end() || old->second != change.node) return;
    names.erase(old);
  }
  if (change.to.directory) change.to.directory->synced_names[change.to.name] = change.node;
}

int SimDisk::open(const std::string& path, int flags) {
  const bool writes = (flags & O_ACCMODE) != O_RDONLY;
  NodePtr node = find(path);
  if (dark_) return fail(EIO);
  if (node == nullptr) {
    const Place place = place_of(path);
    if ((flags & O_CREAT) == 0 || place.directory == nullptr) return fail(ENOENT);
    if (goes_dark()) return fail(EIO);
    node = std::make_shared<Node>();
    change_name({node, {}, place});
  } else if ((flags & O_TRUNC) != 0 && !node->data.empty()) {
    if (goes_dark()) return fail(EIO);
    if (!node->older) node->older = node->on_disk();
    node->data.clear();
    node->replaced.clear();
    node->synced = node->covered = node->lost_from = node->lost_to = 0;
  }
  node->is_written |= writes;
  open_[next_descriptor_] = {std::move(node), writes};
  return next_descriptor_++;
}

int SimDisk::close(int descriptor) {
  const auto closed = open_.extract(descriptor);
  if (closed.empty()) return fail(EBADF);
  if (closed.mapped().writes && !dark_) closed.mapped().node->is_written = false;
  return 0;
}

ssize_t SimDisk::write(int descriptor, const void* data, std::size_t size) {
  std::uint64_t& offset = open_.at(descriptor).offset;
  const ssize_t written = pwrite(descriptor, data, size, offset);
  if (written > 0) offset += static_cast<std::uint64_t>(written);
  return written;
}

ssize_t SimDisk::pwrite(int descriptor, const void* data, std::size_t size, std::uint64_t offset) {
  Node& file = *open_.at(descriptor).node;
  if (offset > file.data.size()) throw std::logic_error("a file has no holes");
  const auto put = [&](std::size_t bytes) {
    if (offset < file.synced) {
      file.replaced.insert(0, file.data, offset, file.synced - offset);
      file.synced = offset;
    }
    file.data.replace(offset, bytes, static_cast<const char*>(data), bytes);
    return static_cast<ssize_t>(bytes);
  };
  if (dark_) return fail(EIO);
  if (goes_dark() || random_.chance(faults.write_fails_ppm)) {
    (void)put(random_.below(size + 1));
    return fail(EIO);
  }
  if (const std::uint64_t fitting = file.data.size() - offset + room(); fitting < size)
    return fitting == 0 ? fail(ENOSPC) : put(fitting);
  if (size > 1 && random_.chance(faults.short_write_ppm)) return put(random_.between(1, size - 1));
  return put(size);
}

ssize_t SimDisk::pread(int descriptor, void* data, std::size_t size, std::uint64_t offset) {
  const Node& file = *open_.at(descriptor).node;
  if (dark_ || random_.chance(faults.read_fails_ppm)) return fail(EIO);
  if (offset >= file.data.size()) return 0;
  return static_cast<ssize_t>(file.data.copy(static_cast<char*>(data), size, offset));
}

int SimDisk::fsync(int descriptor) {
  const NodePtr node = open_.at(descriptor).node;
  if (dark_ || goes_dark()) return fail(EIO);
  const bool fails = random_.chance(faults.sync_fails_ppm);
  if (node->is_directory) {
    if (fails) return fail(EIO);
    std::erase_if(unsynced_names_, [&](const Renaming& change) {
      const bool here = change.from.directory == node || change.to.directory == node;
      if (here) happen(change);
      return here;
    });
    return 0;
  }
  if (fails) {
    node->lost_from = node->synced;
    node->lost_to = node->data.size();
  } else if (node->synced < node->data.size()) {
    node->covered = node->synced;
  }
  node->synced = node->data.size();
  node->replaced.clear();
  if (fails) return fail(EIO);
  node->older.reset();
  return 0;
}

int SimDisk::ftruncate(int descriptor, std::uint64_t size) {
  Node& file = *open_.at(descriptor).node;
  if (dark_ || goes_dark()) return fail(EIO);
  if (size > file.data.size()) throw std::logic_error("a file has no holes");
  if (size < file.synced + file.replaced.size() && !file.older) file.older = file.on_disk();
  file.replaced.clear();
  file.data.resize(size);
  file.synced = std::min<std::size_t>(file.synced, size);
  file.covered = std::min<std::size_t>(file.covered, size);
  file.lost_to = std::min<std::size_t>(file.lost_to, size);
  return 0;
}

int SimDisk::lock(int descriptor) {
  Descriptor& opened = open_.at(descriptor);
  const bool held = std::ranges::any_of(
      open_, [&](const auto& other) { return other.second.locks && other.second.node == opened.node; });
  if (held && !opened.locks) return fail(EAGAIN);
  opened.locks = true;
  return 0;
}

int SimDisk::rename(const std::string& from, const std::string& to) {
  const NodePtr node = find(from);
  const Place target = place_of(to);
  if (dark_ || goes_dark()) return fail(EIO);
  if (node == nullptr || target.directory == nullptr) return fail(ENOENT);
  change_name({node, place_of(from), target});
  return 0;
}

int SimDisk::unlink(const std::string& path) {
  const NodePtr node = find(path);
  if (dark_ || goes_dark()) return fail(EIO);
  if (node == nullptr) return fail(ENOENT);
  if (node->is_directory) return fail(EISDIR);
  change_name({node, place_of(path), {}});
  return 0;
}

int SimDisk::mkdir(const std::string& path) {
  const Place place = place_of(path);
  if (dark_ || goes_dark()) return fail(EIO);
  if (place.directory == nullptr) return fail(ENOENT);
  if (find(path) != nullptr) return fail(EEXIST);
  auto made = std::make_shared<Node>();
  made->is_directory = true;
  change_name({std::move(made), {}, place});
  return 0;
}

int SimDisk::rmdir(const std::string& path) {
  const NodePtr node = find(path);
  if (dark_ || goes_dark()) return fail(EIO);
  if (node == nullptr || !node->is_directory) return fail(ENOENT);
  if (!node->names.empty()) return fail(ENOTEMPTY);
  change_name({node, place_of(path), {}});
  return 0;
}

int SimDisk::file_size(const std::string& path, std::uint64_t& size_bytes) {
  const NodePtr node = find(path);
  if (dark_) return fail(EIO);
  if (node == nullptr) return fail(ENOENT);
  size_bytes = node->data.size();
  return 0;
}

int SimDisk::free_space(const std::string&, std::uint64_t& free_bytes) {
  if (dark_) return fail(EIO);
  free_bytes = room();
  return 0;
}

int SimDisk::list(const std::string& directory, std::vector<std::string>& names) {
  const NodePtr node = find(directory);
  if (dark_) return fail(EIO);
  if (node == nullptr || !node->is_directory) return fail(ENOENT);
  names.clear();
  for (const auto& [name, file] : node->names) names.push_back(name);
  return 0;
}

void SimDisk::each_file(Node& node, const std::function<void(Node& file)>& visit) {
  if (!node.is_directory) return visit(node);
  for (const auto& [name, child] : node.names) each_file(*child, visit);
}

std::uint64_t SimDisk::used_bytes() const {
  std::uint64_t bytes = 0;
  each_file(*root_, [&](const Node& file) { bytes += file.data.size(); });
  return bytes;
}

std::uint64_t SimDisk::room() const {
  if (!capacity_bytes_) return kPlentyBytes;
  const std::uint64_t used = used_bytes();
  return *capacity_bytes_ > used ? *capacity_bytes_ - used : 0;
}

void SimDisk::leave_room(std::optional<std::uint64_t> free_bytes) {
  capacity_bytes_ = free_bytes;
  if (capacity_bytes_) *capacity_bytes_ += used_bytes();
}

void SimDisk::end_process() {
  open_.clear();
  dark_ = false;
  calls_until_dark_.reset();
  each_file(*root_, [this](Node& file) {
    if (file.lost_from < file.lost_to && random_.chance(500'000)) lose(file);
  });
}

void SimDisk::power_cut() {
  open_.clear();
  dark_ = false;
  calls_until_dark_.reset();
  for (const Renaming& change : unsynced_names_) {
    if (random_.chance(500'000)) happen(change);
  }
  unsynced_names_.clear();
  settle_names(*root_);
  each_file(*root_, [this](Node& file) { settle(file); });
}

void SimDisk::settle_names(Node& directory) {
  directory.names = directory.synced_names;
  for (const auto& [name, node] : directory.names) {
    if (node->is_directory) settle_names(*node);
  }
}

// What a failed sync has left behind.
void SimDisk::lose(Node& file) {
  for (std::size_t byte = file.lost_from; byte < file.lost_to; ++byte) file.data[byte] = '\0';
  file.lost_from = file.lost_to = 0;
}

void SimDisk::settle(Node& file) {
  if (file.older && random_.chance(500'000)) {
    file.data = *file.older;
  } else {
    lose(file);
    settle_tail(file);
  }
  file.older.reset();
  file.replaced.clear();
  file.lost_from = file.lost_to = 0;
  file.synced = file.data.size();
}

void SimDisk::settle_tail(Node& file) {
  const std::uint64_t whole = random_.below(4);  // often all or nothing: those are the hard cases, too
  if (whole == 0) file.data = file.on_disk();
  if (whole <= 1) return;
  for (std::size_t at = file.synced; at < file.data.size();) {
    const std::size_t end = std::min(file.data.size(), at - at % kSectorBytes + kSectorBytes);
    const std::uint64_t fate = random_.below(8);
    if (fate == 0) file.data.resize(at);
    for (std::size_t byte = at; byte < end && (fate == 1 || fate == 2); ++byte)
      file.data[byte] = fate == 1 ? '\0' : static_cast<char>(random_.next());
    if (fate == 3 && at - file.synced < file.replaced.size())
      file.replaced.copy(&file.data[at], end - at, at - file.synced);
    at = end;
  }
}

// Where there are more bytes it is more likely.
bool SimDisk::rot(const std::string& directory) {
  const auto hit = [](const Node& file) {
    const bool is_log = file.is_written || file.covered != 0;  // a table is synced once
    const std::size_t bytes = is_log ? file.covered : file.data.size();
    return file.is_directory || bytes < kSectorBytes ? 0 : bytes;
  };
  std::uint64_t bytes = 0;
  std::vector<NodePtr> files;
  if (const NodePtr node = find(directory)) {
    for (const auto& [name, file] : node->names) {
      files.push_back(file);
      bytes += hit(*file);
    }
  }
  if (bytes == 0) return false;
  std::uint64_t at = random_.below(bytes);
  auto file = files.begin();
  for (; at >= hit(**file); ++file) at -= hit(**file);
  char& byte = (*file)->data[at];
  byte = static_cast<char>(byte ^ static_cast<char>(1U << random_.below(8)));
  return true;
}

void SimDisk::copy_from(const SimDisk& other) {
  const std::function<NodePtr(const Node&)> copied = [&](const Node& node) {
    auto copy = std::make_shared<Node>();
    copy->is_directory = node.is_directory;
    copy->data = node.data;
    copy->synced = node.data.size();
    for (const auto& [name, child] : node.names) copy->names[name] = copied(*child);
    copy->synced_names = copy->names;
    return copy;
  };
  open_.clear();
  unsynced_names_.clear();
  root_ = copied(*other.root_);
}

}  // namespace circula::sim
