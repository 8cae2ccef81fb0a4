// Compares definitions/text_fields.json with the rules, by varying the texts of the newest corpus's records.
#include <fmt/core.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>
#include <fstream>

#include "ledger/families.h"
#include "tests/corpus/corpus.h"
#include "tests/corpus/released_rules.h"
#include "tests/paths.h"

namespace circula::ledger::testing {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

constexpr std::uint32_t kRules = *std::rbegin(corpus::kReleasedVersions);

// Of a list, it varies the first item.
class TextProbe {
 public:
  TextProbe(const Ledger& ledger, const SignedRecord& record, std::uint64_t time_ms, const RecordType& type)
      : ledger_(ledger),
        record_(record),
        time_ms_(time_ms),
        body_(google::protobuf::MessageFactory::generated_factory()->GetPrototype(type.body())->New()) {}

  void add_limits(boost::json::object& limits) {
    if (body_->ParseFromString(record_.fields.body()) && is_accepted()) add_limits(*body_, "", limits);
  }

 private:
  static constexpr std::size_t kBytesMax = 16'384;

  bool is_accepted() {
    record_.fields.set_body(body_->SerializeAsString());
    const auto runs = ledger_.dry_run({&record_, 1}, time_ms_);
    return runs && runs->front().error.code == Code::E_OK;
  }

  void add_limits(Message& message, const std::string& prefix, boost::json::object& limits) {
    const auto* access = message.GetReflection();
    for (int at = 0; at < message.GetDescriptor()->field_count(); ++at) {
      const FieldDescriptor* field = message.GetDescriptor()->field(at);
      const std::string path = prefix + field->name();
      if (field->type() == FieldDescriptor::TYPE_STRING && !limits.contains(path)) {
        if (const auto limit = limit_of(message, field)) limits[path] = *limit;
      } else if (field->message_type() != nullptr && field->is_repeated()) {
        if (access->FieldSize(message, field) > 0)
          add_limits(*access->MutableRepeatedMessage(&message, field, 0), path + ".", limits);
      } else if (field->message_type() != nullptr && access->HasField(message, field)) {
        add_limits(*access->MutableMessage(&message, field), path + ".", limits);
      }
    }
  }

  bool accepts(Message& message, const FieldDescriptor* field, const std::string& text) {
    const auto* access = message.GetReflection();
    const std::unique_ptr<Message> other(message.New());
    if (field->is_repeated())
      access->AddString(other.get(), field, text);
    else
      access->SetString(other.get(), field, text);
    access->SwapFields(&message, other.get(), {field});
    const bool result = is_accepted();
    access->SwapFields(&message, other.get(), {field});
    return result;
  }

  // Nothing unless the field takes words or a link.
  std::optional<boost::json::object> limit_of(Message& message, const FieldDescriptor* field) {
    for (const std::string start : {"Any words", "https://example.org/"}) {
      if (!accepts(message, field, start)) continue;
      std::size_t most = start.size();
      for (std::size_t step = kBytesMax; step > 0; step /= 2) {
        if (accepts(message, field, start + std::string(most + step - start.size(), 'z'))) most += step;
      }
      const bool counts_characters =
          accepts(message, field, start + std::string(most - start.size() - 1, 'z') + "字");
      return boost::json::object{{counts_characters ? "characters" : "bytes", most}};
    }
    return std::nullopt;
  }

  const Ledger& ledger_;
  SignedRecord record_;
  std::uint64_t time_ms_;
  std::unique_ptr<Message> body_;
};

boost::json::object limits_of_rules() {
  constexpr int kRecordsPerOperation = 12;
  boost::json::object found;
  std::map<std::string, int> probed;
  for (const corpus::Chain& chain : corpus::read_corpus(corpus::corpus_file(kRules))) {
    const Genesis genesis = Genesis::decode(chain.genesis.genesis).value();
    MemoryStorage state, index;
    const auto ledger = Ledger::open(genesis, state, index).value();
    for (const corpus::proto::ExecutedBlock& executed : chain.blocks) {
      const Block block = decode_block(crypto::as_bytes(executed.stored()), genesis.chain_id()).value();
      int position = 0;
      for (const EnvelopePtr& body : block.bodies) {
        for (const SignedRecord& record : body->records()) {
          if (executed.outcomes(position++) != 0 || ledger->rules().number() != kRules) continue;
          const RecordType& type =
              *rule_book().find_record_type(record.fields.type(), record.fields.version());
          const std::string name = fmt::format("{} {}", type.name, type.version);
          // The first byte of a body selects its operation.
          if (++probed[name + record.fields.body().substr(0, 1)] > kRecordsPerOperation) continue;
          boost::json::value& limits = found[name];
          TextProbe(*ledger, record, block.frame.header.time_ms, type)
              .add_limits(limits.is_null() ? limits.emplace_object() : limits.as_object());
        }
      }
      EXPECT_TRUE(ledger->execute(block));
    }
  }
  return found;
}

TEST(TextFields, are_those_in_which_the_rules_accept_any_text_up_to_the_same_limit) {
  std::ifstream file(paths::source("definitions/text_fields.json"));
  const auto declared =
      boost::json::parse(std::string(std::istreambuf_iterator<char>(file), {})).at("records").as_object();
  boost::json::object found = limits_of_rules();
  // No change of an entry in the corpus has these attributes. One function checks the content of both operations.
  boost::json::object& sharing = found.at("SHARE 1").as_object();
  for (const std::string name : {"conditions", "legal_basis"})
    sharing.emplace("change." + name, boost::json::value(sharing.at("enter." + name)));

  for (const auto& record : declared) EXPECT_TRUE(found.contains(record.key())) << record.key();
  for (const auto& record : found) {
    const boost::json::value* limits = declared.if_contains(record.key());
    EXPECT_EQ(limits != nullptr ? *limits : boost::json::object(), record.value()) << record.key();
  }
}

}  // namespace
}  // namespace circula::ledger::testing
