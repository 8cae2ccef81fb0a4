// Fills the portal as its members would, and checks what each role finds there.
#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>

#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "demo/market/demo_checks.h"
#include "demo/market/demo_portal_samples.h"
#include "ledger/format/json_text.h"

namespace circula::cli {
namespace {

class PortalStory {
 public:
  PortalStory(DemoSubject& demo, DemoPortal& served) : demo_(demo), portal_(served) {}

  Result<void> fill() {
    for (const GeneratedDocument& document : demo_.documents) {
      CIRCULA_TRY(portal_.upload(find_oid(demo_.world, document.author)->officer(), document));
    }
    const Language language = demo_.shell.language();
    const auto chain_id = crypto::fixed_from_hex<crypto::Digest>(demo_.cluster.chain_id).value();
    CIRCULA_TRY(
        portal_.post(applicant_, "/v1/applications", demo_application(language, chain_id, applicant_)));
    for (const DemoMessage& message : demo_messages()) {
      boost::json::object body{{"nonce", crypto::to_hex(crypto::random_fixed<crypto::ShortId>().view())},
                               {"text", sample_text(language, message.text, "\n")}};
      if (!message.offer_minor.empty()) body["offer_minor"] = message.offer_minor;
      CIRCULA_TRY(portal_.post(message.from.empty() ? applicant_ : key_of(message.from),
                               "/v1/threads/" + thread_id(message.thread), body));
    }
    return {};
  }

  void check_documents() {
    const std::string contract = "approval/" + labelled("unsigned contract");
    const auto expect = [&](const CheckName& what, std::string_view member, const std::string& subject,
                            std::string_view expected) {
      const auto opened = open_documents(member, subject);
      demo_.report.compare(what, opened ? std::to_string(*opened) : ledger::name(opened.error().code),
                           expected);
    };
    expect({"contract document", tr("Documents that the CDO opens before signing")}, "buyer", contract, "1");
    expect({"contract of others", tr("Another member cannot open that contract")}, "merchant", contract,
           "E_NOT_PARTY");
    expect({"listing terms", tr("Listing terms that a buyer opens")}, "buyer",
           "listing/" + labelled("traffic listing"), "1");
    expect({"sample table", tr("Sample tables that a buyer opens")}, "buyer",
           "product/" + labelled("traffic product") + "/1", "1");
    expect({"dispute evidence", tr("Statements that the arbitrator opens")}, "arbitrator",
           "dispute/" + thread_id(DemoThread::kDispute), "2");
    expect({"supporting paper", tr("Supporting papers that the registrar opens")}, "registrar",
           "asset/" + labelled("open application"), "1");
  }

  void check_draft_reports() {
    std::size_t drafts = 0, opened = 0;
    for (const GeneratedDocument& document : demo_.documents) {
      if (document.asked_to_sign.empty()) continue;
      ++drafts;
      const auto file =
          portal_.get(find_oid(demo_.world, document.asked_to_sign)->cdo(),
                      "/v1/documents/" + crypto::to_hex(crypto::sha256(document.content).view()));
      if (file && *file == document.content) ++opened;
    }
    demo_.report.compare({"draft reports", tr("Assessment reports that their signers open")},
                         std::to_string(opened), std::to_string(drafts));
  }

  Result<void> check_correspondence() {
    CIRCULA_TRY(const auto order, read("provider", "/v1/threads/" + thread_id(DemoThread::kOrder)));
    demo_.report.compare(
        {"price offer", tr("Price that the buyer offers the provider, in fen")},
        text_at(object_at(order, "offer"), "total_minor"),
        std::ranges::find(demo_messages(), DemoThread::kOrder, &DemoMessage::thread)->offer_minor);
    CIRCULA_TRY(const auto dispute, read("arbitrator", "/v1/threads/" + thread_id(DemoThread::kDispute)));
    demo_.report.compare(
        {"dispute thread", tr("Messages that the arbitrator reads")},
        std::to_string(array_at(dispute, "messages").size()),
        std::to_string(std::ranges::count(demo_messages(), DemoThread::kDispute, &DemoMessage::thread)));
    CIRCULA_TRY(const auto queue, read(kDemoPortalOperator, "/v1/applications"));
    demo_.report.compare({"pending application", tr("Applications that await the exchange")},
                         std::to_string(array_at(queue, "applications").size()), "1");
    return {};
  }

 private:
  [[nodiscard]] const crypto::SigningKey& key_of(std::string_view member) const {
    return find_named(demo_.world, member)->cdo();
  }

  [[nodiscard]] std::string labelled(const std::string& label) const {
    const auto places = demo_.truth.hidden(label);
    return places.empty() ? std::string() : places.front();
  }

  [[nodiscard]] std::string thread_id(DemoThread thread) const {
    if (thread == DemoThread::kEnquiry)
      return labelled("traffic listing") + "." + find_named(demo_.world, "merchant")->oid;
    if (thread == DemoThread::kOrder) return labelled("open order");
    if (thread == DemoThread::kDispute) return labelled("open dispute");
    return crypto::to_hex(applicant_.public_key().view());
  }

  Result<boost::json::object> read(std::string_view member, const std::string& target) {
    CIRCULA_TRY(const auto text, portal_.get(key_of(member), target));
    CIRCULA_TRY(const auto value, ledger::parse_json(text));
    return object_in(value);
  }

  // Downloads the subject's stored documents, and counts those that match their digests.
  Result<std::size_t> open_documents(std::string_view member, const std::string& subject) {
    CIRCULA_TRY(const auto listed, read(member, "/v1/documents?of=" + subject));
    std::size_t matching = 0;
    for (const boost::json::value& document : array_at(listed, "documents")) {
      if (text_at(object_in(document), "status") != "stored") continue;
      const std::string digest = text_at(object_in(document), "digest");
      CIRCULA_TRY(const auto file,
                  portal_.get(key_of(member), fmt::format("/v1/documents/{}?of={}", digest, subject)));
      if (crypto::to_hex(crypto::sha256(file).view()) == digest) ++matching;
    }
    return matching;
  }

  DemoSubject& demo_;
  DemoPortal& portal_;
  crypto::SigningKey applicant_ = crypto::SigningKey::generate();
};

Result<void> fill_and_check(DemoSubject& demo, DemoPortal& served) {
  PortalStory story(demo, served);
  CIRCULA_TRY(story.fill());
  story.check_documents();
  story.check_draft_reports();
  return story.check_correspondence();
}

}  // namespace

std::unique_ptr<DemoPortal> check_portal(DemoSubject& demo, const std::string& hosting) {
  auto started = DemoPortal::start(demo.cluster, demo.shell.language(), hosting);
  const auto done = started ? fill_and_check(demo, **started) : started.error();
  if (!done)
    demo.report.fail({"portal", tr("Exchange's portal stores documents and messages")}, done.error());
  return started ? std::move(*started) : nullptr;
}

}  // namespace circula::cli
