#pragma once

#include <sys/socket.h>

#include <string>
#include <vector>

namespace tallystick::detail {

struct Address {
    sockaddr_storage storage;
    socklen_t length;
};

struct Gateway {
    /// HOST:PORT, as in the URL.
    std::string name;
    std::string host;
    std::string port;
    std::vector<Address> addresses;
    /// It has shown a wrong certificate or cluster.
    bool isDistrusted = false;
};

/// The gateways of a URL, whose addresses take turns.
class GatewayList {
public:
    /// Resolves the names. Throws std::invalid_argument for a bad URL, or if no name has an address.
    explicit GatewayList(const std::string& url);

    /// Blocks. A name that fails keeps its addresses. Returns the last failure, or nothing.
    std::string resolve();
    bool isTls() const { return isTls_; }
    const Gateway& current() const { return gateways_[gateway_]; }
    const Address& address() const { return current().addresses[round_ % current().addresses.size()]; }
    /// The number of attempts after which every address has had its turn.
    std::size_t turns() const;
    void advance();
    /// Marks the current gateway, and returns whether any other is left.
    bool distrust();

private:
    std::vector<Gateway> gateways_;
    std::size_t gateway_ = 0;
    std::size_t round_ = 0;
    bool isTls_;
};

}  // namespace tallystick::detail
