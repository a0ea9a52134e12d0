#include "gateway_link.h"

#include <org_tallystick_codecs_gateway/Challenge.h>
#include <org_tallystick_codecs_gateway/Connected.h>
#include <org_tallystick_codecs_gateway/Goodbye.h>
#include <org_tallystick_codecs_gateway/Heartbeat.h>
#include <org_tallystick_codecs_gateway/Hello.h>
#include <org_tallystick_codecs_gateway/Response.h>
#include <org_tallystick_codecs_gateway/ViewData.h>

#include <utility>

#include "bytes.h"

namespace tallystick::detail {

namespace gateway = org::tallystick::codecs::gateway;

namespace {

constexpr Nanos HEARTBEAT_INTERVAL = std::chrono::seconds(1);
// A logon may queue for 10 s, and the gateway then needs time to reach the leader.
constexpr Nanos LOGON_TIMEOUT = std::chrono::seconds(20);
constexpr Nanos PAUSE_STEP = std::chrono::milliseconds(100);
constexpr Nanos LONGEST_PAUSE = std::chrono::seconds(1);

// Format 1, not a rejection, for order entry.
constexpr std::string_view CHALLENGE_START("\1\0\0", 3);
constexpr std::string_view VIEW_CHALLENGE_START("\1\0\1", 3);
constexpr std::size_t CHALLENGE_NONCE_OFFSET = 11;
constexpr std::size_t CHALLENGE_NAME_OFFSET = 43;
constexpr std::string_view TAKEOVER_TAG = "TAKEOVER";

}  // namespace

std::string printable(std::string_view text) {
    std::string shown(text);
    std::replace_if(
        shown.begin(), shown.end(), [](char each) { return each < ' ' || each > '~'; }, '?');
    return shown;
}

std::string_view viewContent(const Message& data) {
    try {
        return data.as<gateway::ViewData>().getContentAsStringView();
    } catch (const std::runtime_error& e) {
        throw ProtocolError(std::string("a ViewData is malformed: ") + e.what());
    }
}

GatewayLink::GatewayLink(const GatewayConfig& config, std::optional<Key> key, std::string participant)
    : config_(config),
      gateways_(config.url),
      key_(std::move(key)),
      participant_(std::move(participant)),
      socket_(gateways_.isTls(), config.tlsCa) {
    if (config.timeout <= Nanos::zero()) {
        throw std::invalid_argument("the gateway's timeout must be positive");
    }
}

void GatewayLink::askFor(const std::string& request, std::uint8_t feedIndex) {
    request_ = request;
    feedIndex_ = feedIndex;
}

void GatewayLink::openView(const std::string& request, std::uint8_t feedIndex) {
    askFor(request, feedIndex);
    in_.clear();
    state_ = State::PAUSED;
    attemptAt_ = now();
}

GatewayLink::Event GatewayLink::next() {
    if (untold_ != Event::NONE) {
        return std::exchange(untold_, Event::NONE);
    }
    try {
        return step();
    } catch (const WrongPeer& e) {
        distrust(e.what());
    } catch (const std::runtime_error& e) {
        drop(e.what());
    }
    return Event::PROGRESS;
}

GatewayLink::Event GatewayLink::step() {
    if (isTalking()) {
        return receive();
    }
    if (state_ == State::PAUSED && now() >= attemptAt_) {
        state_ = State::CONNECTING;
        attemptAt_ = heardAt_ = now();
        socket_.open(gateways_.address(), gateways_.current().host);
    }
    if (state_ == State::CONNECTING) {
        if (socket_.handshake()) {
            sendHello();
            return Event::PROGRESS;
        }
        checkTimeouts();
    }
    return Event::NONE;
}

GatewayLink::Event GatewayLink::receive() {
    message_ = in_.take();
    if (!message_) {
        const std::size_t count = socket_.read(in_.tail(), in_.room());
        in_.commit(count);
        if (count > 0) {
            heardAt_ = now();
        }
        // Only after reading: the caller's own pause is not the gateway's silence.
        checkTimeouts();
        return count > 0 ? Event::PROGRESS : Event::NONE;
    }
    if (message_->schemaId() == gateway::Hello::SBE_SCHEMA_ID) {
        return onControl(*message_);
    }
    if (state_ != State::CONNECTED) {
        throw ProtocolError("it sent data before the logon was complete");
    }
    return Event::MESSAGE;
}

void GatewayLink::checkTimeouts() const {
    if (now() - heardAt_ > config_.timeout) {
        throw std::runtime_error("it does not answer");
    }
    if (state_ != State::CONNECTED && now() - attemptAt_ > LOGON_TIMEOUT) {
        throw std::runtime_error("the logon timed out");
    }
}

GatewayLink::Event GatewayLink::onControl(const Message& message) {
    switch (message.templateId()) {
        case gateway::Challenge::SBE_TEMPLATE_ID:
            onChallenge(message.as<gateway::Challenge>().getContentAsStringView());
            return Event::PROGRESS;
        case gateway::Connected::SBE_TEMPLATE_ID:
            if (state_ != (key_ ? State::PROVED : State::GREETED)) {
                throw ProtocolError("it sent Connected out of turn");
            }
            state_ = State::CONNECTED;
            return Event::CONNECTED;
        case gateway::Goodbye::SBE_TEMPLATE_ID:
            onGoodbye(message);
            return Event::PROGRESS;
        default:
            return state_ == State::CONNECTED ? Event::MESSAGE : Event::PROGRESS;
    }
}

void GatewayLink::sendHello() {
    state_ = State::GREETED;
    heardAt_ = now();
    Encoded<gateway::Hello> hello;
    hello.shard(config_.shard).clientVersion(SCHEMA_VERSION).service(gateway::GatewayService::PUBLIC_FEED);
    if (key_) {
        hello.service(request_.empty() ? gateway::GatewayService::ORDERS : gateway::GatewayService::OWN_VIEW);
        hello.putPublicKey(key_->publicKey()).putParticipant(participant_);
    }
    hello.feedIndex(feedIndex_).putRequest(request_);
    put(hello.message());
}

void GatewayLink::onChallenge(std::string_view challenge) {
    if (!key_ || state_ != State::GREETED || challenge.size() < CHALLENGE_NAME_OFFSET) {
        throw ProtocolError("it sent an unexpected challenge");
    }
    const std::string_view name = challenge.substr(CHALLENGE_NAME_OFFSET);
    if (challenge.substr(0, CHALLENGE_START.size()) != (request_.empty() ? CHALLENGE_START : VIEW_CHALLENGE_START) ||
        name.size() > gateway::Hello::participantLength() || (!participant_.empty() && name != participant_)) {
        throw WrongPeer("its challenge is not for the logon that was asked for");
    }
    const auto clusterId = static_cast<std::int64_t>(readLittleEndian(&challenge[CHALLENGE_START.size()], 8));
    const bool isOtherCluster = config_.clusterId != 0 && clusterId != 0 && clusterId != config_.clusterId;
    if (!isOtherCluster && (stored_.clusterId == 0 || stored_.clusterId == clusterId)) {
        config_.takeoverId = std::max(config_.takeoverId, stored_.takeoverId);
    }
    if (!isOtherCluster && !acceptSite(challenge.substr(CHALLENGE_NONCE_OFFSET))) {
        return;
    }
    // The feed process of an earlier release names no cluster.
    if (request_.empty() && !acceptCluster(clusterId)) {
        return;
    }
    const Key::Proof proof = key_->prove(challenge, socket_.certificateHash());
    participant_ = name;
    token_ = proof.token;
    state_ = State::PROVED;
    Encoded<gateway::Response> response;
    response.token(proof.token).putSignature(proof.signature.data());
    put(response.message());
}

bool GatewayLink::acceptSite(std::string_view nonce) {
    const bool isStated = nonce.substr(0, TAKEOVER_TAG.size()) == TAKEOVER_TAG;
    const std::uint64_t word = isStated ? readLittleEndian(&nonce[TAKEOVER_TAG.size()], 8) : 0;
    const auto takeoverId = static_cast<std::int64_t>(word >> 2U);
    const bool isRetired = (word & 1U) != 0;
    if (takeoverId < config_.takeoverId) {
        distrust(outdatedSite(config_.takeoverId));
    } else if (isRetired && failures_ + 1 < gateways_.turns()) {
        // It answers queries, so it will do once all others have failed.
        drop("its site is retired");
    } else {
        config_.takeoverId = takeoverId;
        return true;
    }
    failure_.reason = RejectReason::SITE_RETIRED;
    return false;
}

void GatewayLink::onGoodbye(const Message& message) {
    auto goodbye = message.as<gateway::Goodbye>();
    drop(printable(goodbye.getTextAsStringView()) + " (" + gateway::GoodbyeReason::c_str(goodbye.reason()) + ")");
    failure_.reason = goodbye.rejectReason();
    if (goodbye.retry() == 0) {
        refuse();
    }
}

bool GatewayLink::acceptCluster(std::int64_t clusterId) {
    if (config_.clusterId != 0 && clusterId != config_.clusterId) {
        std::ostringstream why;
        why << std::hex << "it serves cluster " << clusterId << ", not " << config_.clusterId;
        distrust(why.str());
        return false;
    }
    config_.clusterId = clusterId;
    hasServed_ = true;
    return true;
}

void GatewayLink::put(const Message& message) {
    if (isTalking()) {
        out_.put(message);
    }
}

void GatewayLink::flush() {
    if (out_.size() == 0 && isTalking() && now() - sentAt_ >= HEARTBEAT_INTERVAL) {
        put(Encoded<gateway::Heartbeat>().message());
    }
    while (out_.size() > 0) {
        const std::size_t count = socket_.write(out_.data(), out_.size());
        if (count == 0) {
            return;
        }
        out_.consume(count);
        sentAt_ = now();
    }
}

void GatewayLink::drop(const std::string& why) {
    if (state_ == State::CLOSED || state_ == State::PAUSED) {
        return;
    }
    failure_ = {Ending::Cause::REJECTED, "gateway " + gateways_.current().name + ": " + why};
    failures_ = state_ == State::CONNECTED && now() - attemptAt_ > LONGEST_PAUSE ? 0 : failures_ + 1;
    attemptAt_ = now();
    if (failures_ > 0 && failures_ % gateways_.turns() == 0) {
        const Nanos half =
            std::min(PAUSE_STEP * static_cast<std::int64_t>(failures_ / gateways_.turns()), LONGEST_PAUSE) / 2;
        // The clock's low digits keep the clients of a failed gateway from returning all at once.
        attemptAt_ += half + half * (attemptAt_.count() % 997) / 997;
    }
    socket_.close();
    in_.clear();
    out_.clear();
    gateways_.advance();
    state_ = State::PAUSED;
    untold_ = Event::LOST;
}

// At the start this is a mistake in the settings. Later it may be a certificate that is about to be renewed.
void GatewayLink::distrust(const std::string& why) {
    const bool isAnyLeft = gateways_.distrust();
    drop(why);
    if (!isAnyLeft && !hasServed_) {
        refuse();
    }
}

void GatewayLink::refuse() {
    state_ = State::CLOSED;
    untold_ = Event::REFUSED;
}

void GatewayLink::close() {
    if (state_ == State::CONNECTED) {
        Encoded<gateway::Goodbye> goodbye;
        goodbye.reason(gateway::GoodbyeReason::FINISHED).putText("", 0);
        put(goodbye.message());
        flush();
    }
    socket_.close();
    out_.clear();
    state_ = State::CLOSED;
    untold_ = Event::NONE;
}

pollfd GatewayLink::descriptor() const {
    return {socket_.fd(), static_cast<short>(out_.size() > 0 || socket_.wantsToWrite() ? POLLIN | POLLOUT : POLLIN), 0};
}

}  // namespace tallystick::detail
