#include "node/api/followed_names.h"

#include <algorithm>
#include <ranges>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/members/identity.h"
#include "ledger/members/organisation.h"
#include "node/api/entry_search.h"
#include "node/api/folded_text.h"
#include "node/api/simplified_chinese.h"
#include "node/api/stored_fields.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

using ledger::Bytes;
using ledger::ByteView;
using ledger::SubjectKey;
using ledger::SubjectKind;

constexpr std::uint8_t kNameRows = 'n';

Bytes name_row(const SubjectKey& key) {
  Bytes row{kNameRows};
  crypto::put_bytes(row, key);
  return row;
}

void put_text(Bytes& out, std::string_view text) {
  crypto::put_u16be(out, static_cast<std::uint16_t>(text.size()));
  crypto::put_bytes(out, text);
}

Bytes encode_name(const FoldedName& name) {
  Bytes out;
  crypto::put_u8(out, name.is_over ? 1 : 0);
  put_text(out, name.words);
  put_text(out, name.owner);
  put_text(out, name.summary);
  crypto::put_bytes(out, name.number);
  return out;
}

FoldedName decode_name(std::string_view key, ByteView value) {
  crypto::Reader in(value);
  FoldedName name{SubjectKey(key), {}, {}, {}, in.u8() == 1};
  name.words = crypto::as_text(in.bytes(in.u16be()));
  name.owner = crypto::as_text(in.bytes(in.u16be()));
  name.summary = crypto::as_text(in.bytes(in.u16be()));
  name.number = crypto::as_text(in.bytes(in.remaining()));
  return name;
}

std::string folded_number(std::string_view text) {
  std::string number = folded_text(text);
  std::erase(number, ' ');
  return number;
}

// `owner` is the organisation's code, which the caller replaces with its name.
FoldedName folded_name(const views::Change& change) {
  namespace proto = ledger::proto;
  const SubjectKey& key = change.key;
  if (change.subject.kind == SubjectKind::kAsset) {
    const auto& asset = change.fields<proto::AssetState>();
    return {key,
            folded_text(asset.description().title()),
            asset.applicant(),
            folded_number(asset.certificate()),
            asset.status() != proto::ASSET_STATUS_CERTIFIED,
            folded_text(asset.description().summary())};
  }
  if (change.subject.kind == SubjectKind::kProduct) {
    const auto& product = change.fields<proto::ProductState>();
    return {key, folded_text(product.title()), product.maker(), folded_number(product.certificate()),
            product.retired() || product.status() != proto::ASSET_STATUS_CERTIFIED};
  }
  if (change.subject.kind == SubjectKind::kCatalogue) {
    const auto& entry = change.fields<proto::CatalogueState>();
    return {key,
            folded_text(entry.content().name()),
            entry.provider(),
            folded_number(entry.content().code()),
            entry.status() != proto::CATALOGUE_STATUS_PUBLISHED,
            folded_entry_details(entry.content())};
  }
  const std::string_view id = std::string_view(key).substr(key.find('/') + 1);
  if (change.subject.kind != SubjectKind::kOrg) return {key, {}, {}, folded_number(id), false};
  const auto& organisation = change.fields<proto::OrgState>();
  return {key,
          folded_text(organisation.profile().name()),
          {},
          folded_number(id),
          organisation.status() == proto::ORG_STATUS_EXITED};
}

}  // namespace

ledger::Result<std::string> organisation_name(const Backend& backend, const std::string& oid) {
  const auto organisation = stored_fields<ledger::proto::OrgState>(backend, ledger::org_key(oid));
  if (!organisation) return organisation.error();
  return *organisation ? (*organisation)->profile().name() : std::string();
}

ledger::Result<std::vector<std::string>> former_names(const ledger::LogIndex& index,
                                                      const SubjectKey& organisation,
                                                      const ledger::Subject& subject) {
  constexpr std::uint64_t kChangesMax = 1'000, kNamesMax = 16;
  const std::uint64_t count = subject.count();
  CIRCULA_TRY(const auto rows, index.history(organisation, count - std::min(count, kChangesMax), count));
  ledger::proto::OrgState state;
  state.ParseFromString(subject.fields);
  std::vector<std::string> names;
  for (const ledger::HistoryRow& row : std::views::reverse(rows)) {
    CIRCULA_TRY(const auto effect, ledger::decode_effect(row.effect));
    ledger::proto::OrgRegistered registered;
    ledger::proto::OrgUpdated updated;
    if (effect.type == ledger::kEffectOrgRegistered) registered.ParseFromString(effect.fields);
    if (effect.type == ledger::kEffectOrgUpdated) updated.ParseFromString(effect.fields);
    std::string name = registered.profile().name() + updated.profile().name();
    if (name.empty() || name == state.profile().name() || std::ranges::contains(names, name)) continue;
    names.push_back(std::move(name));
    if (names.size() == kNamesMax) break;
  }
  return names;
}

// Rows that were folded without the dictionaries are rebuilt once these are installed. Increment the number
// after changing a released label that listings are found by.
std::string_view FollowedNames::version() const {
  return check_chinese_dictionaries() ? "names 5" : "names 5 without OpenCC";
}

bool FollowedNames::follows(SubjectKind kind) const {
  return kind == SubjectKind::kAsset || kind == SubjectKind::kOrg || kind == SubjectKind::kProduct ||
         kind == SubjectKind::kVoucher || kind == SubjectKind::kListing ||
         kind == SubjectKind::kListingDetails || kind == SubjectKind::kCatalogue;
}

ledger::Result<void> FollowedNames::note(const views::Change& change, ledger::WriteBehind& rows) {
  if (change.subject.kind == SubjectKind::kListing || change.subject.kind == SubjectKind::kListingDetails) {
    CIRCULA_TRY(auto listing, listings_.name_of(backend_, change.key.substr(change.key.find('/') + 1)));
    if (listing) put(std::move(*listing), rows);
    return {};
  }
  const bool is_version = std::ranges::count(change.key, '/') > 1;  // of a product, which has the name
  if (is_version) return {};
  auto name = name_of(change);
  if (!name) return name.error();
  if (change.subject.kind != SubjectKind::kOrg) {
    put(std::move(*name), rows);
    return {};
  }
  CIRCULA_TRY(const auto former, former_names(change.index, change.key, change.subject));
  for (const std::string& one : former) name->summary += folded_text(one) + " ";
  const auto stored = rows.get(name_row(change.key));
  if (!stored) return stored.error();
  // Titles may have been noted under the cached name before the organisation had a row.
  const auto cached = owners_.extract(change.key.substr(change.key.find('/') + 1));
  const bool is_renamed = (*stored && decode_name(change.key, **stored).words != name->words) ||
                          (cached && cached.mapped() != name->words);
  put(std::move(*name), rows);
  return is_renamed ? note_titles_of(change.key, rows) : ledger::Result<void>();
}

ledger::Result<FoldedName> FollowedNames::name_of(const views::Change& change) {
  FoldedName name = folded_name(change);
  if (name.owner.empty()) return name;
  auto owner = owners_.find(name.owner);
  if (owner == owners_.end()) {
    CIRCULA_TRY(const auto text, organisation_name(backend_, name.owner));
    owner = owners_.emplace(name.owner, folded_text(text)).first;
  }
  name.owner = owner->second;
  return name;
}

// Its titles are found by its new name.
ledger::Result<void> FollowedNames::note_titles_of(const SubjectKey& organisation,
                                                   ledger::WriteBehind& rows) {
  constexpr std::size_t kTitlesAtOnce = 1'000;
  for (const SubjectKind kind : {SubjectKind::kAsset, SubjectKind::kProduct, SubjectKind::kCatalogue}) {
    const views::RelatedList list{organisation.substr(organisation.find('/') + 1), kind, false};
    std::optional<views::RelatedPlace> after;
    do {
      const auto places = views::related_places(rows, list, after, kTitlesAtOnce);
      if (!places) return places.error();
      for (const views::RelatedPlace& place : *places) {
        const auto subject = backend_.subject(place.key);
        if (!subject) return subject.error();
        if (!*subject || std::ranges::count(place.key, '/') != 1) continue;
        auto name = name_of({place.key, **subject, backend_.index()});
        if (!name) return name.error();
        put(std::move(*name), rows);
      }
      after = places->size() == kTitlesAtOnce ? std::optional(places->back()) : std::nullopt;
    } while (after);
  }
  return {};
}

void FollowedNames::put(FoldedName name, ledger::WriteBehind& rows) {
  rows.publish(name_row(name.key), encode_name(name));
  if (is_read_) names_.note(std::move(name));
}

ledger::Result<const NameIndex*> FollowedNames::index(const ledger::WriteBehind& rows) {
  if (auto loaded = check_chinese_dictionaries(); !loaded) return loaded.error();
  const Lock lock(updating_);
  if (!is_read_) {
    const auto read = rows.scan(ledger::KeyRange::prefix(Bytes{kNameRows}), ledger::Direction::kForward,
                                [this](ByteView row, ByteView value) {
                                  names_.note(decode_name(crypto::as_text(row.subspan(1)), value));
                                  return true;
                                });
    if (!read) return read.error();
    is_read_ = true;
  }
  names_.take();
  return &names_;
}

}  // namespace circula::node::api
