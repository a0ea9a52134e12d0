#include <openssl/pem.h>
#include <org_tallystick_codecs_gateway/Challenge.h>
#include <org_tallystick_codecs_gateway/Connected.h>
#include <org_tallystick_codecs_gateway/Goodbye.h>
#include <org_tallystick_codecs_gateway/ViewData.h>
#include <sys/mman.h>
#include <unistd.h>

#include "gateway_link.h"
#include "reader_stream.h"
#include "recorder.h"
#include "tallystick/drop_copy.h"

namespace tallystick::test {

namespace {

namespace control = org::tallystick::codecs::gateway;
using Event = detail::GatewayLink::Event;

/// A listening socket without TLS, which sends what the test gives it, and never reads.
struct Puppet {
    Puppet() {
        sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
        socklen_t length = sizeof address;
        auto* any = reinterpret_cast<sockaddr*>(&address);
        check(bind(listener, any, length) == 0 && listen(listener, 8) == 0 && getsockname(listener, any, &length) == 0);
        name = "127.0.0.1:" + std::to_string(ntohs(address.sin_port));
    }
    ~Puppet() {
        hangUp();
        close(listener);
    }

    void pickUp(detail::GatewayLink& link) {
        pickUpWhile([&] { link.next(); });
    }

    template <class Work>
    void pickUpWhile(Work work) {
        hangUp();
        until([&] {
            work();
            peer = accept(listener, nullptr, nullptr);
            return peer >= 0;
        });
    }

    void hangUp() {
        close(peer);
        peer = -1;
    }

    void say(const Message& message) const {
        detail::Frames frames;
        frames.put(message);
        check(write(peer, frames.data(), frames.size()) > 0);
    }

    int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    int peer = -1;
    std::string name;
};

Event nextEvent(detail::GatewayLink& link) {
    Event event = Event::NONE;
    until([&] {
        link.flush();
        event = link.next();
        return event > Event::PROGRESS;
    });
    return event;
}

GatewayConfig patientWith(const std::string& gateways) {
    return {"tcp://" + gateways, "", 0, -1, std::chrono::minutes(1)};
}

template <class Reader>
auto withKeyFile(Reader read) {
    const std::array<unsigned char, 32> seed{};
    const detail::Owned<EVP_PKEY, EVP_PKEY_free> key(
        EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, seed.data(), seed.size()));
    const int file = memfd_create("key", 0);
    const detail::Owned<BIO, BIO_free> out(BIO_new_fd(file, BIO_CLOSE));
    check(PEM_write_bio_PrivateKey(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1);
    return read("/dev/fd/" + std::to_string(file));
}

detail::Key anyKey() {
    return withKeyFile([](const std::string& file) { return detail::Key(file); });
}

}  // namespace

TEST(shouldLeaveASilentGateway) {
    const Puppet silent;
    const Puppet other;
    detail::GatewayLink link({"tcp://" + silent.name + "," + other.name, "", 0, -1, std::chrono::milliseconds(20)},
                             std::nullopt, "");
    check(nextEvent(link) == Event::LOST && contains(link.failure().text, "does not answer"));
    check(link.gateways().current().name == other.name);
}

TEST(shouldRetryOnlyIfInvited) {
    std::array<Puppet, 2> gateways;
    detail::GatewayLink link(patientWith(gateways[0].name + "," + gateways[1].name), std::nullopt, "");
    for (const bool retries : {true, false}) {
        Puppet& gateway = gateways[retries ? 0 : 1];
        gateway.pickUp(link);
        Encoded<control::Goodbye> goodbye;
        goodbye.reason(static_cast<control::GoodbyeReason::Value>(200)).retry(retries ? 1 : 0).putText("a\nb", 3);
        gateway.say(goodbye.message());
        check(nextEvent(link) == (retries ? Event::LOST : Event::REFUSED) && contains(link.failure().text, "a?b"));
    }
    check(link.next() == Event::NONE && link.descriptor().fd == -1);
}

TEST(shouldEndADropCopyOnlyIfNoFeedProcessKeepsItsNextReport) {
    struct : DropCopyListener {
        void onDisconnected(const std::string& why) override { failure = why; }
        void onEnded(const Ending& ending) override { failure = ending.text; }
        std::string failure;
    } listener;
    Puppet gateway;
    DropCopy copy = withKeyFile([&](const std::string& file) {
        return DropCopy({patientWith(gateway.name), file, 0, {5}}, listener);
    });
    const auto failureAfter = [&](char kind, const std::string& content) {
        gateway.pickUpWhile([&] { copy.poll(); });
        Encoded<control::Challenge> challenge;
        challenge.putContent(std::string{1, 0, 1} + std::string(40, '\0'));
        gateway.say(challenge.message());
        Encoded<control::Connected> connected;
        connected.feedCount(2);
        gateway.say(connected.message());
        for (const char each : std::string{static_cast<char>(content.size()), 0, 0, 0, kind} + content) {
            Encoded<control::ViewData> data;
            data.putContent(&each, 1);
            gateway.say(data.message());
        }
        until([&] {
            copy.poll();
            return !listener.failure.empty();
        });
        return std::exchange(listener.failure, "");
    };
    using Kind = detail::view::ReaderFrame;
    const std::string firstEvent(8, '\1');
    // The two feed processes take turns.
    check(contains(failureAfter(Kind::GONE, firstEvent), "history begins after report 5"));
    check(contains(failureAfter(Kind::UNAVAILABLE, "busy"), "cannot answer: busy"));
    check(contains(failureAfter(Kind::GONE, firstEvent), "history begins after report 5"));
    check(contains(failureAfter(Kind::STATE, "short"), "cut off"));
    check(contains(failureAfter(Kind::PAST, "short"), "cut off"));
    check(failureAfter(Kind::GONE, firstEvent) == "no feed process keeps report 5");
    check(copy.ending()->reason == RejectReason::HISTORY_LOST && copy.poll() == 0);
}

TEST(shouldNeitherBlockNorRaiseSigpipe) {
    Puppet gateway;
    detail::GatewayLink link(patientWith(gateway.name), std::nullopt, "");
    std::string filler(MAX_MESSAGE_BYTES, '\0');
    for (const bool hangsUpFirst : {true, false}) {
        gateway.pickUp(link);
        gateway.say(Encoded<control::Connected>().message());
        // Without a flush the peer has nothing unread, so its end is orderly, and writing then causes EPIPE.
        until([&] { return link.next() == Event::CONNECTED; });
        if (hangsUpFirst) {
            gateway.hangUp();
        }
        until([&] {
            link.put(viewOf(filler));
            link.flush();
            return !link.hasRoom();
        });
        check((link.descriptor().events & POLLOUT) != 0);
        gateway.hangUp();
        check(nextEvent(link) == Event::LOST);
    }
}

TEST(shouldSignForNoOldSite) {
    std::array<Puppet, 2> sites;
    GatewayConfig config = patientWith(sites[0].name + "," + sites[1].name);
    const auto challenge = [](Puppet& site, detail::GatewayLink& link, std::string nonce) {
        site.pickUp(link);
        nonce.resize(32);
        Encoded<control::Challenge> message;
        message.putContent(std::string{1, 0, 0, 9} + std::string(7, '\0') + nonce + "FIRM");
        site.say(message.message());
    };
    const std::string tag = "TAKEOVER";
    detail::GatewayLink link(config, anyKey(), "FIRM");
    challenge(sites[0], link, tag + char{1});
    check(nextEvent(link) == Event::LOST && contains(link.failure().text, "retired"));
    challenge(sites[1], link, tag + char{5 * 4});
    sites[1].say(Encoded<control::Connected>().message());
    check(nextEvent(link) == Event::CONNECTED && link.takeoverId() == 5);

    config.takeoverId = link.takeoverId();
    detail::GatewayLink restarted(config, anyKey(), "FIRM");
    challenge(sites[0], restarted, "");
    check(nextEvent(restarted) == Event::LOST && contains(restarted.failure().text, "takeover 5 has replaced it"));
    challenge(sites[1], restarted, tag + char{4 * 4});
    check(nextEvent(restarted) == Event::REFUSED && restarted.failure().reason == RejectReason::SITE_RETIRED);
    check(restarted.token() == 0);

    // A restart point's takeover counts only for the point's own cluster.
    config.takeoverId = 0;
    for (const std::int64_t clusterId : {0, 9, 8}) {
        detail::GatewayLink stored(config, anyKey(), "FIRM");
        stored.requireTakeoverOf(clusterId, 5);
        challenge(sites[0], stored, "");
        sites[0].say(Encoded<control::Connected>().message());
        check(nextEvent(stored) == (clusterId == 8 ? Event::CONNECTED : Event::LOST));
    }
}

TEST(shouldSignOnlyTheChallengeThatItAskedFor) {
    // Format, kind, cluster and name.
    for (const std::size_t wrong : {0U, 2U, 3U, 43U}) {
        Puppet gateway;
        GatewayConfig config = patientWith(gateway.name);
        config.clusterId = 9;
        detail::GatewayLink link(config, anyKey(), "FIRM");
        gateway.pickUp(link);
        std::string content = std::string{1, 0, 0, 9} + std::string(39, '\0') + "FIRM";
        ++content[wrong];
        Encoded<control::Challenge> challenge;
        challenge.putContent(content);
        gateway.say(challenge.message());
        check(nextEvent(link) == Event::REFUSED && link.token() == 0);
    }
}

}  // namespace tallystick::test
