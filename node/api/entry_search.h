// The text by which a search finds a catalogue entry, apart from its name.
#pragma once

#include "ledger/sharing/catalogue.pb.h"
#include "node/api/folded_text.h"

namespace circula::node::api {

[[nodiscard]] inline std::string folded_entry_details(const ledger::proto::CatalogueContent& content) {
  std::string text = content.code() + " " + content.summary() + " " + content.coverage();
  for (const std::string& keyword : content.keywords()) text += " " + keyword;
  for (const std::string& item : content.data_items()) text += " " + item;
  return folded_text(text).substr(0, kFoldedBytesMax);
}

}  // namespace circula::node::api
