// A catalogue entry is identified by its provider and code.
#include "ledger/sharing/catalogue_content.h"
#include "ledger/sharing/share.pb.h"
#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"
#include "node/imports/lost_digits.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kShareRecord{31};

// Without its lists, an entry is always within the limit.
void fit_entry(Row& row, proto::CatalogueContent& content) {
  const auto is_too_large = [&] { return content.ByteSizeLong() > ledger::kCatalogueContentBytesMax; };
  if (!is_too_large()) return;
  add_problem(row.request.applies("shorten") ? row.plan.fixed : row.plan.problems,
              {"", "too_large", "", std::to_string(ledger::kCatalogueContentBytesMax), "shorten"});
  for (auto* list : {content.mutable_keywords(), content.mutable_data_items()}) {
    while (is_too_large() && !list->empty()) list->RemoveLast();
  }
}

// Grounds that the row does not repeat end with their attribute.
void drop_former_grounds(const Row& row, proto::CatalogueContent& content) {
  if (content.attribute() != proto::SHARING_ATTRIBUTE_CONDITIONAL && row.value("conditions") == nullptr)
    content.clear_conditions();
  if (content.attribute() != proto::SHARING_ATTRIBUTE_NOT_SHARED && row.value("legal_basis") == nullptr)
    content.clear_legal_basis();
}

// The columns are named after the fields.
void check_entry(Row& row, const proto::CatalogueContent& content) {
  for (const ledger::Error& fault : ledger::catalogue_content_faults(content, row.rules())) {
    const std::string column = fault.field.substr(0, fault.field.find('['));
    if (!column.empty() && !row.require(column)) continue;
    if (column == "conditions" || column == "legal_basis") {
      row.report(column, "grounds", "", column == "conditions" ? "conditional" : "not_shared");
    } else {
      row.report(refused_problem(column, ledger::name(fault.code), fault.detail));
    }
  }
}

const proto::CatalogueContent& newest_content(const proto::CatalogueState& state) {
  return state.has_proposed() ? state.proposed() : state.content();
}

void check_new_code(Row& row, const std::string& owner, const proto::CatalogueContent& content) {
  const auto is_imported_as = [&](const std::string& code) {
    const auto other =
        row.read<proto::CatalogueState>(ledger::catalogue_key(ledger::catalogue_entry_id(owner, code)));
    return other && newest_content(*other).name() == content.name();
  };
  for (const std::string& variant : zero_padded_variants(content.code())) {
    if (is_imported_as(variant)) row.report("code", "zeros", content.code(), variant);
  }
  check_digits(row, "code", is_imported_as);
}

void plan_publication(Row& row, const ledger::ObjectId& id, const proto::CatalogueState& state) {
  proto::Share body;
  body.mutable_publish()->set_catalogue(std::string(id.text()));
  body.mutable_publish()->set_revision(state.revision());
  Step& step = row.send("publish", state.review().regulator(), kShareRecord, body);
  step.role = "regulator";
  step.usages = {"officer", "cdo"};
}

}  // namespace

void plan_entry(Row& row) {
  if (!row.has_feature(ledger::Feature::kSharing)) return row.report("", "rules");
  const std::string owner = row.owner();
  const std::string code = row.text("code");
  row.plan.label = row.text("name", code);
  const ledger::ObjectId id = ledger::catalogue_entry_id(owner, code);
  if (!owner.empty() && !code.empty()) row.plan.keys.push_back({"code", ledger::catalogue_key(id)});
  const auto state = row.read<proto::CatalogueState>(ledger::catalogue_key(id));
  const proto::CatalogueContent newest = state ? newest_content(*state) : proto::CatalogueContent();

  proto::Share body;
  proto::CatalogueContent& wanted = *(state ? body.mutable_change() : body.mutable_enter()) = newest;
  row.fill("entry", wanted, !state);
  drop_former_grounds(row, wanted);
  fit_entry(row, wanted);
  check_entry(row, wanted);
  if (state) {
    row.identify(ledger::ObjectKind::kCatalogue, id);
    const bool is_pending = ledger::awaits_review(*state);
    if (!state->has_proposed() && (is_pending || state->status() != proto::CATALOGUE_STATUS_PUBLISHED))
      return row.wait("ended");
    if (is_same(wanted, newest)) {
      if (state->has_proposed()) is_pending ? plan_publication(row, id, *state) : row.wait("returned");
      return;
    }
  } else {
    check_new_code(row, owner, wanted);
  }
  row.send(state ? "change" : "enter", owner, kShareRecord, body);
}

}  // namespace circula::node::imports
