#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <filesystem>
#include <fstream>

#include "tests/node/http/mock_server.h"
#include "tests/node/http_server_fixture.h"

namespace circula::node {
namespace {

using testing::MockServer;

class HttpHandshake : public testing::HttpServerTest {
 protected:
  // Unlike 127.0.0.1, this loopback address does not bypass a proxy.
  static constexpr const char* kOutside = "127.0.0.2";
  struct Suite {
    int version;
    const char* ciphers;
    bool is_accepted;
  };
  static constexpr Suite kSuites[] = {{TLS1_3_VERSION, "ALL", true},
                                      {TLS1_2_VERSION, "ECDHE-RSA-AES128-GCM-SHA256", true},
                                      {TLS1_2_VERSION, "ECDHE-RSA-CHACHA20-POLY1305", true},
                                      {TLS1_2_VERSION, "ECDHE-RSA-AES128-SHA256", false},
                                      {TLS1_2_VERSION, "DHE-RSA-AES128-GCM-SHA256", false},
                                      {TLS1_2_VERSION, "AES128-GCM-SHA256", false},
                                      {TLS1_1_VERSION, "ALL", false}};

  HttpHandshake() {
    EXPECT_NE(mkdtemp(directory.data()), nullptr);
    for (const char* name : {"https_proxy", "HTTPS_PROXY", "no_proxy", "NO_PROXY"}) set(name, "");
    set("SSL_CERT_FILE", directory + "/trusted.pem");
    certify();
  }
  ~HttpHandshake() override {
    for (const auto& [name, value] : saved_)
      value ? setenv(name.c_str(), value->c_str(), 1) : unsetenv(name.c_str());
    std::filesystem::remove_all(directory);
  }

  void set(const char* name, const std::string& value) {
    const char* old = std::getenv(name);
    saved_.emplace(name, old == nullptr ? std::nullopt : std::optional<std::string>(old));
    value.empty() ? unsetenv(name) : setenv(name, value.c_str(), 1);
  }

  static EVP_PKEY* key() {
    static EVP_PKEY* const generated = EVP_RSA_gen(2048);
    return generated;
  }

  // Issues a self-signed certificate that is valid for 2 hours, and trusts it.
  void certify(const char* names = "IP:127.0.0.1,IP:127.0.0.2,DNS:localhost", long from_s = -3600) {
    certificate.reset(X509_new(), &X509_free);
    X509* made = certificate.get();
    X509_set_version(made, X509_VERSION_3);
    X509_NAME_add_entry_by_txt(X509_get_subject_name(made), "CN", MBSTRING_ASC,
                               crypto::as_bytes("test").data(), 4, -1, 0);
    X509_set_issuer_name(made, X509_get_subject_name(made));
    X509_gmtime_adj(X509_getm_notBefore(made), from_s);
    X509_gmtime_adj(X509_getm_notAfter(made), from_s + 7200);
    X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, names);
    X509_add_ext(made, extension, -1);
    X509_EXTENSION_free(extension);
    X509_set_pubkey(made, key());
    X509_sign(made, key(), EVP_sha256());
    const std::shared_ptr<BIO> memory(BIO_new(BIO_s_mem()), &BIO_free);
    PEM_write_bio_X509(memory.get(), made);
    PEM_write_bio_PrivateKey(memory.get(), key(), nullptr, nullptr, 0, nullptr, nullptr);
    char* data = nullptr;
    const long size = BIO_get_mem_data(memory.get(), &data);
    const std::string pem(data, static_cast<std::size_t>(size));
    options.tls = HttpTls{pem, pem};
    std::ofstream(directory + "/trusted.pem") << pem;
  }

  std::shared_ptr<SSL> tls_on(int socket, const Suite& suite) const {
    const std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_method()), &SSL_CTX_free);
    std::shared_ptr<SSL> ssl(SSL_new(context.get()), &SSL_free);
    SSL_set_security_level(ssl.get(), 0);
    SSL_set_min_proto_version(ssl.get(), suite.version);
    SSL_set_max_proto_version(ssl.get(), suite.version);
    SSL_set_cipher_list(ssl.get(), suite.ciphers);
    SSL_set_dh_auto(ssl.get(), 1);
    SSL_use_cert_and_key(ssl.get(), certificate.get(), key(), nullptr, 1);
    SSL_set_fd(ssl.get(), socket);
    return ssl;
  }

  std::function<void(int)> https(const Suite& suite = kSuites[0]) const {
    return [this, suite](int socket) {
      constexpr std::string_view kReply = "HTTP/1.1 204 No Content\r\n\r\n";
      const auto ssl = tls_on(socket, suite);
      if (SSL_accept(ssl.get()) != 1) return;
      for (char request[4096]; SSL_read(ssl.get(), request, sizeof request) > 0;)
        SSL_write(ssl.get(), kReply.data(), kReply.size());
    };
  }

  // A proxy for the login user:secret, which is also the far end of its tunnel.
  std::function<void(int)> tunnel_to(const std::string& address) const {
    return [this, address](int socket) {
      const std::string header = MockServer::read_header(socket);
      EXPECT_EQ(header.find("Bearer"), std::string::npos);
      if (header.find("Basic dXNlcjpzZWNyZXQ=") == std::string::npos)
        return MockServer::write(socket, "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic\r\n\r\n");
      if (!header.starts_with("CONNECT " + address))
        return MockServer::write(socket, "HTTP/1.1 403 No\r\n\r\n");
      MockServer::write(socket, "HTTP/1.1 200 OK\r\nVia: proxy\r\n\r\n");
      https()(socket);
    };
  }

  static ledger::Result<HttpReply> fetch(const std::string& url) {
    return HttpClient::make({url, kPatience, kPatience})->get("/echo/x", {{"Authorization", "Bearer good"}});
  }

  static void expect_fault(const std::string& address, std::string_view field, std::string_view cause) {
    const auto reply = fetch("https://" + address);
    ASSERT_FALSE(reply) << cause;
    const std::string text = reply.error().detail.text();
    EXPECT_EQ(reply.error().code, ledger::Code::E_CONNECT);
    EXPECT_EQ(reply.error().field, field) << text;
    EXPECT_NE(text.find(cause), std::string::npos) << text;
    EXPECT_EQ(text.find("secret"), std::string::npos) << text;
  }

  std::string directory = std::filesystem::temp_directory_path() / "circula-tls-XXXXXX";
  std::shared_ptr<X509> certificate;

 private:
  std::map<std::string, std::optional<std::string>> saved_;
};

TEST_F(HttpHandshake, a_listener_accepts_tls_1_2_only_with_ecdhe_and_aead) {
  start();
  for (const Suite& suite : kSuites) {
    const testing::RawSocket socket(server->port());
    const auto ssl = tls_on(socket.descriptor(), suite);
    EXPECT_EQ(SSL_connect(ssl.get()) == 1, suite.is_accepted) << suite.ciphers;
    EXPECT_FALSE(suite.version == TLS1_2_VERSION && SSL_SESSION_has_ticket(SSL_get_session(ssl.get())));
  }
}

TEST_F(HttpHandshake, a_client_accepts_tls_1_2_only_with_ecdhe_and_aead) {
  for (const Suite& suite : kSuites) {
    const MockServer mock(https(suite));
    if (suite.is_accepted)
      EXPECT_TRUE(fetch("https://" + mock.address)) << suite.ciphers;
    else
      expect_fault(mock.address, "tls", "no acceptable TLS version or cipher");
  }
}

TEST_F(HttpHandshake, explains_a_rejected_certificate) {
  certify("DNS:other.example");
  expect_fault(MockServer(https()).address, "certificate", "not valid for 127.0.0.1");
  certify("IP:127.0.0.1", -10'000);
  expect_fault(MockServer(https()).address, "certificate", "has expired");
  certify("IP:127.0.0.1", 10'000);
  expect_fault(MockServer(https()).address, "certificate", "not valid yet");
  certify();
  set("SSL_CERT_FILE", "");
  expect_fault(MockServer(https()).address, "certificate", "set SSL_CERT_FILE");
}

TEST_F(HttpHandshake, explains_a_server_without_tls) {
  options.tls.reset();
  start();
  expect_fault(fmt::format("127.0.0.1:{}", server->port()), "tls", "does not use TLS");
  expect_fault(MockServer([](int) {}).address, "tls", "handshake failed");
}

TEST_F(HttpHandshake, trusts_a_list_of_directories_although_the_file_is_missing) {
  std::filesystem::rename(directory + "/trusted.pem",
                          fmt::format("{}/{:08x}.0", directory, X509_subject_name_hash(certificate.get())));
  set("SSL_CERT_DIR", directory + "/missing:" + directory);
  EXPECT_TRUE(fetch("https://" + MockServer(https()).address));
}

TEST_F(HttpHandshake, keeps_one_tunnel_and_verifies_the_server_behind_it) {
  const MockServer blocked(nullptr, kOutside), proxy(tunnel_to(blocked.address));
  for (const char* variable : {"HTTPS_PROXY", "https_proxy"}) {
    set("HTTPS_PROXY", blocked.address);
    set(variable, "http://user:secret@" + proxy.address);
    auto http = HttpClient::make({"https://" + blocked.address, kPatience}).value();
    for (int n = 0; n < 2; ++n) EXPECT_TRUE(http.get("/").value().headers.empty());
  }
  EXPECT_EQ(proxy.connections, 2);
  set("SSL_CERT_FILE", "");
  expect_fault(blocked.address, "certificate", "not trusted");
}

TEST_F(HttpHandshake, loopback_plain_http_and_no_proxy_bypass_the_proxy) {
  const MockServer proxy([](int) {}), local(https()), outside(https(), kOutside);
  for (const char* variable : {"https_proxy", "http_proxy", "all_proxy"}) set(variable, proxy.address);
  EXPECT_TRUE(fetch("https://" + local.address));
  EXPECT_TRUE(fetch(fmt::format("https://LocalHost:{}", local.port)));
  EXPECT_TRUE(
      fetch("http://" + MockServer(MockServer::replying("HTTP/1.1 200 OK\r\n\r\n"), kOutside).address));
  for (const char* list : {"other.example, 127.0.0.2", "127.0.0.0/8", "*"}) {
    set("no_proxy", list);
    EXPECT_TRUE(fetch("https://" + outside.address)) << list;
  }
  expect_fault(MockServer(nullptr, kOutside).address, "", "Connection refused");
  EXPECT_EQ(proxy.connections, 0);
}

TEST_F(HttpHandshake, explains_a_failing_proxy_without_its_password) {
  const MockServer blocked(nullptr, kOutside), proxy(tunnel_to("other.example")), down(nullptr),
      closing([](int) {});
  for (const auto& [url, cause] : std::map<std::string, std::string>{
           {"http://user:secret@" + proxy.address, "HTTP 403"},
           {"http://other:secret@" + proxy.address, "valid login"},
           {"http://user:secret@" + down.address, "proxy (Connection refused)"},
           {"http://user:secret@" + closing.address, "correct https_proxy"},
           {"htp://user:secret@" + down.address, "correct https_proxy"},
           {down.address + ":user:secret", "correct https_proxy"}}) {
    set("https_proxy", url);
    expect_fault(blocked.address, "proxy", cause);
  }
}

}  // namespace
}  // namespace circula::node
