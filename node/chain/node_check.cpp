#include "node/chain/node_check.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <memory>
#include <optional>

#include "node/chain/first_start.h"
#include "node/chain/invite.h"
#include "node/chain/node_files.h"
#include "node/chain/withheld_list.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr int kCertificateDaysLeftMin = 14;

struct Listener {
  std::string_view key;
  const HostPort& place;
  std::optional<asio::ip::address> address;
};

// Whether both would take the same port: an address that stands for all takes it on each.
bool collide(const Listener& one, const Listener& other) {
  if (one.place.port == 0 || one.place.port != other.place.port || !one.address || !other.address)
    return false;
  const auto covers = [](const asio::ip::address& all, const asio::ip::address& single) {
    return all.is_unspecified() && (all.is_v6() || single.is_v4());
  };
  return *one.address == *other.address || covers(*one.address, *other.address) ||
         covers(*other.address, *one.address);
}

class Checker {
 public:
  explicit Checker(const ConfigReading& reading) : config_(reading.config) {
    check_.faults = reading.faults;
    if (reading.named_keys_dir != config_.keys_dir)
      check_.warnings.push_back(UserMessage("{} contains no node keys; using those in {}",
                                            reading.named_keys_dir.string(), config_.keys_dir.string()));
  }

  NodeCheck check() && {
    if (config_.genesis.empty()) return std::move(check_);  // the file could not be read
    look_at_identity();
    look_at_keys_of_people();
    look_at_listeners();
    look_at_peers();
    look_at_certificate();
    look_at_access_log();
    if (const auto withheld = read_withholdings(config_.withheld_file); !withheld)
      check_.faults.push_back(withheld.error());
    std::ranges::stable_partition(
        check_.faults, [](const ledger::Error& fault) { return !ledger::outcome_row(fault.code).retryable; });
    return std::move(check_);
  }

 private:
  void fault(Code code, UserMessage what, std::string_view key) {
    check_.faults.push_back(error(code, std::move(what), std::string(key)));
  }

  void look_at_identity() {
    auto genesis = load_genesis(config_.genesis);
    if (!genesis) check_.faults.push_back(genesis.error());
    auto keys = load_node_keys(config_.keys_dir);
    if (!keys) check_.faults.push_back(keys.error());
    std::optional<ledger::proto::Member> self;
    std::error_code failed;
    // A member needs it no more.
    if (!config_.invite.empty() && std::filesystem::exists(config_.invite, failed)) {
      auto invite = read_invite(read_whole(config_.invite).value_or(""));
      if (!invite)
        fault(invite.error().code, UserMessage("{}: {}", config_.invite.string(), invite.error().detail),
              "invite");
      else if (invite->invite.guest().node_id() == config_.node_id)
        self = invite->invite.guest();
    }
    if (!genesis || config_.node_id == 0) return;
    for (const auto& member : genesis->configuration().members()) {
      if (member.node_id() == config_.node_id) self = member;
    }
    if (self && keys) {
      if (auto own = check_own_keys(*self, *keys, config_.keys_dir, genesis->configuration()); !own)
        check_.faults.push_back(own.error());
    }
    if (!self && keys) {
      for (const auto& member : genesis->configuration().members()) {
        if (member.transport_key() == keys->transport.public_key().text())
          return fault(Code::E_CONFIG,
                       UserMessage("the keys in {} belong to node {}, not node {}", config_.keys_dir.string(),
                                   member.node_id(), config_.node_id),
                       "node_id");
      }
    }
    look_at_data();
    if (const auto remain = check_stores_remain(config_, *genesis); !remain)
      return check_.faults.push_back(remain.error());
    // One that joined later stands in its blocks.
    if (!self && !std::filesystem::exists(config_.data_dir / "chain", failed))
      fault(Code::E_CONFIG,
            UserMessage(
                "node {} is not in the genesis; start a new node from an invite, with `circula node join`",
                config_.node_id),
            "node_id");
  }

  // A voter that begins with an empty directory has forgotten what it signed, and never counts again.
  void look_at_data() {
    std::error_code failed;
    if (std::filesystem::exists(config_.data_dir / "chain", failed)) return;
    for (const auto& other : std::filesystem::directory_iterator(config_.data_dir.parent_path(), failed)) {
      if (!std::filesystem::exists(other.path() / "chain", failed) || other.path() == config_.data_dir)
        continue;
      fault(Code::E_CONFIG,
            UserMessage("{} is empty, but {} contains node data; use that directory, or move it away if it "
                        "belongs to another node",
                        config_.data_dir.string(), other.path().string()),
            "data_dir");
      return;
    }
  }

  void look_at_keys_of_people() {
    std::string others;
    std::error_code failed;
    for (const char* name : {"officer", "cdo", "finance", "finance-2"}) {
      if (std::filesystem::exists(config_.keys_dir / (std::string(name) + ".pem"), failed))
        others += (others.empty() ? "" : ", ") + std::string(name) + ".pem";
    }
    if (others.empty()) return;
    const std::string here = config_.keys_dir.string();
    const std::string there = (config_.keys_dir.parent_path() / "node" / "keys").string();
    check_.warnings.push_back(UserMessage(
        "the node operator can also sign records with {} in {}. Move the node's keys to a separate directory "
        "and set keys_dir to it: mkdir -p {} && mv {}/node.* {}/cosign.* {}/log.* {}/transport.* {}",
        others, here, there, here, here, here, here, there));
  }

  void look_at_listeners() {
    Listener listeners[] = {{"listen.peers", config_.listen_peers, {}},
                            {"listen.http", config_.listen_http, {}},
                            {"listen.operator", config_.listen_operator, {}}};
    for (Listener& listener : listeners) {
      boost::system::error_code failed;
      const auto address = asio::ip::make_address(listener.place.host, failed);
      if (failed) {
        fault(Code::E_CONFIG,
              UserMessage("\"{}\" is not an IP address; use an address of this machine, or 0.0.0.0 for all",
                          listener.place.host),
              listener.key);
        continue;
      }
      listener.address = address;
      try_to_listen(listener);
    }
    if (!in_use_.empty())
      check_.warnings.push_back(
          UserMessage("already in use by this node or another process: port {}", in_use_));
    const Listener &http = listeners[1], &inner = listeners[2];
    if (http.address && !http.address->is_loopback() && config_.http_certificate.empty())
      fault(Code::E_CONFIG,
            UserMessage("HTTP on the non-loopback address {} requires a TLS certificate; set "
                        "http.certificate and http.private_key, or listen on 127.0.0.1",
                        http.place.host),
            "http.certificate");
    if (inner.address && !inner.address->is_loopback())
      fault(Code::E_CONFIG,
            UserMessage("the operator's listener must be on loopback, not on {}", inner.place.host),
            inner.key);
    for (std::size_t at = 1; at < std::size(listeners); ++at) {
      const auto first = std::find_if(listeners, listeners + at,
                                      [&](const Listener& other) { return collide(other, listeners[at]); });
      if (first != listeners + at)
        fault(Code::E_CONFIG,
              UserMessage("port {} is used by both {} and {}; choose different ports", first->place.port,
                          first->key, listeners[at].key),
              listeners[at].key);
    }
  }

  void try_to_listen(const Listener& listener) {
    asio::io_context io;
    tcp::acceptor acceptor(io);
    boost::system::error_code failed;
    const tcp::endpoint endpoint(*listener.address, listener.place.port);
    acceptor.open(endpoint.protocol(), failed);
    if (!failed) acceptor.set_option(asio::socket_base::reuse_address(true), failed);
    if (!failed) acceptor.bind(endpoint, failed);
    if (!failed) acceptor.listen(1, failed);
    if (!failed) return;
    if (failed == asio::error::address_in_use) {
      in_use_ += (in_use_.empty() ? "" : ", ") + std::to_string(listener.place.port) + " (" +
                 std::string(listener.key) + ")";
      return;
    }
    fault(Code::E_CONNECT,
          UserMessage("this machine cannot listen on {}: {}", listener.place.text(), failed.message()),
          listener.key);
  }

  void look_at_peers() {
    for (auto one = config_.peers.begin(); one != config_.peers.end(); ++one) {
      boost::system::error_code no_literal;
      const auto address = asio::ip::make_address(one->address.host, no_literal);
      if (one->address.port == 0 || (!no_literal && address.is_unspecified()))
        check_.warnings.push_back(
            UserMessage("peers: node {} cannot be reached at {}", one->id, one->address.text()));
      const auto same = std::find_if(config_.peers.begin(), one,
                                     [&](const PeerConfig& other) { return other.address == one->address; });
      if (same != one)
        check_.warnings.push_back(
            UserMessage("peers: node {} has the same address as node {}", one->id, same->id));
    }
  }

  // Without creating it: the file would belong to whichever user runs the check.
  void look_at_access_log() {
    const std::filesystem::path file = config_.access_log;
    if (file.empty()) return;
    std::error_code failed;
    const std::filesystem::path place =
        std::filesystem::exists(file, failed) ? file : file.parent_path() / ".";
    if (std::filesystem::is_directory(file, failed) || ::access(place.c_str(), W_OK) != 0)
      fault(Code::E_CONFIG,
            UserMessage("the node cannot write to {}; name a file in an existing, writable directory",
                        file.string()),
            "log.access");
  }

  void look_at_certificate() {
    if (config_.http_certificate.empty()) return;
    const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> tls(SSL_CTX_new(TLS_server_method()),
                                                                &SSL_CTX_free);
    // Nobody is there to be asked for a passphrase.
    SSL_CTX_set_default_passwd_cb(tls.get(), [](char*, int, int, void*) { return 0; });
    const bool has_chain =
        SSL_CTX_use_certificate_chain_file(tls.get(), config_.http_certificate.c_str()) == 1;
    if (!has_chain)
      fault(Code::E_CONFIG,
            UserMessage("{} cannot be read as certificates in PEM format", config_.http_certificate),
            "http.certificate");
    const std::string& key = config_.http_private_key;
    if (has_chain && SSL_CTX_use_PrivateKey_file(tls.get(), key.c_str(), SSL_FILETYPE_PEM) != 1)
      fault(Code::E_CONFIG,
            key.empty()
                ? "the certificate needs its private key"
                : UserMessage("{} is not a readable PEM private key, or does not match the certificate", key),
            "http.private_key");
    if (has_chain) look_at_dates(*SSL_CTX_get0_certificate(tls.get()));
    ERR_clear_error();
  }

  // A node does without clients longer than a chain does without the node: it starts all the same.
  void look_at_dates(const X509& certificate) {
    int days = 0, seconds = 0;
    const std::string& name = config_.http_certificate;
    if (X509_cmp_current_time(X509_get0_notBefore(&certificate)) > 0)
      check_.warnings.push_back(
          UserMessage("the certificate in {} is not valid yet; clients will reject it", name));
    if (ASN1_TIME_diff(&days, &seconds, nullptr, X509_get0_notAfter(&certificate)) != 1) return;
    if (days < 0 || seconds < 0)
      check_.warnings.push_back(
          UserMessage("the certificate in {} has expired; clients will reject it", name));
    else if (days < kCertificateDaysLeftMin)
      check_.warnings.push_back(
          UserMessage("the certificate in {} expires soon (days left: {})", name, days));
  }

  const NodeConfig& config_;
  NodeCheck check_;
  std::string in_use_;  // ports
};

}  // namespace

NodeCheck check_node(const ConfigReading& reading) { return Checker(reading).check(); }

}  // namespace circula::node
