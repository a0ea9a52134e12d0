#include "feed_history.h"

#include <org_tallystick_codecs_feed/ReportsRequest.h>
#include <org_tallystick_codecs_gateway/Connected.h>
#include <org_tallystick_codecs_gateway/ViewData.h>

#include <utility>

#include "bytes.h"
#include "reports.h"

namespace tallystick::detail {

namespace {

namespace relay = org::tallystick::codecs::gateway;

constexpr Nanos ROUND_PAUSE = std::chrono::milliseconds(200);
// A pause of the program counts as no more than this.
constexpr Nanos LONGEST_STEP = std::chrono::seconds(1);

}  // namespace

FeedHistory::FeedHistory(const SessionConfig& config)
    : link_(config.gateway, Key(config.keyFile), ""), timeout_(config.recoveryTimeout) {
    link_.close();
}

Seq FeedHistory::poll(const Gap& gap) {
    try {
        for (bool goesOn = true; goesOn && !stream_.hasRecord() && search_.floor < gap.to;) {
            goesOn = receive(gap);
        }
        if (stream_.hasRecord()) {
            return peek(gap);
        }
    } catch (const std::runtime_error& e) {
        link_.drop(e.what());
        onFailure(gap);
    }
    if (search_.floor >= gap.to) {
        return std::exchange(search_.isUnanswered, false) ? UNANSWERED : gap.to;
    }
    return std::exchange(isUncounted_, false) ? UNCOUNTED : NOT_YET;
}

Message FeedHistory::take() {
    search_.waited = {};
    return stream_.takeRecord().message;
}

Seq FeedHistory::peek(const Gap& gap) {
    const Seq seq = reportHeaderOf(stream_.peekRecord().message).reportSeq();
    if (seq < gap.from || seq >= gap.to) {
        throw ProtocolError("it sent a report that was not asked for");
    }
    return seq;
}

bool FeedHistory::receive(const Gap& gap) {
    const Nanos now = link_.now();
    search_.waited += search_.polledAt == Nanos{} ? Nanos{} : std::min(now - search_.polledAt, LONGEST_STEP);
    search_.polledAt = now;
    if (search_.waited > timeout_) {
        disconnect();
        search_.isUnanswered = search_.leastGone == 0;
        skipToShortHistory(gap);
        return false;
    }
    if (!isAsking_ && now >= search_.attemptAt) {
        ask(gap);
    }
    return isAsking_ && (takeFrame(gap) || readLink(gap));
}

void FeedHistory::ask(const Gap& gap) {
    std::string bytes(view::ReportsRequest::SBE_BLOCK_LENGTH, '\0');
    view::ReportsRequest request;
    request.wrapForEncode(bytes.data(), 0, bytes.size()).kind(view::ReaderRequestKind::REPORTS);
    request.clientVersion(SCHEMA_VERSION).sessionId(gap.sessionId);
    request.fromReportSeq(std::max(gap.from, search_.floor)).toReportSeq(gap.to);
    request.knownLogPosition(gap.knownLogPosition).knownClientSeq(gap.knownClientSeq);
    link_.openView(bytes, static_cast<std::uint8_t>(search_.attempts / link_.gateways().turns() % feedCount_));
    isAsking_ = true;
}

bool FeedHistory::readLink(const Gap& gap) {
    const GatewayLink::Event event = link_.next();
    link_.flush();
    if (event == GatewayLink::Event::CONNECTED) {
        feedCount_ = std::max<std::size_t>(feedCount_, link_.message().as<relay::Connected>().feedCount());
    } else if (event == GatewayLink::Event::MESSAGE && link_.message().is<relay::ViewData>()) {
        stream_.append(viewContent(link_.message()));
    } else if (event == GatewayLink::Event::LOST || event == GatewayLink::Event::REFUSED) {
        search_.isWithoutFeed |= link_.failure().reason == RejectReason::HISTORY_LOST;
        onFailure(gap);
    }
    return event != GatewayLink::Event::NONE;
}

bool FeedHistory::takeFrame(const Gap& gap) {
    const auto frame = stream_.takeFrame();
    if (!frame) {
        return false;
    }
    const unsigned kind = frame->kind;
    search_.hasBeenAnswered |= kind != view::ReaderFrame::WAIT && kind != view::ReaderFrame::UNAVAILABLE;
    if (kind == view::ReaderFrame::END) {
        search_.floor = gap.to;
    } else if (kind != view::ReaderFrame::PAST && kind != view::ReaderFrame::WAIT) {
        if (kind == view::ReaderFrame::GONE && frame->size >= 8) {
            const auto first = static_cast<Seq>(readLittleEndian(frame->content, 8));
            const Seq least = search_.leastGone == 0 ? gap.to : search_.leastGone;
            search_.leastGone = std::min(least, std::max(first, std::max(gap.from, search_.floor) + 1));
        } else if (kind != view::ReaderFrame::UNAVAILABLE) {
            search_.isAnyBehind = isUncounted_ = true;
        }
        throw std::runtime_error("the feed process does not have these reports");
    }
    return true;
}

void FeedHistory::onFailure(const Gap& gap) {
    disconnect();
    if (++search_.attempts % (link_.gateways().turns() * feedCount_) != 0) {
        return;
    }
    const bool isGone = search_.leastGone != 0 || (search_.isWithoutFeed && !search_.hasBeenAnswered);
    if (!std::exchange(search_.isAnyBehind, false) && isGone) {
        skipToShortHistory(gap);
    } else {
        search_.attemptAt = link_.now() + ROUND_PAUSE;
    }
}

// Gives up the reports before the longest history that it knows of, or else all.
void FeedHistory::skipToShortHistory(const Gap& gap) {
    search_.floor = search_.coveredFrom = search_.leastGone == 0 ? gap.to : search_.leastGone;
    search_.leastGone = 0;
    search_.waited = {};
}

void FeedHistory::disconnect() {
    link_.close();
    stream_.clear();
    isAsking_ = false;
}

void FeedHistory::close() {
    disconnect();
    search_ = {};
    isUncounted_ = false;
}

}  // namespace tallystick::detail
