#pragma once

#include <openssl/ssl.h>

#include <stdexcept>

#include "gateway_list.h"
#include "openssl.h"

namespace tallystick::detail {

/// The peer is not the one that was asked for.
class WrongPeer : public std::runtime_error {
public:
    using std::runtime_error::runtime_error;
};

/// A non-blocking TCP connection, with or without TLS 1.3. Failures throw std::runtime_error.
class Socket {
public:
    Socket(bool isTls, const std::string& caFile);
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;
    ~Socket() { close(); }

    void open(const Address& address, const std::string& host);
    /// Continues to connect; true when data can be sent.
    bool handshake();
    /// Returns 0 if nothing has arrived.
    std::size_t read(char* to, std::size_t room);
    /// Returns how much it took. A failure is left for read(), which may still find the peer's Goodbye.
    std::size_t write(const char* from, std::size_t length);
    void close();

    int fd() const { return fd_; }
    bool wantsToWrite() const { return isConnecting_ || (ssl_ && SSL_want_write(ssl_.get())); }
    /// Empty without TLS.
    std::string certificateHash() const;

private:
    static int sendForTls(BIO* bio, const char* from, int length);
    static int receiveForTls(BIO* bio, char* to, int room);
    void startTls(const std::string& host);
    std::size_t sendRaw(const char* from, std::size_t length);
    std::size_t receiveRaw(char* to, std::size_t room);
    void noteErrno();
    void noteTlsResult(int result);
    void throwIfFailed() const;

    Owned<SSL_CTX, SSL_CTX_free> context_;
    Owned<BIO_METHOD, BIO_meth_free> method_;
    Owned<SSL, SSL_free> ssl_;
    std::string failure_;
    int fd_ = -1;
    bool isConnecting_ = false;
    bool hasTlsFailed_ = false;
};

}  // namespace tallystick::detail
