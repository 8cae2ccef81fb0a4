#include "ledger/sharing/catalogue.h"

#include "crypto/try.h"
#include "ledger/assets/title.h"
#include "ledger/format/canonical.h"
#include "ledger/members/identity.h"
#include "ledger/members/terms.h"
#include "ledger/sharing/catalogue_content.h"
#include "ledger/sharing/share.h"
#include "ledger/sharing/sharing_checks.h"

namespace circula::ledger {
namespace {

bool is_published_entry(const proto::CatalogueState& entry) {
  return entry.status() == proto::CATALOGUE_STATUS_PUBLISHED;
}

bool has_sharing_attribute(const proto::CatalogueContent& content) {
  return content.attribute() != proto::SHARING_ATTRIBUTE_UNSPECIFIED;
}

// Validates the content, and returns the key of the author's entry with its code.
Result<SubjectKey> key_for_content(const Execution& execution, const proto::CatalogueContent& content,
                                   const std::string& operation) {
  const std::vector<Error> faults = catalogue_content_faults(content, execution.rules().number());
  if (faults.empty()) return catalogue_key(catalogue_entry_id(execution.author_oid(), content.code()));
  Error first = faults.front();
  first.field = first.field.empty() ? operation : operation + "." + first.field;
  return first;
}

void apply_entry_revision(const Execution& execution, proto::CatalogueState& entry) {
  entry.set_status(entry.has_proposed() ? proto::CATALOGUE_STATUS_PUBLISHED
                                        : proto::CATALOGUE_STATUS_RETIRED);
  entry.set_updated_at_s(execution.time_s());
  if (!entry.has_proposed()) return;
  entry.mutable_content()->Swap(entry.mutable_proposed());
  entry.clear_proposed();
  entry.set_published_revision(entry.revision());
  if (entry.published_at_s() == 0) entry.set_published_at_s(execution.time_s());
}

// Empty if the revision needs no review. A former department can withdraw its entries from sharing alone.
Result<std::string> entry_reviewer(Execution& execution, const proto::CatalogueState& entry) {
  const bool is_proposed = has_sharing_attribute(entry.proposed());
  if (!is_proposed && !(is_published_entry(entry) && has_sharing_attribute(entry.content())))
    return std::string();
  auto regulator = regulator_of_department(execution, entry.provider(), "author");
  if (!regulator && !is_proposed) return std::string();
  return regulator;
}

bool restates_published(const proto::CatalogueState& entry, const proto::CatalogueContent& content) {
  return is_published_entry(entry) && serialise_canonical(content) == serialise_canonical(entry.content());
}

// Submits `entry.proposed` or, if it is absent, the retirement. Either replaces a pending revision.
Result<void> submit_entry_revision(Execution& execution, const SubjectKey& key,
                                   proto::CatalogueState& entry) {
  CIRCULA_TRY(const std::string reviewer, entry_reviewer(execution, entry));
  CIRCULA_TRY(execution.require(entry.provider(), reviewer.empty() ? kExecutive : kCdo, "author"));
  entry.set_revision(entry.revision() + 1);
  entry.clear_review();
  if (restates_published(entry, entry.proposed())) {
    entry.clear_proposed();
  } else if (reviewer.empty()) {
    apply_entry_revision(execution, entry);
  } else {
    proto::CatalogueReview& review = *entry.mutable_review();
    review.set_regulator(reviewer);
    review.set_submitted_at_s(execution.time_s());
    review.set_due_s(working_days_later(execution, execution.time_s(),
                                        chain_terms(execution).catalogue_review_working_days()));
  }
  execution.change(key, kEffectCatalogue, entry, entry);
  return {};
}

// Returns the entry with its review closed.
Result<proto::CatalogueState> review_catalogue_entry(Execution& execution, const std::string& id,
                                                     std::uint32_t revision, const std::string& operation) {
  CIRCULA_TRY(auto entry, execution.find_object<proto::CatalogueState>(id, operation + ".catalogue"));
  const std::string& author = execution.author_oid();
  if (author == entry.provider() || !is_regulator(execution, author))
    return error(Code::E_ROLE, "only a regulator other than the provider can review a catalogue entry",
                 "author");
  if (author != entry.review().regulator() && !oversees_department(execution, author, entry.provider()))
    return organisation_out_of_scope("author");
  CIRCULA_TRY(execution.require(author, kExecutive, "author"));
  if (!awaits_review(entry))
    return error(Code::E_STATE, "no revision of the entry awaits review", operation + ".catalogue");
  if (revision != entry.revision())
    return error(Code::E_CONFLICT,
                 UserMessage("revision {} awaits review, not {}; read it, then specify its number",
                             entry.revision(), revision),
                 operation + ".revision");
  entry.mutable_review()->set_reviewed_at_s(execution.time_s());
  entry.mutable_review()->set_reviewed_by(author);
  return entry;
}

}  // namespace

Result<void> enter_in_catalogue(Execution& execution, const proto::CatalogueContent& content) {
  CIRCULA_TRY(const SubjectKey key, key_for_content(execution, content, "enter"));
  if (execution.exists(key))
    return error(Code::E_DUPLICATE,
                 UserMessage("your entry {} already has this code; change that entry, or use another code",
                             shown_key(key)),
                 "enter.code");
  proto::CatalogueState entry;
  entry.set_provider(execution.author_oid());
  entry.set_status(proto::CATALOGUE_STATUS_UNPUBLISHED);
  *entry.mutable_proposed() = content;
  return submit_entry_revision(execution, key, entry);
}

Result<void> change_catalogue_entry(Execution& execution, const proto::CatalogueContent& content) {
  CIRCULA_TRY(const SubjectKey key, key_for_content(execution, content, "change"));
  auto entry = execution.read<proto::CatalogueState>(key);
  if (!entry)
    return error(Code::E_NOT_FOUND,
                 UserMessage("your organisation has no catalogue entry with the code \"{}\"", content.code()),
                 "change.code");
  // Restating the published content withdraws a pending or returned revision.
  if (awaits_review(*entry) ? serialise_canonical(content) == serialise_canonical(entry->proposed())
                            : !entry->has_proposed() && restates_published(*entry, content))
    return error(Code::E_DUPLICATE, "nothing would change", "change");
  *entry->mutable_proposed() = content;
  return submit_entry_revision(execution, key, *entry);
}

Result<void> retire_catalogue_entry(Execution& execution, const proto::CatalogueRetire& body) {
  CIRCULA_TRY(auto entry, execution.find_object<proto::CatalogueState>(body.catalogue(), "retire.catalogue"));
  if (execution.author_oid() != entry.provider())
    return error(Code::E_ROLE, UserMessage("only its provider, {}, can retire the entry", entry.provider()),
                 "author");
  if (!entry.has_proposed() && (awaits_review(entry) || !is_published_entry(entry)))
    return error(Code::E_STATE, "the entry is already retired, or its retirement awaits review",
                 "retire.catalogue");
  entry.clear_proposed();
  return submit_entry_revision(execution, catalogue_key(short_id(body.catalogue())), entry);
}

Result<void> publish_catalogue_entry(Execution& execution, const proto::CataloguePublish& body) {
  CIRCULA_TRY(auto entry, review_catalogue_entry(execution, body.catalogue(), body.revision(), "publish"));
  if (has_sharing_attribute(entry.proposed())) {
    CIRCULA_TRY(regulator_of_department(execution, entry.provider(), "publish.catalogue"));
  }
  apply_entry_revision(execution, entry);
  execution.change(catalogue_key(short_id(body.catalogue())), kEffectCatalogue, entry, entry);
  return {};
}

Result<void> return_catalogue_entry(Execution& execution, const proto::CatalogueReturn& body) {
  CIRCULA_TRY(check_sharing_text(execution.rules().number(), body.reason(), "return.reason"));
  CIRCULA_TRY(auto entry, review_catalogue_entry(execution, body.catalogue(), body.revision(), "return"));
  entry.mutable_review()->set_reason(body.reason());
  execution.change(catalogue_key(short_id(body.catalogue())), kEffectCatalogue, entry, entry);
  return {};
}

Result<proto::CatalogueState> find_shareable_entry(Execution& execution, const std::string& id,
                                                   const std::string& field) {
  CIRCULA_TRY(auto entry, execution.find_object<proto::CatalogueState>(id, field));
  if (!is_published_entry(entry))
    return error(Code::E_NOT_SHARED, "the entry has not been published by a regulator, or is retired", field);
  if (!is_shareable(entry.content()))
    return error(Code::E_NOT_SHARED,
                 UserMessage("{} does not share this data; only it can change the entry's sharing attribute",
                             entry.provider()),
                 field);
  return entry;
}

}  // namespace circula::ledger
