// The Protobuf messages of this build, compared with the descriptor set of each release.
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <gtest/gtest.h>

#include <fstream>
#include <regex>

#include "ledger/families.h"
#include "node/finality/peer.pb.h"
#include "tests/corpus/released_rules.h"

namespace circula::node {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::DescriptorPool;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::FileDescriptor;

// As a .proto file has it. protoc adds the names of JSON to what it writes.
template <class Described>
std::string text_of(const Described& message) {
  static const std::regex kJsonName(R"( \[json_name = "\w+"\])");
  return std::regex_replace(message.DebugString(), kJsonName, "");
}

class ReleasedMessages : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  void SetUp() override {
    std::ifstream file(corpus::descriptor_file(GetParam()), std::ios::binary);
    google::protobuf::FileDescriptorSet set;
    ASSERT_TRUE(set.ParseFromIstream(&file));
    for (const auto& one : set.file()) {
      ASSERT_NE(pool_.BuildFile(one), nullptr) << one.name();
      files_.push_back(pool_.FindFileByName(one.name()));
    }
  }

  static bool is_of_peers(const FileDescriptor& file) { return file.package() == "circula.node.proto"; }

  DescriptorPool pool_;
  std::vector<const FileDescriptor*> files_;
  const DescriptorPool& now_ = *DescriptorPool::generated_pool();
};
INSTANTIATE_TEST_SUITE_P(Rules, ReleasedMessages, ::testing::ValuesIn(corpus::kReleasedVersions),
                         ::testing::PrintToStringParamName());

// Every addition to a released message, with the first rules version that has it. A message that members write also needs
// a row in ledger/format/canonical.cpp, or the addition would turn a released E_FORMAT into a success. Rules set the
// others only under their feature. 0.1.0 rejects a block that has Configuration.rules.
struct Addition {
  std::uint32_t rules;
  std::string_view to, line;
};
constexpr Addition kAdditions[] = {
    {2, "Configuration", ".circula.ledger.proto.RulesInForce rules = 3"},
    {4, "OrgKind", "ORG_KIND_NODE_OPERATOR = 14"},
    {4, "Parameters", "optional uint64 outage_after_ms = 15"},
    {4, "KeyState", "optional .circula.ledger.proto.KeyScheme scheme = 9"},
    {4, "KeyAdded", "optional .circula.ledger.proto.KeyScheme scheme = 5"},
    {4, "OrgState", "optional string suspending_exchange = 8"},
    {4, "GrantState", "optional string forum = 10"},
    {4, "SeizureState", "optional int64 notice_from_s = 4"},
    {4, "SeizureState", "optional int64 notice_ends_s = 5"},
    {4, "SeizureState", "optional string stopped_with = 6"},
    {5, "ListingDetails", "optional string category_name = 10"},
    {5, "ListingDetails", "optional string price_unit = 11"},
    {5, "ListingDetails", "optional string business_contact = 12"},
};

template <class Described>
std::string text_under(std::uint32_t rules, const Described& present) {
  std::string text = text_of(present);
  for (const Addition& added : kAdditions) {
    const std::string line = "  " + std::string(added.line) + ";\n";
    if (added.to == present.name() && rules < added.rules) text.erase(text.find(line), line.size());
  }
  return text;
}

TEST_P(ReleasedMessages, of_the_ledger_never_change) {
  ASSERT_FALSE(ledger::rules_1().families().empty()) << "so that all of them are linked";
  int seen = 0;
  for (const FileDescriptor* file : files_) {
    if (is_of_peers(*file)) continue;
    for (int at = 0; at < file->message_type_count(); ++at, ++seen) {
      const Descriptor& old = *file->message_type(at);
      const Descriptor* present = now_.FindMessageTypeByName(old.full_name());
      ASSERT_NE(present, nullptr) << old.full_name();
      EXPECT_EQ(text_under(GetParam(), *present), text_of(old));
    }
    for (int at = 0; at < file->enum_type_count(); ++at, ++seen) {
      const EnumDescriptor& old = *file->enum_type(at);
      const EnumDescriptor* present = now_.FindEnumTypeByName(old.full_name());
      ASSERT_NE(present, nullptr) << old.full_name();
      EXPECT_EQ(text_under(GetParam(), *present), text_of(old));
    }
  }
  EXPECT_GT(seen, 200);
}

// Nodes of both programs talk to each other while a consortium is upgraded: what was there stays as it was.
TEST_P(ReleasedMessages, between_nodes_keep_their_fields) {
  ASSERT_NE(proto::PeerMessage::descriptor(), nullptr);
  int seen = 0;
  for (const FileDescriptor* file : files_) {
    if (!is_of_peers(*file)) continue;
    for (int at = 0; at < file->message_type_count(); ++at) {
      const Descriptor& old = *file->message_type(at);
      const Descriptor* present = now_.FindMessageTypeByName(old.full_name());
      ASSERT_NE(present, nullptr) << old.full_name();
      for (int field = 0; field < old.field_count(); ++field, ++seen) {
        const FieldDescriptor* kept = present->FindFieldByNumber(old.field(field)->number());
        ASSERT_NE(kept, nullptr) << old.field(field)->full_name();
        EXPECT_EQ(text_of(*kept), text_of(*old.field(field)));
      }
    }
  }
  EXPECT_GT(seen, 100);
}

}  // namespace
}  // namespace circula::node
