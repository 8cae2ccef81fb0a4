#include "demo/generator/generator_patterns.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/values/apportion.h"

namespace circula::cli {
namespace {

constexpr std::size_t kRingMax = 3;
constexpr std::int64_t kApprovalLimitMinor = 100'000'000;  // of genesis: above it two finance keys sign
constexpr std::int64_t kPartsMax = 8;

std::vector<std::int64_t> equal_parts(std::int64_t total_minor, std::size_t count) {
  return ledger::apportion(total_minor, std::vector<std::int64_t>(count, 1));
}

void label(GeneratorYearPlan& year, const std::string& pattern, const crypto::Digest& first) {
  year.truth.labels[pattern].push_back(crypto::to_hex(first.view()));
}

// One product each of `makers` makers at one exchange, for equal parts of the total.
std::vector<GeneratedProduct*> ring_of(GeneratorYearPlan& year, std::int64_t total_minor,
                                       std::size_t makers) {
  const auto listed = listed_products(year, equal_parts(total_minor, makers).front());
  for (const GeneratedProduct* first : listed) {
    std::vector<GeneratedProduct*> ring;
    for (GeneratedProduct* product : listed) {
      const bool has_maker = std::ranges::any_of(
          ring, [&](const GeneratedProduct* one) { return one->item.applicant == product->item.applicant; });
      if (product->exchange == first->exchange && !has_maker && ring.size() < makers) ring.push_back(product);
    }
    if (ring.size() == makers) return ring;
  }
  return {};
}

bool trade_in_ring(GeneratorYearPlan& year, std::int64_t total_minor) {
  auto ring = ring_of(year, total_minor, kRingMax);
  if (ring.empty()) ring = ring_of(year, total_minor, 2);
  if (ring.empty()) return false;
  const auto parts = equal_parts(total_minor, ring.size());
  // Each buys from the one before, the first from the last.
  for (std::size_t at = 0; at < ring.size(); ++at) {
    const GeneratedOrganisation& buyer = *ring[(at + 1) % ring.size()]->item.applicant;
    const crypto::Digest contract = trade(year, *ring[at], buyer, {parts[at]});
    if (at == 0) label(year, "ring", contract);
  }
  return true;
}

bool trade_in_parts(GeneratorYearPlan& year, std::int64_t total_minor) {
  const std::int64_t parts = total_minor / kApprovalLimitMinor + 1;
  const auto listed = listed_products(year, total_minor / parts);
  if (parts < 2 || parts > kPartsMax || listed.empty()) return false;
  GeneratedProduct& product = *year.draw.pick(listed);
  // Two in one week would be one.
  if (!year.sold_in_parts.insert(product.item.applicant).second) return false;
  const GeneratedOrganisation& buyer = *find_named(year.world, "buyer");
  bool first = true;
  for (const std::int64_t part_minor : equal_parts(total_minor, static_cast<std::size_t>(parts))) {
    const crypto::Digest contract = trade(year, product, buyer, {part_minor});
    if (std::exchange(first, false)) label(year, "split", contract);
  }
  return true;
}

}  // namespace

bool trade_in_pattern(GeneratorYearPlan& year, std::int64_t total_minor) {
  if (year.truth.labels["ring"].size() < year.scaled(12) && trade_in_ring(year, total_minor)) return true;
  return year.truth.labels["split"].size() < year.scaled(25) && trade_in_parts(year, total_minor);
}

}  // namespace circula::cli
