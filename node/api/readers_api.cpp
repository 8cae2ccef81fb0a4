// GET /v1/readers: who else may read a subject (docs/reference/api.md, "Readers").
#include <boost/json/array.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/members/successors.h"
#include "ledger/sharing/catalogue.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/api/agent_access.h"
#include "node/api/context.h"
#include "node/api/documents.h"
#include "node/api/fields.h"
#include "node/api/parameters.h"
#include "node/api/readable.h"
#include "node/api/views.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::SubjectKey;
using ledger::SubjectKind;

constexpr std::size_t kReaderKeysMax = 64;

void add_holders(const Backend& backend, const ledger::ShortId& title, std::string_view rights, Oids& found) {
  for (const char right : rights) {
    const auto table = read<ledger::proto::RightState>(backend, ledger::right_key(title, right));
    if (!table) continue;
    for (const ledger::proto::Holder& holder : table->holders()) found.insert(holder.oid());
  }
}

// The organisation code or id with which the key continues after its kind.
std::string name_in(const SubjectKey& key) {
  const std::string path = key.substr(key.find('/') + 1);
  return path.substr(0, path.find('/'));
}

// Those who answer for a public subject: its organisation, its sellers, or the holders of its title.
Oids owners_of(const Backend& backend, const SubjectKey& key) {
  namespace proto = ledger::proto;
  const SubjectKind kind = ledger::kind_of(key);
  Oids found;
  if (const auto listing =
          kind == SubjectKind::kListing ? read<proto::ListingState>(backend, key) : std::nullopt) {
    add_holders(backend, ledger::short_id(listing->product()), "O", found);
    found.insert(listing->exchange());
    return found;
  }
  if (const auto entry =
          kind == SubjectKind::kCatalogue ? read<proto::CatalogueState>(backend, key) : std::nullopt)
    return {entry->provider()};
  const std::string name = name_in(key);
  if (ledger::check_oid(name)) return {name};
  const auto title = crypto::fixed_from_hex<ledger::ShortId>(name);
  if (!title) return found;
  add_holders(backend, *title, "HUO", found);
  if (!found.empty()) return found;
  if (const auto asset = read<proto::AssetState>(backend, ledger::asset_key(*title)))
    return {asset->applicant()};
  if (const auto product = read<proto::ProductState>(backend, ledger::product_key(*title)))
    return {product->maker()};
  return found;
}

// A public subject also concerns the organisations that it names, and the holders and registrar of its title.
Oids concerned_with(const Backend& backend, const SubjectKey& key, const ledger::Subject& subject) {
  Oids found = owners_of(backend, key);
  if (const auto title = crypto::fixed_from_hex<ledger::ShortId>(name_in(key))) {
    if (const auto asset = read<ledger::proto::AssetState>(backend, ledger::asset_key(*title)))
      found.insert(asset->registrar());
    if (const auto product = read<ledger::proto::ProductState>(backend, ledger::product_key(*title)))
      found.insert(product->registrar());
    found.erase("");
  }
  const auto fields = subject_message(key, subject.fields);
  // title/ names objectors and licensees, which any member can become.
  if (!fields || ledger::kind_of(key) == SubjectKind::kTitle) return found;
  each_string(*fields, [&](const google::protobuf::FieldDescriptor& field, const std::string& value) {
    if (is_organisation(field, value)) found.insert(value);
    if (field.name() == "subject" && value.size() == ledger::ShortId::kSize)
      add_holders(backend, ledger::short_id(value), "HUO", found);
  });
  return found;
}

struct Circle {
  SubjectKey key;
  Oids parties = {};
  bool is_public = false;
  bool is_exclusive = false;  // a public subject's owners and one other organisation
};

// A private subject's history root depends on its blinds, so only its readers know it. A reader passes it to a portal whose
// operator is no party.
ledger::Result<SubjectKey> asked_key(const Backend& backend, const Caller& caller, const Request& request,
                                     std::size_t slash) {
  const std::string& typed = request.query.at("of");
  const std::string kind = typed.substr(0, slash), id = typed.substr(slash + 1);
  const auto pass = crypto::fixed_from_hex<crypto::Digest>(request.query_value("pass").value_or(""));
  const auto is_passed = [&](const SubjectKey& key) {
    const auto subject = backend.subject(key);
    if (!subject || !*subject || (*subject)->history.root() != *pass) return false;
    const auto newest = backend.index().history(key, (*subject)->count() - 1, (*subject)->count());
    if (!newest || newest->empty()) return false;
    const auto effect = ledger::decode_effect(newest->front().effect);
    return effect && effect->blind;
  };
  if (pass) {
    if (auto key = subject_key_in_path(backend, kind, id, is_passed); key && is_passed(*key)) return key;
  }
  return readable_key(backend, kind, id, caller);
}

ledger::Result<Circle> circle_of(const Backend& backend, const Caller& caller, const Request& request) {
  const std::string typed = request.query.at("of");
  const std::size_t slash = typed.find('/');
  if (slash == std::string::npos || !ledger::find_kind(typed))
    return ledger::error(Code::E_REQUEST, "\"of\" must be the key of an object, such as contract/ct-…", "of");
  CIRCULA_TRY(auto key, asked_key(backend, caller, request, slash));
  const bool is_public = visibility_of(ledger::kind_of(key)) == Visibility::public_;
  const auto other = request.query_value("with");
  if (other && (!is_public || !ledger::check_oid(*other)))
    return ledger::error(Code::E_REQUEST,
                         "\"with\" must be an organisation code, and \"of\" a public subject", "with");
  if (!is_public) {
    Oids parties = parties_of_subject(backend, key);
    if (const auto dispute = ledger::kind_of(key) == SubjectKind::kDispute
                                 ? read<ledger::proto::DisputeState>(backend, key)
                                 : std::nullopt;
        dispute && !dispute->forum().empty())
      parties.insert(dispute->forum());
    return Circle{std::move(key), std::move(parties)};
  }
  CIRCULA_TRY(const auto subject, backend.subject(key));
  if (!subject || (other && !read<ledger::proto::OrgState>(backend, ledger::org_key(*other))))
    return Caller::not_party();
  if (!other) return Circle{key, concerned_with(backend, key, *subject), true};
  Circle circle{key, owners_of(backend, key), true, true};
  circle.parties.insert(*other);

  return circle;
}

std::string_view access_of(const Backend& backend, const Caller& reader, const Circle& circle) {
  if (!circle.is_public) {
    if (!reader.may_read_subject(circle.key)) return "none";
    const bool is_party =
        circle.parties.contains(reader.oid()) || agents_in_deal(backend, circle.key).contains(reader.oid());
    return is_party ? "party" : "supervisor";
  }
  if (circle.parties.contains(reader.oid())) return "party";
  if (reader.may_read(circle.parties)) return "supervisor";
  if (circle.is_exclusive) return "none";
  // Every registrar can examine an application.
  return reader.is_registrar() && views::is_for_registrars(ledger::kind_of(circle.key)) ? "supervisor"
                                                                                        : "public";
}

boost::json::object reader_view(const Backend& backend, const Caller& caller, const crypto::PublicKey& key,
                                const std::optional<Circle>& circle) {
  const Caller reader = Caller::of(backend, key);
  boost::json::object view{{"public_key", hex_text(key.view())}, {"active", !reader.oid().empty()}};
  if (const std::string oid = organisation_of(backend, key); !oid.empty()) view["oid"] = oid;
  if (circle) view["access"] = access_of(backend, reader, *circle);
  if (reader.oid().empty()) return view;
  view["usage"] = ledger::json_view(reader.key_state())["usage"];
  view["status"] = ledger::json_view(reader.organisation())["status"];
  // An exchange's portal must respect that exchange's suspensions, and no other's.
  const auto successors = read<ledger::proto::Successors>(backend, ledger::config_key("successors"))
                              .value_or(ledger::proto::Successors());
  if (reader.organisation().has_suspending_exchange() &&
      ledger::successor_of(successors, reader.organisation().suspending_exchange(),
                           ledger::proto::ORG_KIND_EXCHANGE) == caller.oid())
    view["status"] = "suspended";
  return view;
}

Answer list_readers(const Backend& backend, const Request& request) {
  const Caller caller = Caller::of(backend, request.caller);
  CIRCULA_TRY(const auto keys, key_list_parameter(request, "keys", kReaderKeysMax));
  CIRCULA_TRY(const bool with_documents, flag_parameter(request, "documents"));
  boost::json::object answer;
  std::optional<Circle> circle;
  if (request.query.contains("of")) {
    CIRCULA_TRY(circle, circle_of(backend, caller, request));
    answer["subject"] = circle->key;
    answer["public"] = circle->is_public;
    answer["parties"] = boost::json::array(circle->parties.begin(), circle->parties.end());
    const Oids agents = agents_in_deal(backend, circle->key);
    answer["agents"] = boost::json::array(agents.begin(), agents.end());
  }
  boost::json::array readers;
  for (const crypto::PublicKey& key : keys) readers.push_back(reader_view(backend, caller, key, circle));
  answer["keys"] = std::move(readers);
  if (!circle || !with_documents) return json_answer(answer);
  CIRCULA_TRY(const auto documents, documents_of(backend, caller, circle->key, circle->parties));
  boost::json::array& views = answer["documents"].emplace_array();
  for (const Document& document : documents)
    views.push_back(boost::json::object{
        {"digest", hex_text(crypto::as_bytes(document.digest))},
        {"field", document.field},
        {"signers", boost::json::array(document.signers.begin(), document.signers.end())}});
  return json_answer(answer);
}

}  // namespace

Routes reader_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/readers",
           Visibility::party,
           {"listReaders", "Report who else may read a subject", "Readers"},
           queued(context, ReadQueue::kScan,
                  [context](const Request& request) { return list_readers(context->backend, request); }),
           {{"of", "the key of a subject that the caller can read"},
            {"with", "the code of an organisation that deals with the owners of a public subject"},
            {"pass",
             "the subject's history root, obtained from one of its readers; required if the caller cannot "
             "read the subject"},
            {"keys", "comma-separated public keys"},
            {"documents", "1 adds the subject's documents"}}}};
}

}  // namespace circula::node::api
