#pragma once

#include <openssl/evp.h>

#include <array>
#include <cstdint>
#include <string_view>

#include "openssl.h"

namespace tallystick::detail {

/// An Ed25519 key, which answers the challenge of a logon.
class Key {
public:
    struct Proof {
        std::int64_t token;
        std::array<char, 64> signature;
    };

    explicit Key(const std::string& file);

    const char* publicKey() const { return public_.data(); }
    /// The proof is bound to the SHA-256 of the server's certificate, which is empty without TLS.
    Proof prove(std::string_view challenge, const std::string& certificateHash) const;

private:
    Owned<EVP_PKEY, EVP_PKEY_free> key_;
    std::array<char, 32> public_{};
};

}  // namespace tallystick::detail
