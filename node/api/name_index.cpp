#include "node/api/name_index.h"

#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include "crypto/utf8.h"
#include "node/api/folded_text.h"

namespace circula::node::api {

namespace {

constexpr std::size_t kRowsMax =
    512;  // of a chunk: some 50 KB, which are written anew when one of them changes
constexpr std::size_t kNotedMax = 65'536;  // names that wait for take(): a start reads all there are
constexpr char kEnd = '\n';                // of a text; no folded one has it, nor the next two
constexpr char kOwnerFollows = '\t';
constexpr char kSummaryFollows = '\v';

struct NameView {
  std::string_view key;
  std::string_view words;
  std::string_view owner;
  std::string_view number;
  bool is_over = false;
  std::string_view summary;
  bool operator==(const NameView&) const = default;
};

// What is looked for, folded.
struct Wanted {
  std::string whole;
  std::vector<std::string> words;
  std::string number;  // empty: it can be none

  Wanted(std::string_view text, bool in_pairs);
  [[nodiscard]] const std::string& longest() const {
    return *std::ranges::max_element(words, {}, &std::string::size);
  }
};

constexpr std::size_t kNumberCharactersMin = 4;

std::pair<std::string_view, std::string_view> split_once(std::string_view text, char separator) {
  const std::size_t at = text.find(separator);
  if (at == std::string_view::npos) return {text, {}};
  return {text.substr(0, at), text.substr(at + 1)};
}

bool is_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

// "上海天气" is "上海" and "天气".
void add_pairs(std::string_view word, std::vector<std::string>& words) {
  std::size_t characters = 0;
  for (std::size_t offset = 0; offset < word.size();) {
    const std::size_t length = crypto::decode_code_point(word, offset)->length;
    if (characters++ % 2 == 0) words.emplace_back();
    words.back() += word.substr(offset, length);
    offset += length;
  }
}

Wanted::Wanted(std::string_view text, bool in_pairs) : whole(folded_text(text)) {
  std::string_view rest = whole;
  while (!rest.empty() && words.size() < NameIndex::kWordsMax) {
    const std::string_view word = rest.substr(0, rest.find(' '));
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
    if (in_pairs && !is_ascii(word)) {
      add_pairs(word, words);
    } else {
      words.emplace_back(word);
    }
  }
  std::string joined = whole;
  std::erase(joined, ' ');
  const bool has_digit = joined.find_first_of("0123456789") != std::string::npos;
  if (has_digit && joined.size() >= kNumberCharactersMin && is_ascii(joined)) number = joined;
}

// Chinese has no blanks between words: any character may begin one.
bool begins_word(std::string_view text, std::size_t at) {
  return at == 0 || text[at - 1] == ' ' || !is_ascii(text.substr(at, 1));
}

std::optional<NamePlace::How> how_in_words(const Wanted& wanted, std::string_view text) {
  bool begin_words = true;
  for (const std::string& word : wanted.words) {
    std::size_t at = text.find(word);
    if (at == std::string_view::npos) return std::nullopt;
    while (at != std::string_view::npos && !begins_word(text, at)) at = text.find(word, at + 1);
    begin_words = begin_words && at != std::string_view::npos;
  }
  if (text == wanted.whole) return NamePlace::How::kWhole;
  if (text.starts_with(wanted.whole)) return NamePlace::How::kBeginning;
  return begin_words ? NamePlace::How::kWords : NamePlace::How::kParts;
}

// With the owner's name a title is found by some word of its own: otherwise an organisation would bring all
// that it has.
std::optional<NamePlace::How> how_in_name(const Wanted& wanted, const NameView& name) {
  if (const auto in_words = how_in_words(wanted, name.words)) return in_words;
  auto how = NamePlace::How::kOwner;
  bool has_word_of_its_own = false;
  for (const std::string& word : wanted.words) {
    const bool in_owner = name.owner.find(word) != std::string_view::npos;
    if (!in_owner && name.words.find(word) == std::string_view::npos) {
      if (name.summary.find(word) == std::string_view::npos) return std::nullopt;
      how = NamePlace::How::kDetails;
    }
    has_word_of_its_own = has_word_of_its_own || !in_owner;
  }
  return has_word_of_its_own ? std::optional(how) : std::nullopt;
}

std::optional<NamePlace::How> how_in_number(const Wanted& wanted, std::string_view number) {
  const std::size_t at = wanted.number.empty() ? std::string_view::npos : number.find(wanted.number);
  if (at == std::string_view::npos) return std::nullopt;
  return at != 0                                 ? NamePlace::How::kParts
         : number.size() == wanted.number.size() ? NamePlace::How::kWhole
                                                 : NamePlace::How::kBeginning;
}

// The best places that were seen, at most as many as are wanted.
class BestPlaces {
 public:
  explicit BestPlaces(const NameIndex::Question& question) : question_(question) {}

  void see(const Wanted& wanted, const NameView& name) {
    const auto& [text, after, limit, in_pairs, kinds, is_hidden] = question_;
    if (!kinds.empty() && std::ranges::count(kinds, split_once(name.key, '/').first) == 0) return;
    auto by_words = how_in_name(wanted, name);
    if (by_words && name.key.starts_with("listing/")) by_words = NamePlace::How::kDetails;
    const auto by_number = how_in_number(wanted, name.number);
    if (!by_words && !by_number) return;
    const bool is_number = !by_words || (by_number && *by_number < *by_words);
    const Rank rank{is_number ? *by_number : *by_words, name.is_over,
                    static_cast<std::uint32_t>((is_number ? name.number : name.words).size()), name.key};
    const bool is_wanted = (!after || rank > Rank{after->how, after->is_over, after->length, after->key}) &&
                           (found_.size() < limit || rank < found_.front());
    if ((!is_wanted && !counts()) || (is_hidden && is_hidden(rank.place()))) return;
    ++total_;
    if (!is_wanted) return;
    if (found_.size() == limit) {
      std::ranges::pop_heap(found_);
      found_.pop_back();
    }
    found_.push_back(rank);
    std::ranges::push_heap(found_);
  }

  [[nodiscard]] NameIndex::Found take() {
    std::ranges::sort_heap(found_);
    return {found_ | std::views::transform(&Rank::place) | std::ranges::to<std::vector>(),
            counts() ? std::optional(total_) : std::nullopt};
  }

 private:
  [[nodiscard]] bool counts() const { return !question_.is_hidden || total_ <= NameIndex::kCheckedMax; }

  struct Rank {
    NamePlace::How how;
    bool is_over;
    std::uint32_t length;
    std::string_view key;  // in a chunk
    auto operator<=>(const Rank&) const = default;
    [[nodiscard]] NamePlace place() const { return {how, is_over, length, ledger::SubjectKey(key)}; }
  };
  const NameIndex::Question& question_;
  std::size_t total_ = 0;
  std::vector<Rank> found_;  // a heap, the worst first
};

}  // namespace

// Names in the order of their keys. Their texts follow each other, so that one search goes through all.
class NameIndex::Chunk {
 public:
  // What stands in `chunk`, if any, with these in it, in as many chunks as it takes; none when nothing is new.
  // REQUIRES: ascending by key, each once.
  [[nodiscard]] static std::vector<Chunk> merge(const Chunk* chunk, std::span<const FoldedName> names) {
    std::vector<NameView> all;
    std::size_t row = 0;
    const std::size_t rows = chunk == nullptr ? 0 : chunk->size();
    bool is_new = false;
    for (const FoldedName& name : names) {
      const NameView view{name.key, name.words, name.owner, name.number, name.is_over, name.summary};
      for (; row < rows && (*chunk)[row].key < view.key; ++row) all.push_back((*chunk)[row]);
      const bool is_there = row < rows && (*chunk)[row].key == view.key;
      is_new = is_new || !is_there || (*chunk)[row] != view;
      if (is_there) ++row;
      all.push_back(view);
    }
    if (!is_new) return {};
    for (; row < rows; ++row) all.push_back((*chunk)[row]);
    return in_chunks(all);
  }

  explicit Chunk(std::span<const NameView> names) {
    std::size_t keys = 0, words = 0, numbers = 0;
    for (const NameView& name : names) {
      keys += name.key.size();
      words += name.words.size() + name.owner.size() + name.summary.size() + 3;
      numbers += name.number.size() + 1;
    }
    keys_.reserve(keys);
    words_.reserve(words);
    numbers_.reserve(numbers);
    rows_.reserve(names.size());
    for (const NameView& name : names) {
      keys_ += name.key;
      words_ += name.words;
      if (!name.owner.empty()) (words_ += kOwnerFollows) += name.owner;
      if (!name.summary.empty()) (words_ += kSummaryFollows) += name.summary;
      words_ += kEnd;
      numbers_.append(name.number) += kEnd;
      rows_.push_back({static_cast<std::uint32_t>(keys_.size()), static_cast<std::uint32_t>(words_.size()),
                       static_cast<std::uint32_t>(numbers_.size()), name.is_over});
    }
  }

  [[nodiscard]] std::size_t size() const { return rows_.size(); }
  [[nodiscard]] std::string_view first_key() const { return (*this)[0].key; }
  [[nodiscard]] NameView operator[](std::size_t row) const {
    const Row before = row == 0 ? Row{} : rows_[row - 1];
    const Row& here = rows_[row];
    const auto texts = std::string_view(words_).substr(before.words, here.words - before.words - 1);
    const auto [names, summary] = split_once(texts, kSummaryFollows);
    const auto [words, owner] = split_once(names, kOwnerFollows);
    return {std::string_view(keys_).substr(before.key, here.key - before.key),
            words,
            owner,
            std::string_view(numbers_).substr(before.number, here.number - before.number - 1),
            here.is_over,
            summary};
  }

  void find(const Wanted& wanted, BestPlaces& best) const {
    find_in(words_, &Row::words, wanted.longest(), [&](const NameView& name) { best.see(wanted, name); });
    if (wanted.number.empty()) return;
    find_in(numbers_, &Row::number, wanted.number, [&](const NameView& name) {
      if (!how_in_name(wanted, name)) best.see(wanted, name);  // otherwise it was seen
    });
  }

 private:
  struct Row {
    std::uint32_t key = 0, words = 0, number = 0;  // where each text ends
    bool is_over = false;
  };

  // Half full, but for one that holds all: so the next names find room.
  [[nodiscard]] static std::vector<Chunk> in_chunks(std::span<const NameView> names) {
    const std::size_t rows_each = names.size() <= kRowsMax ? kRowsMax : kRowsMax / 2;
    std::vector<Chunk> chunks;
    for (; !names.empty(); names = names.subspan(std::min(rows_each, names.size())))
      chunks.emplace_back(names.first(std::min(rows_each, names.size())));
    return chunks;
  }

  template <class See>
  void find_in(std::string_view texts, std::uint32_t Row::*end, std::string_view text, const See& see) const {
    auto row = rows_.begin();
    for (std::size_t at = texts.find(text); at != std::string_view::npos;
         at = texts.find(text, (*row).*end)) {
      row = std::upper_bound(row, rows_.end(), at,
                             [end](std::size_t place, const Row& one) { return place < one.*end; });
      see((*this)[static_cast<std::size_t>(row - rows_.begin())]);
    }
  }

  std::string keys_, words_, numbers_;
  std::vector<Row> rows_;
};

NameIndex::NameIndex() = default;
NameIndex::~NameIndex() = default;

void NameIndex::note(FoldedName name) {
  noted_.push_back(std::move(name));
  if (noted_.size() == kNotedMax) take();
}

void NameIndex::take() {
  // Of several notes about one subject the last counts.
  std::ranges::stable_sort(noted_, {}, &FoldedName::key);
  const auto older = [](const FoldedName& one, const FoldedName& next) { return one.key == next.key; };
  const auto kept = std::unique(noted_.rbegin(), noted_.rend(), older).base();
  for (auto name = kept; name != noted_.end();) {
    // The chunk to which it belongs, with all names that belong there too.
    const auto next = std::ranges::upper_bound(chunks_, std::string_view(name->key), {}, &Chunk::first_key);
    const auto end = next == chunks_.end() ? noted_.end()
                                           : std::ranges::lower_bound(name, noted_.end(), next->first_key(),
                                                                      {}, &FoldedName::key);
    const auto chunk = next == chunks_.begin() ? next : next - 1;
    std::vector<Chunk> merged = Chunk::merge(chunk == next ? nullptr : &*chunk, {name, end});
    name = end;
    if (merged.empty()) continue;  // nothing of it is new
    if (chunk != next) {
      *chunk = std::move(merged.front());
      merged.erase(merged.begin());
    }
    chunks_.insert(next, std::make_move_iterator(merged.begin()), std::make_move_iterator(merged.end()));
  }
  noted_.clear();
}

NameIndex::Found NameIndex::find(const Question& question) const {
  const Wanted wanted(question.text, question.in_pairs);
  if (wanted.words.empty() || question.limit == 0) return {{}, 0};
  BestPlaces best(question);
  for (const Chunk& chunk : chunks_) chunk.find(wanted, best);
  return best.take();
}

}  // namespace circula::node::api
