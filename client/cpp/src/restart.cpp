#include "restart.h"

namespace tallystick::detail {

namespace {

using BadPoint = Ending::BadPoint;

Ending rejectedPoint(BadPoint fault, const std::string& why) {
    return {Ending::Cause::REJECTED, "the restart point " + why, RejectReason::BAD_SEQUENCE, fault};
}

Ending ofOtherExchange(const std::string& finding) {
    return rejectedPoint(BadPoint::OTHER_EXCHANGE, "is of another exchange: " + finding +
                                                       ". Check the gateways, and which stored state was read");
}

std::string versus(std::int64_t ofPoint, std::int64_t ofSite) {
    return " is " + std::to_string(ofPoint) + ", and the exchange's is " + std::to_string(ofSite);
}

constexpr const char* START_AFRESH = ". Reconcile orders and positions, then start without the point";

}  // namespace

Restart::Restart(const std::optional<RestartPoint>& given)
    : point_(given), isComparing_(given && given->logPosition != 0 && given->nextReportSeq > 1) {}

std::optional<Ending> Restart::check(const RestartPoint& site) {
    site_ = site;
    if (!point_) {
        return std::nullopt;
    }
    const RestartPoint& given = *point_;
    if (given.clusterId != 0 && given.clusterId != site.clusterId) {
        return ofOtherExchange("its cluster id" + versus(given.clusterId, site.clusterId));
    }
    if (given.participant != site.participant || given.sessionName != site.sessionName) {
        return rejectedPoint(BadPoint::OTHER_SESSION, "is of another session: " + given.sessionName + " of " +
                                                          given.participant + ", not " + site.sessionName + " of " +
                                                          site.participant + ". Give each session its own point");
    }
    if (given.takeoverId < site.takeoverId) {
        return rejectedPoint(BadPoint::BEFORE_TAKEOVER, "is from before a takeover: its takeover id" +
                                                            versus(given.takeoverId, site.takeoverId) + START_AFRESH);
    }
    if (given.sessionId != site.sessionId && !isRestored()) {
        return rejectedPoint(BadPoint::OTHER_SESSION, "is of another session, which was removed: its session id" +
                                                          versus(given.sessionId, site.sessionId) + START_AFRESH);
    }
    if (given.nextReportSeq > site.nextReportSeq) {
        const std::string finding = "its next report" + versus(given.nextReportSeq, site.nextReportSeq);
        return site.generation > given.generation
                   ? lostInRestore(finding)
                   : rejectedPoint(BadPoint::FUTURE,
                                   "is from the future: " + finding +
                                       ". Check whether the gateways lead to an older copy of the exchange");
    }
    if (given.sessionId != site.sessionId) {
        return lostInRestore("its session id" + versus(given.sessionId, site.sessionId));
    }
    if (isRestored() && !isComparing_ && given.nextReportSeq > 1) {
        return lostInRestore("it names no report to compare");
    }
    return std::nullopt;
}

void Restart::begin(Seq nextReportSeq) {
    if (!point_) {
        point_ = site_;
        point_->nextReportSeq = nextReportSeq;
    } else if (!isComparing_) {
        confirm();
    }
}

std::optional<Ending> Restart::compare(std::int64_t logPosition, std::int64_t timeNs) {
    if (logPosition != point_->logPosition || timeNs != point_->timeNs) {
        const std::string finding = "report " + std::to_string(point_->nextReportSeq - 1) + " differs";
        return isRestored() ? lostInRestore(finding) : ofOtherExchange(finding);
    }
    confirm();
    return std::nullopt;
}

std::optional<Ending> Restart::forgoComparison() {
    if (isRestored()) {
        return lostInRestore("no history has report " + std::to_string(point_->nextReportSeq - 1) + " to compare");
    }
    confirm();
    return std::nullopt;
}

void Restart::advance(Seq nextReportSeq, std::int64_t logPosition, std::int64_t timeNs) {
    point_->nextReportSeq = nextReportSeq;
    point_->logPosition = logPosition;
    point_->timeNs = timeNs;
}

Ending Restart::lostInRestore(const std::string& finding) const {
    return rejectedPoint(BadPoint::LOST_IN_RESTORE, "may count reports that a restore has lost (generation " +
                                                        std::to_string(site_.generation) + "): " + finding +
                                                        START_AFRESH);
}

void Restart::confirm() {
    isComparing_ = false;
    point_->clusterId = site_.clusterId;
    point_->generation = site_.generation;
}

}  // namespace tallystick::detail
