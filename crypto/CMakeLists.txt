# The simulator links another ed25519_arithmetic.cpp in its place.
circula_layer(crypto LINK OpenSSL::Crypto PkgConfig::sodium Boost::headers ${FMT_LIBRARY}
              ALONE ed25519_arithmetic)
