// The TLS versions and ciphers of HTTP clients and listeners. Windows 10 has nothing newer than TLS 1.2.
#pragma once

#include <openssl/ssl.h>

namespace circula::node {

inline void restrict_public_tls(SSL_CTX* context) {
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20");  // does not affect TLS 1.3
  SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION);
  // The ticket key is not rotated, so a TLS 1.2 ticket would undo forward secrecy.
  SSL_CTX_set_not_resumable_session_callback(
      context, [](SSL* ssl, int) { return SSL_version(ssl) < TLS1_3_VERSION ? 1 : 0; });
}

}  // namespace circula::node
