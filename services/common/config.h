// The settings that every service beside the ledger has.
#pragma once

#include <string>

#include "node/chain/config.h"

namespace circula::cli::service {

struct Config {
  std::string nodes;  // separated by commas; empty for the home's
  std::string store;
  node::HostPort listen_http, listen_operator;
  std::string certificate, private_key;  // paths
  std::string origin;                    // empty for the loopback listener's
  std::uint64_t cache_seconds = 0;
  node::LogLevel log_level{};
  node::LogFormat log_format{};
};

inline constexpr node::ConfigKey kNodesKey = {
    "nodes", "list", "",
    "URLs of voters, of which at least one must have views. The default is the home's nodes."};
inline constexpr node::ConfigKey kCertificateKey = {
    "http.certificate", "string", "",
    "PEM file with the certificate chain. A renewed certificate is loaded automatically."};
inline constexpr node::ConfigKey kPrivateKeyKey = {"http.private_key", "string", "",
                                                   "PEM file with the private key for http.certificate."};
inline constexpr node::ConfigKey kLogLevelKey = {
    "log.level", "string", "info", "Minimum severity to log: `debug`, `info`, `warn` or `error`."};
inline constexpr node::ConfigKey kLogFormatKey = {
    "log.format", "string", "json",
    "Log format: `json` writes one JSON object per line; `text` is for reading in a terminal."};

}  // namespace circula::cli::service
