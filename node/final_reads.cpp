#include "node/final_reads.h"

#include <utility>

#include "node/messages/stored_text.h"

namespace circula::node {

bool FinalReads::is_reached(const Reader& reader) const {
  return newest_.height >= reader.height && newest_.size >= reader.size && !newest_.note.empty();
}

void FinalReads::add(Reader reader) {
  if (is_reached(reader)) return reader.done(newest_);
  readers_.emplace(reader.deadline_ms, std::move(reader));
}

void FinalReads::published(const FinalCheckpoint& newest) {
  newest_ = newest;
  for (auto reader = readers_.begin(); reader != readers_.end();) {
    const auto next = std::next(reader);
    if (is_reached(reader->second)) readers_.extract(reader).mapped().done(newest_);
    reader = next;
  }
}

void FinalReads::expire(std::uint64_t now_ms, const std::string& waiting_for) {
  while (!readers_.empty() && readers_.begin()->first <= now_ms)
    readers_.extract(readers_.begin())
        .mapped()
        .done(ledger::error(ledger::Code::E_FINALITY_STALLED, identify_stored(waiting_for)));
}

}  // namespace circula::node
