// The facts of a title's story as labelled rows, which the text and the extract both display.
// sdk/js/src/documents/story_values.ts must produce the same.
#pragma once

#include "cli/proofs/title_story.h"
#include "client/text/language.h"

namespace circula::cli {

struct StoryPart {
  enum class Form : std::uint8_t { kText, kQuoted, kCode, kParty };
  Form form{};
  std::string text;  // of a party, its id
  // Of a party: its name at the event, its current one if that differs, and its share if it is a holder.
  std::string name = {}, now = {}, share = {};
};

struct StoryRow {
  std::string_view fact;
  std::string label;
  std::vector<StoryPart> parts = {};
};

// The story must outlive it.
class StoryRows {
 public:
  static constexpr std::uint64_t kAtCutoff = UINT64_MAX - 1;

  StoryRows(const TitleStory& story, Language language) : story_(story), language_(language) {}

  [[nodiscard]] std::vector<StoryRow> of(const boost::json::object& facts,
                                         std::uint64_t entry = kAtCutoff) const;
  // Of the certificate and the register's entry.
  [[nodiscard]] std::vector<StoryRow> particulars() const;
  [[nodiscard]] StoryPart party(const std::string& id, std::uint64_t entry = kAtCutoff) const;
  [[nodiscard]] StoryPart holder(const std::string& id, std::uint64_t ppm,
                                 std::uint64_t entry = kAtCutoff) const;

 private:
  enum class FactForm : std::uint8_t;

  [[nodiscard]] StoryPart part(FactForm form, const boost::json::value& value, std::string_view fact,
                               const boost::json::object& facts, std::uint64_t entry) const;
  [[nodiscard]] std::string term(std::string_view fact, const std::string& value) const;
  [[nodiscard]] const std::string& visible(const std::string& name) const;

  const TitleStory& story_;
  Language language_;
  mutable std::map<const std::string*, std::string>
      visible_;  // by the story's names, which most events repeat
};

}  // namespace circula::cli
