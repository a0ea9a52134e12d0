#include "key.h"

#include <openssl/pem.h>
#include <openssl/rand.h>

#include <stdexcept>

#include "bytes.h"

namespace tallystick::detail {

namespace {

unsigned char* octets(char* bytes) {
    return reinterpret_cast<unsigned char*>(bytes);
}

// Otherwise OpenSSL would prompt at the terminal.
int noPassphrase(char* /*buffer*/, int /*size*/, int /*isWriting*/, void* /*context*/) {
    return -1;
}

}  // namespace

Key::Key(const std::string& file) {
    ERR_clear_error();
    const Owned<BIO, BIO_free> in(BIO_new_file(file.c_str(), "r"));
    if (!in) {
        throw std::invalid_argument("cannot read the key file '" + file + "': " + takeOpenSslError());
    }
    key_.reset(PEM_read_bio_PrivateKey(in.get(), nullptr, noPassphrase, nullptr));
    std::size_t length = public_.size();
    if (!key_ || EVP_PKEY_id(key_.get()) != EVP_PKEY_ED25519 ||
        EVP_PKEY_get_raw_public_key(key_.get(), octets(public_.data()), &length) != 1) {
        ERR_clear_error();
        throw std::invalid_argument(file + ": expected an Ed25519 private key in PEM without a passphrase");
    }
}

Key::Proof Key::prove(std::string_view challenge, const std::string& certificateHash) const {
    Proof proof{};
    std::array<char, EVP_MAX_MD_SIZE> token{};
    const std::string bound = certificateHash + std::string(challenge);
    const int made = certificateHash.empty()
                         ? RAND_bytes(octets(token.data()), sizeof proof.token)
                         : EVP_Digest(bound.data(), bound.size(), octets(token.data()), nullptr, EVP_sha256(), nullptr);
    proof.token = static_cast<std::int64_t>(readLittleEndian(token.data(), sizeof proof.token));

    std::string text = "tallystick-connect-1\n";
    text.append(challenge).append(token.data(), sizeof proof.token);
    const Owned<EVP_MD_CTX, EVP_MD_CTX_free> signer(EVP_MD_CTX_new());
    std::size_t length = proof.signature.size();
    if (made != 1 || !signer || EVP_DigestSignInit(signer.get(), nullptr, nullptr, nullptr, key_.get()) != 1 ||
        EVP_DigestSign(signer.get(), octets(proof.signature.data()), &length, octets(text.data()), text.size()) != 1) {
        throw std::runtime_error("cannot sign the challenge: " + takeOpenSslError());
    }
    return proof;
}

}  // namespace tallystick::detail
