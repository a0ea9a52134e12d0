#include "tallystick/feed.h"

#include <org_tallystick_codecs_feed/FeedPacket.h>
#include <org_tallystick_codecs_gateway/SnapshotBegin.h>

#include "gateway_link.h"
#include "market.h"
#include "polling.h"

namespace tallystick {

struct Feed::Parts {
    using Event = detail::GatewayLink::Event;

    // A gateway's own heartbeats say nothing about the feed process behind it.
    static constexpr Nanos PACKET_TIMEOUT = std::chrono::seconds(3);
    static constexpr Nanos SNAPSHOT_TIMEOUT = std::chrono::seconds(30);

    Parts(const FeedConfig& config, FeedListener& told)
        : listener(told), link(config.gateway, std::nullopt, ""), market(config, told) {}

    bool step() {
        const Event event = link.next();
        if (event == Event::MESSAGE) {
            onMessage(link.message());
        } else if (event == Event::CONNECTED) {
            packetAt = link.now();
        } else if (event == Event::LOST || event == Event::REFUSED) {
            packetAt.reset();
            market.interrupt();
            hasEnded = event == Event::REFUSED;
            listener.onStale(link.failure().text);
            if (hasEnded) {
                listener.onFeedEnded(link.failure());
            }
        } else if (event == Event::NONE && packetAt &&
                   link.now() - *packetAt > (market.isLive() ? PACKET_TIMEOUT : SNAPSHOT_TIMEOUT)) {
            throw ProtocolError("its feed is silent");
        }
        return event != Event::NONE;
    }

    void onMessage(const Message& message) {
        if (message.is<items::FeedPacket>()) {
            packetAt = link.now();
            const auto clusterId = message.as<items::FeedPacket>().clusterId();
            if (clusterId == 0 || link.acceptCluster(clusterId)) {
                market.onPacket(message);
            }
        } else if (message.is<org::tallystick::codecs::gateway::SnapshotBegin>()) {
            const bool wasLive = market.isLive();
            market.beginSnapshot();
            if (wasLive) {
                listener.onStale("updates were lost, and a snapshot follows");
            }
        }
    }

    FeedListener& listener;
    detail::GatewayLink link;
    detail::Market market;
    std::optional<Nanos> packetAt;
    bool isPolling = false;
    bool hasEnded = false;
};

Feed::Feed(const FeedConfig& config, FeedListener& listener) : parts_(std::make_unique<Parts>(config, listener)) {}

Feed::~Feed() = default;

int Feed::poll() {
    const detail::Polling polling(parts_->isPolling);
    int work = 0;
    try {
        while (work < detail::MAX_POLL_WORK && parts_->step()) {
            ++work;
        }
    } catch (const ProtocolError& e) {
        parts_->market.interrupt();
        parts_->link.drop(e.what());
        ++work;
    }
    parts_->link.flush();
    return work;
}

pollfd Feed::descriptor() const {
    return parts_->link.descriptor();
}

bool Feed::resolve() {
    return parts_->link.gateways().resolve().empty();
}

const Ending* Feed::ending() const {
    return parts_->hasEnded ? &parts_->link.failure() : nullptr;
}

bool Feed::isLive() const {
    return parts_->market.isLive();
}

const std::map<Id, Book>& Feed::books() const {
    return parts_->market.books();
}

const Book* Feed::book(std::string_view symbol) const {
    for (const auto& [id, each] : books()) {
        if (each.instrument().symbol == symbol) {
            return &each;
        }
    }
    return nullptr;
}

std::int64_t Feed::takeoverId() const {
    return parts_->market.takeoverId();
}

Seq Feed::packetSeq() const {
    return parts_->market.seq();
}

std::int64_t Feed::engineTimeNs() const {
    return parts_->market.timeNs();
}

}  // namespace tallystick
