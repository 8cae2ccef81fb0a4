#include "services/connector/token.h"

#include <gmock/gmock.h>
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "tests/ledger/test_chain.h"

namespace circula::cli::connector {
namespace {

using ::testing::HasSubstr;

class Tokens : public ::testing::Test {
 protected:
  static constexpr Seconds kNow = 1'800'000'000;

  // The refusal of a well-signed token whose header or claims have these values; null removes one.
  std::string refusal(const boost::json::object& in_header, const boost::json::object& in_claims) const {
    const auto part = [](boost::json::object usual, const boost::json::object& changes) {
      for (const auto& [name, value] : changes)
        value.is_null() ? (void)usual.erase(name) : (void)(usual[name] = value);
      return crypto::to_base64url(crypto::as_bytes(serialize(usual)));
    };
    const std::string input = part({{"alg", "EdDSA"},
                                    {"typ", "circula-access+jwt"},
                                    {"kid", crypto::to_hex(key.public_key().view())}},
                                   in_header) +
                              "." +
                              part({{"aud", crypto::to_hex(chain.view())},
                                    {"sub", token.subject},
                                    {"scope", "access"},
                                    {"iat", kNow},
                                    {"exp", kNow + 60}},
                                   in_claims);
    const auto verified = verify_token(input + "." + crypto::to_base64url(key.sign(input).view()), chain);
    return verified ? "" : verified.error().detail.text();
  }

  const crypto::SigningKey key = ledger::testing::named_key("buyer");
  const crypto::Digest chain = crypto::sha256("chain");
  Token token{"ct-0123456789abcdefghjkmnpqr0", Scope::kAccess, kNow, kNow + 60, 0, key.public_key()};
};

TEST_F(Tokens, survive_signing_but_no_change_of_a_character) {
  for (const Scope scope : {Scope::kAccess, Scope::kLink, Scope::kRevoke}) {
    token.scope = scope;
    token.before_s = scope == Scope::kRevoke ? kNow : 0;
    EXPECT_EQ(verify_token(sign_token(token, chain, key).value(), chain).value(), token);
  }
  const std::string text = sign_token(token, chain, key).value();
  for (std::size_t at = 0; at < text.size(); ++at) {
    std::string altered = text;
    altered[at] = text[at] == 'A' ? 'B' : 'A';
    EXPECT_FALSE(verify_token(altered, chain)) << at;
    EXPECT_FALSE(verify_token(text.substr(0, at), chain)) << at;
  }
}

TEST_F(Tokens, name_the_algorithm_of_their_signature) {
  const auto sm2 = crypto::Sm2Key::generate();
  token.key = sm2.public_key();
  EXPECT_EQ(verify_token(sign_token(token, chain, sm2).value(), chain).value(), token);
  const ledger::KeyHandle mislabelled(sm2.public_key(),
                                      [&](crypto::ByteView input) { return sm2.sign(input); });
  EXPECT_THAT(verify_token(sign_token(token, chain, mislabelled).value(), chain).error().detail,
              HasSubstr("alg SM2"));
  EXPECT_THAT(refusal({{"alg", "SM2"}}, {}), HasSubstr("alg EdDSA"));
}

TEST_F(Tokens, are_refused_with_the_cause) {
  EXPECT_EQ(refusal({}, {}), "");
  EXPECT_EQ(refusal({}, {{"aud", boost::json::array{"other", crypto::to_hex(chain.view())}},
                         {"jti", "1"},
                         {"nbf", kNow}}),
            "");
  for (const char* algorithm : {"none", "HS256", "eddsa"})
    EXPECT_THAT(refusal({{"alg", algorithm}}, {}), HasSubstr("alg EdDSA"));
  EXPECT_THAT(refusal({{"typ", "JWT"}}, {}), HasSubstr("typ circula-access+jwt"));
  EXPECT_THAT(refusal({{"crit", boost::json::array{"b64"}}}, {}), HasSubstr("no crit"));
  EXPECT_THAT(refusal({{"kid", nullptr}}, {}), HasSubstr("kid"));
  EXPECT_THAT(refusal({{"kid", crypto::to_hex(ledger::testing::named_key("other").public_key().view())}}, {}),
              HasSubstr("signature"));
  EXPECT_THAT(refusal({}, {{"aud", std::string(64, 'a')}}), HasSubstr("another chain"));
  for (const char* subject : {"ct-012345", "pd-0123456789abcdefghjkmnpqr0", "../revocations"})
    EXPECT_THAT(refusal({}, {{"sub", subject}}), HasSubstr("full id"));
  EXPECT_THAT(refusal({}, {{"scope", "admin"}}), HasSubstr("scope"));
  EXPECT_THAT(refusal({}, {{"scope", "revoke"}}), HasSubstr("before"));
  EXPECT_THAT(refusal({}, {{"nbf", kNow + 1}}), HasSubstr("nbf"));
  for (const boost::json::value& time :
       boost::json::array{nullptr, "1800000060", 1e300, -1, INT64_MAX, UINT64_MAX})
    EXPECT_THAT(refusal({}, {{"exp", time}}), HasSubstr("exp must be")) << time;
  EXPECT_THAT(refusal({}, {{"note", std::string(600, 'x')}}), HasSubstr("1024 bytes"));
}

TEST_F(Tokens, last_no_longer_than_their_scope_allows) {
  for (const auto& [scope, seconds] :
       {std::pair("access", 366 * 86'400), {"link", 86'400}, {"revoke", 300}}) {
    EXPECT_EQ(refusal({}, {{"scope", scope}, {"before", kNow}, {"exp", kNow + seconds}}), "");
    EXPECT_THAT(refusal({}, {{"scope", scope}, {"before", kNow}, {"exp", kNow + seconds + 1}}),
                HasSubstr("at most"));
  }
}

TEST_F(Tokens, are_usable_only_in_their_scope_and_time) {
  EXPECT_TRUE(check_usable(token, Scope::kAccess, kNow + 59));
  EXPECT_FALSE(check_usable(token, Scope::kAccess, kNow + 60));
  EXPECT_TRUE(check_usable(token, Scope::kAccess, kNow - 60));
  EXPECT_FALSE(check_usable(token, Scope::kAccess, kNow - 61));
  EXPECT_FALSE(check_usable(token, Scope::kLink, kNow));
  token.before_s = kNow + 61;
  EXPECT_FALSE(check_usable(token, Scope::kAccess, kNow))
      << "a revocation in advance would lock the recipient out";
}

}  // namespace
}  // namespace circula::cli::connector
