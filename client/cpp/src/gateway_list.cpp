#include "gateway_list.h"

#include <netdb.h>

#include <algorithm>
#include <cstring>
#include <memory>
#include <stdexcept>

#include "tallystick/decimal.h"

namespace tallystick::detail {

namespace {

Gateway parseGateway(const std::string& name) {
    const auto colon = name.rfind(':');
    std::string host = name.substr(0, colon);
    const std::string port = colon == std::string::npos ? "" : name.substr(colon + 1);
    const bool isBracketed = host.size() > 2 && host.front() == '[' && host.back() == ']';
    if (isBracketed) {
        host = host.substr(1, host.size() - 2);
    }
    const auto number = parseDecimal(port, 0).value_or(0);
    if (host.empty() || host.find_first_of(isBracketed ? " /[]" : " /[]:") != std::string::npos || number < 1 ||
        number > 65'535 || port != std::to_string(number)) {
        throw std::invalid_argument("expected a gateway as HOST:PORT, with an IPv6 host in brackets, not '" + name +
                                    "'");
    }
    return {name, host, port, {}};
}

}  // namespace

GatewayList::GatewayList(const std::string& url) : isTls_(url.rfind("tls://", 0) == 0) {
    const std::string scheme = isTls_ ? "tls://" : "tcp://";
    if (url.rfind(scheme, 0) != 0) {
        throw std::invalid_argument("expected gateways as tls://HOST:PORT,HOST:PORT, not '" + url + "'");
    }
    for (std::size_t at = 0; at <= url.size();) {
        at += url.compare(at, scheme.size(), scheme) == 0 ? scheme.size() : 0;
        const auto end = std::min(url.find(',', at), url.size());
        gateways_.push_back(parseGateway(url.substr(at, end - at)));
        at = end + 1;
    }
    const std::string failure = resolve();
    if (turns() == 0) {
        throw std::invalid_argument(failure);
    }
    if (current().addresses.empty()) {
        advance();
    }
}

std::string GatewayList::resolve() {
    std::string failure;
    for (Gateway& each : gateways_) {
        addrinfo hints{};
        hints.ai_socktype = SOCK_STREAM;
        hints.ai_flags = AI_NUMERICSERV;
        addrinfo* found = nullptr;
        if (const int error = getaddrinfo(each.host.c_str(), each.port.c_str(), &hints, &found); error != 0) {
            failure = "cannot resolve " + each.host + ": " + gai_strerror(error);
            continue;
        }
        const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, freeaddrinfo);
        each.addresses.clear();
        for (; found != nullptr; found = found->ai_next) {
            each.addresses.push_back({{}, found->ai_addrlen});
            std::memcpy(&each.addresses.back().storage, found->ai_addr, found->ai_addrlen);
        }
    }
    return failure;
}

std::size_t GatewayList::turns() const {
    std::size_t most = 0;
    for (const Gateway& each : gateways_) {
        most = std::max(most, each.addresses.size());
    }
    return most * gateways_.size();
}

void GatewayList::advance() {
    do {
        gateway_ = (gateway_ + 1) % gateways_.size();
        round_ += gateway_ == 0 ? 1 : 0;
    } while (current().addresses.empty());
}

bool GatewayList::distrust() {
    gateways_[gateway_].isDistrusted = true;
    return std::any_of(gateways_.begin(), gateways_.end(),
                       [](const Gateway& each) { return !each.isDistrusted && !each.addresses.empty(); });
}

}  // namespace tallystick::detail
