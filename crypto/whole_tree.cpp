#include "crypto/whole_tree.h"

namespace circula::crypto {

WholeTree::WholeTree(std::vector<Digest> leaves, NodeHash node) {
  levels_.push_back(std::move(leaves));
  while (levels_.back().size() > 1) {
    const std::vector<Digest>& below = levels_.back();
    std::vector<Digest> above;
    for (std::size_t left = 0; left < below.size(); left += 2)
      above.push_back(left + 1 < below.size() ? node(below[left], below[left + 1]) : below[left]);
    levels_.push_back(std::move(above));
  }
}

Inclusion WholeTree::inclusion(std::size_t index) const {
  HashPath path;
  for (const std::vector<Digest>& level : levels_) {
    if ((index ^ 1U) < level.size()) path.push_back(level[index ^ 1U]);
    index /= 2;
  }
  return {levels_.back().at(0), std::move(path)};
}

}  // namespace circula::crypto
