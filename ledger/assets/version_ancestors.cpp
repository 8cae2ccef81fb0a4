#include "ledger/assets/version_ancestors.h"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstring>

#include "ledger/assets/product.h"

namespace circula::ledger {
namespace {

// The ancestors of the versions from `newest` down to `oldest`, each with the first version that has it.
struct ScannedVersions {
  std::uint32_t newest = 0, oldest = 0;
  std::vector<std::pair<ShortId, std::uint32_t>> ancestors = {};
};
using ScannedProducts = std::map<ShortId, ScannedVersions>;

// Ids are digests, and a set has at most 512 of them.
struct ShortIdHash {
  [[nodiscard]] std::size_t operator()(const ShortId& id) const {
    std::size_t hash = 0;
    std::memcpy(&hash, id.data(), sizeof hash);
    return hash;
  }
};

// Reads a canonical ProductVersionState in place, because parsing it takes several times as long. The ancestors are its
// last field, each with one byte of tag and one of length.
template <class Visit>
void each_stored_ancestor(const std::string& fields, const Visit& visit) {
  using Version = proto::ProductVersionState;
  constexpr std::uint32_t kDescriptionTag = Version::kDescriptionFieldNumber << 3 | 2;
  constexpr std::uint32_t kDepthTag = Version::kDepthFieldNumber << 3;
  constexpr std::uint32_t kAncestorTag = Version::kAncestorsFieldNumber << 3 | 2;
  constexpr std::size_t kStride = 2 + ShortId::kSize;
  ByteView rest = crypto::as_bytes(fields);
  google::protobuf::io::CodedInputStream in(rest.data(), static_cast<int>(rest.size()));
  std::uint32_t number = 0;
  if (in.ExpectTag(kDescriptionTag) && in.ReadVarint32(&number)) in.Skip(static_cast<int>(number));
  if (in.ExpectTag(kDepthTag)) in.ReadVarint32(&number);
  for (rest = rest.subspan(static_cast<std::size_t>(in.CurrentPosition())); !rest.empty();
       rest = rest.subspan(kStride)) {
    assume(rest.size() >= kStride && rest[0] == kAncestorTag && rest[1] == ShortId::kSize,
           "a version ends with its ancestors");
    visit(ShortId::from(rest.subspan(2, ShortId::kSize)));
  }
}

}  // namespace

std::vector<ShortId> ancestors_of_version(Execution& execution, const ShortId& product,
                                          std::uint32_t version) {
  const auto made = execution.read<proto::ProductVersionState>(product_key(product, version));
  if (!made) return {};
  std::vector<ShortId> ancestors(made->ancestors().size());
  std::ranges::transform(made->ancestors(), ancestors.begin(), short_id);
  return ancestors;
}

std::vector<ShortId> ancestors_of_all_versions(Execution& execution, const ShortId& product,
                                               std::uint32_t newest) {
  if (newest == 0) return {};
  if (newest == 1) return ancestors_of_version(execution, product, newest);
  ScannedVersions& known = execution.memo<ScannedProducts>()[product];
  // This entry may have written the newest version, and can still be rolled back. So it stays out of the memo.
  const bool is_newest_known = known.newest == newest;
  std::vector<ShortId> ancestors;
  if (!is_newest_known) ancestors = ancestors_of_version(execution, product, newest);
  boost::unordered_flat_set<ShortId, ShortIdHash> in_result(ancestors.begin(), ancestors.end()), in_scan;

  ScannedVersions scan{is_newest_known ? newest : newest - 1};
  std::uint32_t version = scan.newest;
  const auto add = [&](const ShortId& id) {
    if (!in_scan.insert(id).second) return;
    scan.ancestors.emplace_back(id, version);
    if (ancestors.size() <= kProductAncestorsMax && in_result.insert(id).second) ancestors.push_back(id);
  };
  const std::uint32_t beyond = newest - std::min(newest, kProductVersionsMax);
  auto next_known = known.ancestors.begin();
  for (; version > beyond && ancestors.size() <= kProductAncestorsMax; --version) {
    SubjectKey key = product_key(product, version);
    if (version <= known.newest && version >= known.oldest) {
      execution.touch(std::move(key));
      for (; next_known != known.ancestors.end() && next_known->second == version; ++next_known)
        add(next_known->first);
    } else {
      each_stored_ancestor(must(execution.read_bytes(key)), add);
    }
  }
  scan.oldest = version + 1;
  if (known.newest == 0 || scan.oldest <= known.oldest) known = std::move(scan);
  return ancestors;
}

}  // namespace circula::ledger
