# The simulator links another ed25519_arithmetic.cpp in its place.
circula_layer(crypto LINK OpenSSL::Crypto PkgConfig::sodium Boost::headers ${FMT_LIBRARY}
              ALONE ed25519_arithmetic)
# The low-level SHA-256 functions are deprecated in OpenSSL 3 in favour of EVP, which is slower for short inputs; they
# remain part of its ABI for all of 3.x.
target_compile_definitions(circula_crypto PRIVATE OPENSSL_SUPPRESS_DEPRECATED)
