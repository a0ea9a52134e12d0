#include "tallystick/session.h"

#include <org_tallystick_codecs_entry/ConnectionCut.h>
#include <org_tallystick_codecs_gateway/NewLeader.h>

#include "dialog.h"
#include "feed_history.h"
#include "gateway_link.h"
#include "names.h"
#include "polling.h"

namespace tallystick {

namespace {

using detail::checkName;

void checkRange(const char* rule, Nanos value, Nanos least, Nanos most) {
    if (value < least || value > most) {
        throw std::invalid_argument(rule);
    }
}

const SessionConfig& validated(const SessionConfig& config) {
    checkName("the session's name", config.name);
    if (!config.participant.empty()) {
        checkName("the participant", config.participant);
    }
    const std::chrono::hours hour(1);
    checkRange("cancelWindow must be 0 to 1 h", config.cancelWindow, Nanos(0), hour);
    checkRange("retryAfter must be 1 ns to 1 h", config.retryAfter, Nanos(1), hour);
    checkRange("idleInterval must be 1 ns to 1 h", config.idleInterval, Nanos(1), hour);
    checkRange("recoveryTimeout must be 0 to 24 h", config.recoveryTimeout, Nanos(0), 24 * hour);
    checkRange("maxAge must not be negative", config.maxAge, Nanos(0), Nanos::max());
    if (config.maxUnacknowledged < 1 || config.maxUnacknowledged > 65'536) {
        throw std::invalid_argument("maxUnacknowledged must be 1 to 65,536");
    }
    if (config.resume.nextReportSeq < 0) {
        throw std::invalid_argument("nextReportSeq must not be negative");
    }
    const ResumePoint& resume = config.resume;
    if (config.restartFrom && (resume.nextReportSeq != 0 || resume.sessionId != 0 || resume.generation != 0)) {
        throw std::invalid_argument("give either restartFrom or resume");
    }
    if (config.restartFrom && config.restartFrom->nextReportSeq < 1) {
        throw std::invalid_argument("the restart point's nextReportSeq must be at least 1");
    }
    const auto mode = config.cancelOnDisconnect;
    if (config.cancelOnExit &&
        (config.cancelWindow != Nanos(0) || (mode != CancelOnDisconnect::NEVER && mode != CancelOnDisconnect::BOTH))) {
        throw std::invalid_argument(
            "cancelOnExit means cancelOnDisconnect BOTH with a cancelWindow of 0: set no other");
    }
    return config;
}

}  // namespace

struct Session::Parts {
    using Event = detail::GatewayLink::Event;

    Parts(const SessionConfig& config, SessionListener& listener)
        : link(config.gateway, detail::Key(config.keyFile), config.participant),
          history(config),
          dialog(config, link, listener, config.recoveryTimeout > Nanos(0) ? &history : nullptr) {
        if (config.restartFrom) {
            link.requireTakeoverOf(config.restartFrom->clusterId, config.restartFrom->takeoverId);
        }
    }

    bool step() {
        if (const auto bundled = bundle.take()) {
            dialog.onMessage(*bundled);
            return true;
        }
        const Event event = link.next();
        if (event == Event::MESSAGE) {
            onMessage(link.message());
        } else if (event == Event::CONNECTED) {
            history.link().requireTakeover(link.takeoverId());
            dialog.onConnected(link.token(), link.participant(), {link.clusterId(), link.takeoverId()});
        } else if (event == Event::LOST) {
            dialog.onDisconnected(link.failure().text);
        } else if (event == Event::REFUSED) {
            dialog.end(link.failure());
        }
        return event != Event::NONE;
    }

    void onMessage(const Message& message) {
        if (message.is<entry::Bundle>()) {
            bundle.read(message);
        } else if (message.is<org::tallystick::codecs::gateway::NewLeader>()) {
            dialog.onNewLeader();
        } else if (message.is<entry::ConnectionCut>()) {
            link.drop(std::string("the exchange cut the connection: ") +
                      RejectReason::c_str(message.as<entry::ConnectionCut>().reason()));
        } else {
            dialog.onMessage(message);
        }
    }

    detail::GatewayLink link;
    detail::FeedHistory history;
    detail::Dialog dialog;
    detail::BundleReader bundle;
    std::int64_t transactTimeNs = 0;
    bool isPolling = false;
    bool isBundling = false;
};

Session::Session(const SessionConfig& config, SessionListener& listener)
    : parts_(std::make_unique<Parts>(validated(config), listener)) {}

Session::~Session() = default;

int Session::poll() {
    const detail::Polling polling(parts_->isPolling);
    int work = 0;
    try {
        while (work < detail::MAX_POLL_WORK && ending() == nullptr && parts_->step()) {
            ++work;
        }
        for (int steps = 0; steps < detail::MAX_POLL_WORK && parts_->dialog.recover(); ++steps) {
            ++work;
        }
    } catch (const ProtocolError& e) {
        parts_->bundle.clear();
        parts_->link.drop(e.what());
        return work + 1;
    }
    parts_->isBundling = false;
    parts_->dialog.work();
    const bool wasFull = !parts_->link.hasRoom();
    parts_->link.flush();
    if (ending() != nullptr) {
        parts_->link.close();
    }
    return work + (wasFull && parts_->link.hasRoom() ? 1 : 0);
}

Sent Session::sendRaw(const Message& message) {
    const Sent sent = parts_->dialog.submit(message, parts_->transactTimeNs);
    if (sent && !parts_->isPolling && !parts_->isBundling) {
        flush();
    }
    return sent;
}

std::optional<bool> Session::takesReduceOnly(Id instrumentId) {
    // Any answer will do for a bracket that is not taken anyway.
    return parts_->dialog.takesCommands()
               ? parts_->dialog.derivatives().find(instrumentId, *this, parts_->dialog.outbox().firstSeq())
               : true;
}

void Session::beginBundle() {
    parts_->isBundling = true;
}

void Session::flush() {
    parts_->isBundling = false;
    parts_->dialog.flush();
    parts_->link.flush();
}

void Session::transactTimeNs(std::int64_t timeNs) {
    parts_->transactTimeNs = timeNs;
}

void Session::close() {
    parts_->dialog.close();
}

bool Session::resolve() {
    parts_->history.link().gateways().resolve();
    return parts_->link.gateways().resolve().empty();
}

pollfd Session::descriptor() const {
    const pollfd ofHistory = parts_->history.link().descriptor();
    return ofHistory.fd >= 0 ? ofHistory : parts_->link.descriptor();
}

bool Session::isEstablished() const {
    return parts_->dialog.isEstablished();
}

const Ending* Session::ending() const {
    return parts_->dialog.ending();
}

const std::string& Session::gateway() const {
    return parts_->link.gateways().current().name;
}

std::int64_t Session::takeoverId() const {
    return parts_->link.takeoverId();
}

std::int64_t Session::clusterId() const {
    return parts_->link.clusterId();
}

Id Session::sessionId() const {
    return resumePoint().sessionId;
}

Seq Session::nextClientSeq() const {
    return parts_->dialog.outbox().endSeq();
}

std::size_t Session::unacknowledged() const {
    return parts_->dialog.outbox().size();
}

ResumePoint Session::resumePoint() const {
    return parts_->dialog.resumePoint();
}

const std::optional<RestartPoint>& Session::restartPoint() const {
    return parts_->dialog.restartPoint();
}

}  // namespace tallystick
