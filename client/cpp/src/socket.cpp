#include "socket.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/x509v3.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <cerrno>

namespace tallystick::detail {

Socket::Socket(bool isTls, const std::string& caFile) {
    if (!isTls) {
        return;
    }
    ERR_clear_error();
    context_.reset(SSL_CTX_new(TLS_client_method()));
    // OpenSSL's own socket BIO raises SIGPIPE.
    method_.reset(BIO_meth_new(BIO_TYPE_SOURCE_SINK, "tallystick"));
    SSL_CTX* context = context_.get();
    if (!context_ || !method_ || SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) != 1) {
        throw std::runtime_error("cannot set up TLS 1.3: " + takeOpenSslError());
    }
    BIO_meth_set_write(method_.get(), sendForTls);
    BIO_meth_set_read(method_.get(), receiveForTls);
    BIO_meth_set_ctrl(method_.get(),
                      [](BIO*, int command, long, void*) { return command == BIO_CTRL_FLUSH ? 1L : 0L; });
    SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
    SSL_CTX_set_read_ahead(context, 1);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
    // The file may hold an intermediate certificate, or the gateway's own.
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
    if ((caFile.empty() ? SSL_CTX_set_default_verify_paths(context)
                        : SSL_CTX_load_verify_locations(context, caFile.c_str(), nullptr)) != 1) {
        throw std::invalid_argument("cannot read PEM certificates from '" + caFile + "': " + takeOpenSslError());
    }
}

void Socket::open(const Address& address, const std::string& host) {
    close();
    const int on = 1;
    fd_ = ::socket(address.storage.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd_ < 0 || setsockopt(fd_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 ||
        (::connect(fd_, reinterpret_cast<const sockaddr*>(&address.storage), address.length) != 0 &&
         errno != EINPROGRESS)) {
        throw std::system_error(errno, std::generic_category());
    }
    isConnecting_ = true;
    if (context_) {
        startTls(host);
    }
}

void Socket::startTls(const std::string& host) {
    ssl_.reset(SSL_new(context_.get()));
    BIO* bio = ssl_ ? BIO_new(method_.get()) : nullptr;
    if (bio == nullptr) {
        throw std::runtime_error("cannot start TLS: " + takeOpenSslError());
    }
    BIO_set_data(bio, this);
    BIO_set_init(bio, 1);
    SSL_set_bio(ssl_.get(), bio, bio);
    SSL_set_hostflags(ssl_.get(), X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    const bool isAddress = X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl_.get()), host.c_str()) == 1;
    if (!isAddress &&
        (SSL_set1_host(ssl_.get(), host.c_str()) != 1 || SSL_set_tlsext_host_name(ssl_.get(), host.c_str()) != 1)) {
        throw WrongPeer("cannot verify this host name: " + takeOpenSslError());
    }
}

bool Socket::handshake() {
    if (isConnecting_) {
        pollfd writable{fd_, POLLOUT, 0};
        if (::poll(&writable, 1, 0) <= 0) {
            return false;
        }
        // If it has failed, the first write says why.
        isConnecting_ = false;
    }
    if (!ssl_) {
        return true;
    }
    ERR_clear_error();
    const int result = SSL_connect(ssl_.get());
    noteTlsResult(result);
    if (const long verdict = SSL_get_verify_result(ssl_.get()); verdict != X509_V_OK) {
        throw WrongPeer(std::string("its certificate is not trusted: ") + X509_verify_cert_error_string(verdict));
    }
    throwIfFailed();
    return result == 1;
}

std::size_t Socket::read(char* to, std::size_t room) {
    std::size_t count = 0;
    if (ssl_) {
        ERR_clear_error();
        noteTlsResult(SSL_read_ex(ssl_.get(), to, room, &count));
    } else {
        count = receiveRaw(to, room);
    }
    if (count == 0) {
        throwIfFailed();
    }
    return count;
}

std::size_t Socket::write(const char* from, std::size_t length) {
    if (!failure_.empty()) {
        return 0;
    }
    if (!ssl_) {
        return sendRaw(from, length);
    }
    std::size_t count = 0;
    ERR_clear_error();
    const int result = SSL_write_ex(ssl_.get(), from, length, &count);
    noteTlsResult(result);
    return result == 1 ? count : 0;
}

void Socket::close() {
    // It sends close_notify if the socket takes it. OpenSSL forbids that after a failure.
    if (ssl_ && SSL_is_init_finished(ssl_.get()) == 1 && !hasTlsFailed_) {
        SSL_shutdown(ssl_.get());
        ERR_clear_error();
    }
    hasTlsFailed_ = false;
    ssl_.reset();
    if (fd_ >= 0) {
        ::close(fd_);
    }
    fd_ = -1;
    isConnecting_ = false;
    failure_.clear();
}

std::string Socket::certificateHash() const {
    if (!ssl_) {
        return {};
    }
    const Owned<X509, X509_free> certificate(SSL_get_peer_certificate(ssl_.get()));
    std::array<unsigned char, EVP_MAX_MD_SIZE> hash{};
    unsigned length = 0;
    if (!certificate || X509_digest(certificate.get(), EVP_sha256(), hash.data(), &length) != 1) {
        throw WrongPeer("it has shown no certificate");
    }
    return {hash.begin(), hash.begin() + length};
}

int Socket::sendForTls(BIO* bio, const char* from, int length) {
    const auto count = static_cast<Socket*>(BIO_get_data(bio))->sendRaw(from, static_cast<std::size_t>(length));
    BIO_clear_retry_flags(bio);
    if (count == 0) {
        BIO_set_retry_write(bio);
        return -1;
    }
    return static_cast<int>(count);
}

int Socket::receiveForTls(BIO* bio, char* to, int room) {
    const auto count = static_cast<Socket*>(BIO_get_data(bio))->receiveRaw(to, static_cast<std::size_t>(room));
    BIO_clear_retry_flags(bio);
    if (count == 0) {
        BIO_set_retry_read(bio);
        return -1;
    }
    return static_cast<int>(count);
}

std::size_t Socket::sendRaw(const char* from, std::size_t length) {
    const auto count = ::send(fd_, from, length, MSG_NOSIGNAL);
    if (count < 0) {
        noteErrno();
        return 0;
    }
    return static_cast<std::size_t>(count);
}

std::size_t Socket::receiveRaw(char* to, std::size_t room) {
    const auto count = ::recv(fd_, to, room, 0);
    if (count < 0) {
        noteErrno();
        return 0;
    }
    if (count == 0 && failure_.empty()) {
        failure_ = "it closed the connection";
    }
    return static_cast<std::size_t>(count);
}

void Socket::noteErrno() {
    if (errno != EAGAIN && errno != EINTR && failure_.empty()) {
        failure_ = std::generic_category().message(errno);
    }
}

void Socket::noteTlsResult(int result) {
    const int error = SSL_get_error(ssl_.get(), result);
    if (error != SSL_ERROR_NONE && error != SSL_ERROR_WANT_READ && error != SSL_ERROR_WANT_WRITE) {
        hasTlsFailed_ = error != SSL_ERROR_ZERO_RETURN;
        failure_ = hasTlsFailed_ ? "TLS failed: " + takeOpenSslError() : "it closed the connection";
    }
}

void Socket::throwIfFailed() const {
    if (!failure_.empty()) {
        throw std::runtime_error(failure_);
    }
}

}  // namespace tallystick::detail
