// Shorthands for prometheus-cpp, and the buckets that all of a node's histograms share. Any thread.
#pragma once

#include <prometheus/counter.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

#include <chrono>
#include <string>

namespace circula::node {

using Instant = std::chrono::steady_clock::time_point;

[[nodiscard]] inline prometheus::Family<prometheus::Counter>& counter_family(prometheus::Registry& registry,
                                                                             const char* name,
                                                                             const char* help) {
  return prometheus::BuildCounter().Name(name).Help(help).Register(registry);
}

[[nodiscard]] inline prometheus::Family<prometheus::Histogram>& histogram_family(
    prometheus::Registry& registry, const char* name, const char* help) {
  return prometheus::BuildHistogram().Name(name).Help(help).Register(registry);
}

// Finds or creates the series with these labels.
[[nodiscard]] inline prometheus::Histogram& duration_series(prometheus::Family<prometheus::Histogram>& family,
                                                            const prometheus::Labels& labels = {}) {
  return family.Add(
      labels, prometheus::Histogram::BucketBoundaries{0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1,
                                                      0.25, 0.5, 1, 2.5, 5, 10, 30, 60});
}

[[nodiscard]] inline double seconds_since(Instant start) {
  return std::chrono::duration<double>(Instant::clock::now() - start).count();
}

[[nodiscard]] inline std::string metrics_text(const prometheus::Registry& registry) {
  return prometheus::TextSerializer().Serialize(registry.Collect());
}

}  // namespace circula::node
