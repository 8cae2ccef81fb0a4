// circula sell: asset, certificate, product, certificate, the connector's copy, revenue agreement and listing.
#include <fmt/core.h>
#include <algorithm>
#include <filesystem>
#include <functional>

#include "cli/records/contract_defaults.h"
#include "cli/records/offer_kinds.h"
#include "cli/records/tariff_file.h"
#include "cli/sale/revenue_split.h"
#include "cli/sale/sale_commands.h"
#include "cli/sale/sale_run.h"
#include "cli/sale/sold_data.h"
#include "client/files/local_file.h"
#include "client/nodes/chain_feature.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/typed_text.h"
#include "crypto/try.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/own_bytes.h"
#include "ledger/assets/product.pb.h"
#include "ledger/format/canonical.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::uint32_t kAgreementRecord = 26;

bool is_title_id(const std::string& text) {
  return (text.starts_with("as-") || text.starts_with("pd-")) &&
         text.find_first_of("./") == std::string::npos;
}

class Selling {
 public:
  Selling(SaleRun& run, const Arguments& arguments) : run_(run), arguments_(arguments), seller_(run.self()) {}

  // Reads the options and the ledger, and reports conflicts between them before anything is signed.
  Result<void> prepare() {
    CIRCULA_TRY(exchange_, run_.names().exchange_of(arguments_.text("exchange"), seller_.oid()));
    CIRCULA_TRY(run_.check_kind(exchange_, proto::ORG_KIND_EXCHANGE, "--exchange"));
    CIRCULA_TRY(const std::uint32_t fee_ppm, announced_fee());
    CIRCULA_TRY(split_,
                read_revenue_split(arguments_, seller_.oid(), exchange_, fee_ppm,
                                   [this](const std::string& typed) { return run_.names().oid(typed); }));
    CIRCULA_TRY(seller_.check_options("listing list", arguments_, {"offer"}));
    CIRCULA_TRY(find_data());
    if (asset_.exists()) {
      CIRCULA_TRY(find_product());
    }
    CIRCULA_TRY(check_unit());
    CIRCULA_TRY(read_price());
    if (product_.exists()) {
      CIRCULA_TRY(find_agreement());
      CIRCULA_TRY(find_listing());
    }
    CIRCULA_TRY(prepare_publication());
    CIRCULA_TRY(prepare_offer());
    plan();
    return {};
  }

  Result<void> advance() {
    for (const auto stage : {&Selling::register_asset, &Selling::certify_asset, &Selling::register_product,
                             &Selling::certify_product, &Selling::publish, &Selling::agree_shares,
                             &Selling::list, &Selling::offer}) {
      if (run_.is_waiting()) break;
      CIRCULA_TRY((this->*stage)());
    }
    return {};
  }

  void answer() {
    std::vector<std::string> buy{"buy", listing_, "--purpose", example_purpose_};
    if (arguments_.has("per")) buy.insert(buy.end(), {"--months", "12"});
    if (arguments_.has("on-request")) buy.insert(buy.end(), {"--total", "5000.00"});
    if (arguments_.has("tariff"))
      buy.insert(buy.end(), {"--budget", "500.00", "--monthly", ledger::month_key(run_.now())});
    const std::string conclusion =
        run_.advice(tr("{} is for sale at {}. For example, a buyer runs:", quoted_text(title_),
                       run_.described({exchange_})),
                    seller_.shell.terminal().command(buy)) +
        delivery_advice();
    run_.answer("sale",
                {{"asset", tr("Asset"), asset_.id},
                 {"product", tr("Product"), product_.id},
                 {"agreement", tr("Revenue agreement"), agreement_},
                 {"listing", tr("Listing"), listing_}},
                conclusion, tariff_report_);
  }

 private:
  // The node's word. The review shows it before the seller signs.
  [[nodiscard]] Result<std::uint32_t> announced_fee() const {
    CIRCULA_TRY(const auto status, api::as<api::Status>(seller_.client.get("/v1/status")));
    for (const auto& fee : status.fees()) {
      if (fee.exchange() == exchange_) return static_cast<std::uint32_t>(fee.rate_ppm());
    }
    return 0U;
  }

  [[nodiscard]] bool is_api() const {
    return product_.exists() ? product_->kind() == proto::PRODUCT_KIND_API
                             : is_url_ || arguments_.has("tariff");
  }

  // Terms can be published later, but never hidden again.
  [[nodiscard]] bool has_partner() const { return arguments_.has("share"); }

  [[nodiscard]] std::string default_in(const std::string& table) const {
    return contract_default<std::string>(table + (arguments_.has("tariff") ? "/tariff"
                                                  : is_api()               ? "/api"
                                                                           : "/file"));
  }

  template <class Title>
  [[nodiscard]] bool has_ended(const Title& title) const {
    if constexpr (std::is_same_v<Title, proto::ProductState>) {
      if (title.retired()) return true;
    }
    if (title.status() == proto::ASSET_STATUS_CERTIFIED) return title.valid_to_s() <= run_.now();
    return title.status() != proto::ASSET_STATUS_APPLIED && title.status() != proto::ASSET_STATUS_NOTICE;
  }

  // The candidate that is still in progress or in force, if any.
  template <class Title>
  Result<Title> current_of(const std::vector<Title>& candidates) const {
    for (const Title& title : candidates) {
      if (!has_ended(title.state)) return title;
    }
    if (candidates.empty() || arguments_.has("again")) return Title();
    return error(Code::E_STATE, UserMessage("the earlier registration {} was refused or has ended; read its "
                                            "history with `circula history`, or use --again to apply again",
                                            candidates.front().id));
  }

  Result<RecordInput> application(const std::string& data) {
    return seller_.record("asset",
                          record_arguments({{"title", title_}, {is_url_ ? "endpoint" : "content", data}}));
  }

  Result<std::string> product_unit() const {
    if (!product_.exists()) return arguments_.text("per", default_in("/units"));
    CIRCULA_TRY(const auto version, run_.read<proto::ProductVersionState>(
                                        fmt::format("product/{}/{}", product_.id, product_->versions())));
    return enum_name(version.description().unit(), proto::ProductUnit_descriptor());
  }

  Result<void> check_unit() const {
    if (!arguments_.has("per")) return {};
    if (arguments_.text("per") != "month" || arguments_.has("tariff"))
      return error(Code::E_USAGE, "--per must be month, and requires --price");
    if (!data_.is_folder() && !is_url_ && !application_.body.empty())
      return error(Code::E_USAGE,
                   "a subscription delivers a folder; put the file into a directory, and sell that");
    CIRCULA_TRY(const auto unit, product_unit());
    if (unit == "month") return {};
    return error(
        Code::E_DUPLICATE,
        UserMessage("{} is not sold by the month; omit --per, or choose another title", product_.id));
  }

  Result<void> find_data() {
    const std::string data = arguments_.text("DATA");
    title_ = typed_name(arguments_.text("title"));
    if (const std::string id = pasted_id(data);
        !exists(data) && data.find("://") == std::string::npos && is_title_id(id))
      return find_by_id(id);
    is_url_ = data.find("://") != std::string::npos;
    if (title_.empty()) return error(Code::E_USAGE, "the title is missing; name the product with --title");
    CIRCULA_TRY(application_, std::filesystem::is_directory(data)
                                  ? data_.scan_folder(arguments_.has("follow-links"),
                                                      std::bind_front(&Selling::application, this))
                                  : application(data));
    proto::AssetDescription applied;
    CIRCULA_TRY(ledger::message_from_json(object_at(application_.body, "description"), applied));
    if (!is_url_ && applied.size_bytes() == 0)
      return error(Code::E_FILE, UserMessage("{} is empty; choose the file that contains the data", data));
    CIRCULA_TRY(const auto assets, run_.related<proto::AssetState>("asset", "org/" + seller_.oid()));
    std::vector<decltype(asset_)> candidates;
    for (const auto& asset : assets) {
      if (asset.state.applicant() != seller_.oid()) continue;
      const proto::AssetDescription& description = asset.state.description();
      const bool is_same_title = description.title() == title_;
      // A subscription's folder keeps changing while its registration takes weeks.
      const bool is_same_data = description.content().digest() == applied.content().digest() ||
                                (is_same_title && data_.is_folder() && arguments_.has("per"));
      if (is_same_data && is_same_title) candidates.push_back({asset});
      if (is_same_data == is_same_title || has_ended(asset.state)) continue;
      return error(Code::E_DUPLICATE,
                   is_same_data ? UserMessage("you have already registered this data as {}; use that title, "
                                              "or pass the id {} to make another product from it",
                                              quoted_text(description.title()), asset.id)
                                : UserMessage("you have already registered other data as {}; choose another "
                                              "title, or pass the id {} to sell that data",
                                              quoted_text(title_), asset.id));
    }
    CIRCULA_TRY(asset_, current_of(candidates));
    return {};
  }

  Result<void> find_by_id(const std::string& typed) {
    CIRCULA_TRY(const auto id, run_.names().object(typed));
    const bool is_asset = id.starts_with("as-");
    CIRCULA_TRY(is_asset ? run_.load(asset_, id) : run_.load(product_, id));
    if (is_asset ? has_ended(asset_.state) : has_ended(product_.state))
      return error(Code::E_STATE,
                   UserMessage("{} was refused or has ended; read its history with `circula history`", id));
    if (title_.empty()) title_ = is_asset ? asset_->description().title() : product_->title();
    if (is_asset || title_ == product_->title()) return {};
    return error(Code::E_USAGE, UserMessage("{} already has the title {}; omit --title", id,
                                            quoted_text(product_->title())));
  }

  Result<void> find_product() {
    CIRCULA_TRY(const auto versions,
                run_.related<proto::ProductVersionState>("product", "asset/" + asset_.id));
    std::vector<decltype(product_)> candidates;
    for (const auto& version : versions) {
      if (version.state.description().title() != title_) continue;
      LedgerObject<proto::ProductState> product;
      CIRCULA_TRY(run_.load(product, version.id.substr(0, version.id.find('/'))));
      if (product->maker() == seller_.oid()) candidates.push_back(std::move(product));
    }
    CIRCULA_TRY(product_, current_of(candidates));
    return {};
  }

  Result<void> read_price() {
    if (arguments_.has("on-request")) return {};
    if (arguments_.has("price")) {
      CIRCULA_TRY(price_minor_, parse_amount(arguments_.text("price"), currency_, /*allows_zero=*/true));
      return {};
    }
    CIRCULA_TRY(const auto unit, product_unit());
    const std::string path = arguments_.text("tariff");
    CIRCULA_TRY(const auto bytes, read_text(path, kTariffBytesMax));
    const auto file = read_tariff(bytes, currency_, unit);
    if (!file) return error(Code::E_FORMAT, UserMessage("{}: {}", path, file.error().detail));
    tariff_report_ = report_tariff(seller_.shell, *file);
    tariff_ = file->tariff;
    tariff_.set_tolerance_ppm(contract_default("/tolerance_ppm"));
    return {};
  }

  // A product has one agreement in its lifetime.
  Result<void> find_agreement() {
    CIRCULA_TRY(const auto agreements,
                run_.related<proto::AgreementState>("agreement", "product/" + product_.id));
    const auto found = std::ranges::find(agreements, product_.id, [](const auto& one) {
      return shown_id<proto::AgreementState>(one.view, proto::AgreementState::kProductFieldNumber);
    });
    if (found == agreements.end()) return {};
    agreement_ = found->id;
    if (!arguments_.has("share") && !arguments_.has("commission")) return {};
    const std::string version = fmt::format("{}/{}", agreement_, found->state.versions_size());
    CIRCULA_TRY(auto state, run_.read<proto::AgreementVersionState>("agreement/" + version));
    if (state.terms().steps().empty()) {  // confidential
      CIRCULA_TRY(state, run_.read<proto::AgreementVersionState>("terms/" + version));
    }
    proto::AgreementTerms wanted;
    CIRCULA_TRY(ledger::message_from_json(split_.terms(), wanted));
    if (ledger::serialise_canonical(state.terms()) == ledger::serialise_canonical(wanted)) return {};
    return error(Code::E_DUPLICATE,
                 UserMessage("the product already has the revenue agreement {}, with other shares; omit "
                             "--share and --commission, or change it with `circula draft agreement`",
                             agreement_));
  }

  Result<void> find_listing() {
    CIRCULA_TRY(const auto listings, run_.related<proto::ListingState>("listing", "product/" + product_.id));
    const auto found = std::ranges::find_if(listings, [this](const auto& one) {
      return one.state.exchange() == exchange_ && is_live_listing(one.state, run_.now());
    });
    if (found == listings.end()) return {};
    listing_ = found->id;
    if (!found->state.purposes().empty()) example_purpose_ = found->state.purposes(0);
    if (found->state.status() == proto::LISTING_STATUS_SUSPENDED)
      return error(Code::E_STATE,
                   UserMessage("the listing {} is suspended; resume it with `circula draft listing resume`",
                               listing_));
    ledger::proto::Tariff listed;
    if (found->state.model() == proto::PRICING_MODEL_TIERED) {
      CIRCULA_TRY(listed, run_.tariff(listing_, found->state.price_version()));
      listed.set_tolerance_ppm(tariff_.tolerance_ppm());
    }
    if (found->state.price_minor() == price_minor_ &&
        (found->state.model() == proto::PRICING_MODEL_NEGOTIATED) == arguments_.has("on-request") &&
        ledger::serialise_canonical(listed) == ledger::serialise_canonical(tariff_))
      return {};
    return error(Code::E_DUPLICATE,
                 UserMessage("the product is already listed as {}, at another price; change it with `circula "
                             "draft listing price` or `circula draft listing tariff`",
                             listing_));
  }

  Result<void> prepare_publication() {
    if (application_.body.empty() || is_url_ || is_api() || product_->versions() > 1) return {};
    return data_.prepare(product_.id);
  }

  [[nodiscard]] std::string certificate_end() const {
    return ledger::day_key(run_.now() + contract_default("/certificate_days") * ledger::kSecondsPerDay);
  }

  void plan() {
    const std::string title = quoted_text(title_);
    if (!asset_.exists() && !product_.exists())
      run_.plan(
          tr("Register {} as the asset {}. You declare that it is your own data, of security grade 1 and "
             "without personal information. Its title and digest become public permanently; the data stays "
             "with you.",
             quoted_text(arguments_.text("DATA")), title));
    if (!product_.exists())
      run_.plan(tr("Register the product {}, which is the asset without processing.", title));
    if (Party* registrar = run_.registrar();
        registrar != nullptr && product_->status() != proto::ASSET_STATUS_CERTIFIED)
      run_.plan(
          tr("As {}, publish each application and certify its applicant as the sole holder, through {}.",
             run_.described({registrar->oid()}), date_text(certificate_end())));
    data_.plan();
    if (agreement_.empty()) {
      std::string shares;
      for (const RevenueSplit::Payee& payee : split_.payees)
        shares += (shares.empty() ? "" : ", ") + run_.described({payee.oid}) + " " +
                  summary_phrase("percent", payee.ppm);
      if (split_.fee_ppm != 0)
        run_.plan(tr("Pay {} a commission of {} on each sale, before sharing the income.",
                     run_.described({exchange_}), summary_phrase("percent", split_.fee_ppm)));
      run_.plan(
          has_partner()
              ? tr("Share the income: {}. The shares are confidential, and only a new version of the "
                   "agreement can change them.",
                   shares)
              : tr("Share the income: {}. The shares are public, and only a new version of the agreement can "
                   "change them.",
                   shares));
    }
    const std::string exchange = run_.described({exchange_});
    if (arguments_.has("on-request"))
      run_.plan(tr("List {} at {} with a price on request.", title, exchange));
    else if (arguments_.has("per"))
      run_.plan(tr("List {} at {} for {} a month.", title, exchange, amount_text(price_minor_, currency_)));
    else if (tariff_.tiers().empty())
      run_.plan(tr("List {} at {} for {}.", title, exchange, amount_text(price_minor_, currency_)));
    else
      run_.plan(tr("List {} at {} with a tariff. {}.", title, exchange,
                   summary_phrase("tariff", ledger::json_view(tariff_), {}, currency_)));
    if (!forum_.empty())
      run_.plan(tr(
          "Let any member buy without your signature, including a competitor. Each gets a non-exclusive "
          "licence for at least {} days. Permitted acts: {}. You deliver within {} days. Disputes go to {}.",
          contract_default("/licence_days"),
          summary_phrase("term", contract_default<boost::json::value>("/acts")),
          contract_default("/offer/delivery_days"), run_.described({forum_})));
    if (!forum_.empty() && arguments_.has("per"))
      run_.plan(is_api() ? tr("End each buyer's access with the months that it has paid for. Either side can "
                              "cancel the months that have not started.")
                         : tr("Let either side cancel the months that have not started."));
  }

  // The ledger requires the digests of a processing description and an offer.
  Result<std::string> no_document() const {
    std::string path = seller_.home.path("no-document.txt");
    CIRCULA_TRY(write_text(path, ledger::kNoProcessing));
    return path;
  }

  Result<void> register_title(auto& title, const SaleStep& step) {
    CIRCULA_TRY(const auto id, run_.submit(seller_, step));
    return run_.is_waiting() ? Result<void>() : run_.load(title, id);
  }

  Result<void> register_asset() {
    if (asset_.exists() || product_.exists()) return {};
    return register_title(
        asset_, {"register_asset", tr("Register the asset"), application_, {"/description/content/digest"}});
  }

  Result<void> register_product() {
    if (product_.exists()) return {};
    CIRCULA_TRY(const auto process, no_document());
    CIRCULA_TRY(const auto unit, product_unit());
    CIRCULA_TRY(auto record,
                seller_.record("product", record_arguments({{"title", title_},
                                                            {"kind", is_api() ? "api" : "dataset"},
                                                            {"unit", unit},
                                                            {"input", asset_.id},
                                                            {"process", process}})));
    return register_title(
        product_,
        {"register_product", tr("Register the product"), std::move(record), {"/register/description/title"}});
  }

  Result<void> certify_asset() { return product_.exists() ? Result<void>() : certify(asset_); }
  Result<void> certify_product() { return certify(product_); }

  Result<void> certify(auto& title) {
    if (title->status() == proto::ASSET_STATUS_APPLIED) {
      CIRCULA_TRY(give_notice(title));
    }
    return run_.is_waiting() || title->status() != proto::ASSET_STATUS_NOTICE ? Result<void>()
                                                                              : issue_certificate(title);
  }

  Result<void> give_notice(auto& title) {
    Party* registrar = run_.registrar();
    if (registrar == nullptr) {
      run_.wait_for(
          {"notice",
           {},
           run_.advice(tr("A registrar must examine the application {} and publish it:", short_id(title.id))),
           {"submit", "certify", "notice", title.id}});
      return {};
    }
    CIRCULA_TRY(auto record, registrar->record("certify notice", record_arguments({{"ASSET", title.id}})));
    CIRCULA_TRY(run_.submit(
        *registrar, {"notice", tr("Publish the application"), std::move(record), {"/notice/subject"}}));
    return run_.load(title, title.id);
  }

  Result<void> issue_certificate(const auto& title) {
    const std::string oid = title->registrar();
    const std::string holders =
        (title.id == asset_.id ? asset_->applicant() : product_->maker()) + "=1000000";
    const ledger::Seconds notice_end = title->notice_ends_s();
    const bool is_in_notice = !title->notice_over() && run_.now() < notice_end;
    Party* registrar = run_.party(oid);
    if (is_in_notice || registrar == nullptr) {
      const std::string text =
          is_in_notice
              ? tr("The public notice of {} lasts until {}. After that, {} must issue the certificate:",
                   short_id(title.id), date_text(end_instant_text(notice_end)), run_.described({oid}))
              : tr("{} must issue the certificate for {}:", run_.described({oid}), short_id(title.id));
      run_.wait_for(
          {"issue",
           {oid},
           run_.advice(text),
           {"submit", "certify", "issue", title.id, "--holders", holders, "--through", certificate_end()},
           {{"not_before", ledger::format_time(notice_end)}}});
      return {};
    }
    CIRCULA_TRY(
        auto record,
        registrar->record(
            "certify issue",
            record_arguments({{"ASSET", title.id}, {"holders", holders}, {"through", certificate_end()}})));
    CIRCULA_TRY(run_.submit(*registrar,
                            {"issue", tr("Issue the certificate"), std::move(record), {"/issue/subject"}}));
    return {};
  }

  Result<void> publish() { return data_.publish(product_.id); }

  [[nodiscard]] std::string delivery_advice() const {
    if (!is_api()) return data_.advice(product_.id);
    return run_.advice(
        tr("To authorise calls, add the API to connector.toml and run the connector. See "
           "docs/guides/delivery.md."));
  }

  Result<void> agree_shares() {
    if (!agreement_.empty()) return {};
    CIRCULA_TRY(const auto holders, run_.operators(product_.id));
    for (const std::string& holder : holders) {
      if (holder == seller_.oid() ||
          std::ranges::count(split_.payees, holder, &RevenueSplit::Payee::oid) != 0)
        continue;
      return error(
          Code::E_USAGE,
          UserMessage(
              "{} holds a share of the right to operate, but would receive no income; add it with --share",
              run_.described({holder})));
    }
    boost::json::object first{
        {"version", 1}, {"product", product_.id}, {"currency", currency_}, {"terms", split_.terms()}};
    if (has_partner()) first["confidential"] = true;
    const RecordInput record{
        kAgreementRecord, has_partner() ? 2U : 1U, {{"register", first}}, {"cdo", "officer"}};
    CIRCULA_TRY(agreement_,
                run_.submit(seller_,
                            {"agree_shares", tr("Agree the revenue shares"), record, {"/register/product"}}));
    return {};
  }

  Result<void> list() {
    if (!listing_.empty()) return {};
    CIRCULA_TRY(const auto document, arguments_.has("offer") ? arguments_.text("offer") : no_document());
    Arguments listing = record_arguments({{"PRODUCT", product_.id},
                                          {"exchange", exchange_},
                                          {"agreement", agreement_},
                                          {"offer", document},
                                          {"price", arguments_.text("price")},
                                          {"tariff", arguments_.text("tariff")},
                                          {"description", arguments_.text("description", title_)},
                                          {"modes", default_in("/modes")},
                                          {"contact-url", arguments_.text("contact-url")}});
    if (const auto purposes = arguments_.list("purposes"); !purposes.empty()) {
      listing.set("purposes", purposes);
      example_purpose_ = purposes.front();
    }
    if (arguments_.has("on-request")) listing.set("on-request", {""});
    CIRCULA_TRY(auto record, seller_.record("listing list", listing));
    CIRCULA_TRY(listing_, run_.submit(seller_, {"list",
                                                tr("List the product"),
                                                std::move(record),
                                                {"/list/product", "/list/exchange", "/list/offer/product",
                                                 "/list/offer/exchange"}}));
    return {};
  }

  // An offer that the seller has made or changed since then is never replaced.
  Result<void> prepare_offer() {
    if (!arguments_.has("buy-now") && !arguments_.has("on-request")) return {};
    CIRCULA_TRY(const bool possible, chain_has(seller_.client, ledger::Feature::kStandingOffers));
    if (!possible)
      return error(Code::E_TYPE,
                   "--buy-now and --on-request require rules 5; omit them, or upgrade the chain");
    if (!arguments_.has("buy-now")) return {};
    if (!listing_.empty()) {
      CIRCULA_TRY(const auto existing, standing_offer(seller_.client, listing_));
      if (existing) return {};
    }
    CIRCULA_TRY(forum_, arguments_.has("forum") ? run_.names().oid(arguments_.text("forum"))
                                                : only_arbitrator(run_.names()));
    return run_.check_kind(forum_, proto::ORG_KIND_ARBITRATOR, "--forum");
  }

  Result<void> offer() {
    if (forum_.empty()) return {};
    CIRCULA_TRY(auto record, seller_.record("listing offer",
                                            record_arguments({{"LISTING", listing_}, {"forum", forum_}})));
    CIRCULA_TRY(run_.submit(seller_,
                            {"offer", tr("Make the standing offer"), std::move(record), {"/offer/listing"}}));
    return {};
  }

  SaleRun& run_;
  const Arguments& arguments_;
  Party& seller_;
  std::string title_, exchange_;
  std::string currency_ = contract_default<std::string>("/currency");
  bool is_url_ = false;
  SoldData data_{run_, arguments_.text("DATA")};
  RecordInput application_;
  RevenueSplit split_;
  std::int64_t price_minor_ = 0;
  ledger::proto::Tariff tariff_;
  boost::json::object tariff_report_;
  LedgerObject<proto::AssetState> asset_;
  LedgerObject<proto::ProductState> product_;
  std::string agreement_, listing_;
  std::string forum_;  // empty unless a standing offer is to be made
  std::string example_purpose_ = "research";
};

}  // namespace

Result<int> run_sell(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--on-request", "--price"}));
  CIRCULA_TRY(at_most_one(arguments, {"--on-request", "--tariff"}));
  CIRCULA_TRY(at_most_one(arguments, {"--on-request", "--buy-now"}));
  if (arguments.has("forum") && !arguments.has("buy-now"))
    return error(Code::E_USAGE, "--forum requires --buy-now");
  if (!arguments.has("on-request") && arguments.has("price") == arguments.has("tariff"))
    return error(Code::E_USAGE, "specify exactly one of --price AMOUNT and --tariff FILE");
  CIRCULA_TRY(auto run, SaleRun::open(shell, arguments));
  Selling selling(run, arguments);
  CIRCULA_TRY(selling.prepare());
  CIRCULA_TRY(selling.advance());
  selling.answer();
  return 0;
}

}  // namespace circula::cli
