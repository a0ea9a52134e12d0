#include "dialog.h"

#include <org_tallystick_codecs_entry/AlreadyApplied.h>
#include <org_tallystick_codecs_entry/Establish.h>
#include <org_tallystick_codecs_entry/EstablishmentAck.h>
#include <org_tallystick_codecs_entry/EstablishmentReject.h>
#include <org_tallystick_codecs_entry/Negotiate.h>
#include <org_tallystick_codecs_entry/NegotiationReject.h>
#include <org_tallystick_codecs_entry/NegotiationResponse.h>
#include <org_tallystick_codecs_entry/NotApplied.h>
#include <org_tallystick_codecs_entry/RetransmitReject.h>
#include <org_tallystick_codecs_entry/RetransmitRequest.h>
#include <org_tallystick_codecs_entry/Sequence.h>
#include <org_tallystick_codecs_entry/Terminate.h>

#include <utility>

namespace tallystick::detail {

namespace {

constexpr Seq MAX_SEQUENCE = Seq{1} << 62;
// What EstablishmentAck states from version 5 of the rules on.
constexpr std::uint16_t COUNTING_ACK_VERSION = 4;

Seq checkedSeq(Seq seq) {
    if (seq < 0 || seq > MAX_SEQUENCE) {
        throw ProtocolError("a sequence number is out of range");
    }
    return seq;
}

std::int64_t generationOf(entry::NegotiationResponse& response) {
    std::int64_t generation = 0;
    try {
        for (auto& restores = response.restores(); restores.hasNext();) {
            if (response.bufferLength() - response.sbePosition() <
                entry::NegotiationResponse::Restores::sbeBlockLength()) {
                throw ProtocolError("cut off");
            }
            generation = restores.next().generation();
        }
    } catch (const std::runtime_error& e) {
        throw ProtocolError(std::string("a list of restores is malformed: ") + e.what());
    }
    return generation;
}

}  // namespace

Dialog::Dialog(const SessionConfig& config, Wire& wire, SessionListener& listener, History* history)
    : config_(config),
      wire_(wire),
      listener_(listener),
      outbox_(config, wire, listener),
      recovery_(history),
      point_(config.restartFrom ? ResumePoint{config.restartFrom->nextReportSeq} : config.resume),
      restart_(config.restartFrom),
      isPreludeDue_(config.cancelOnExit),
      isCatchingUp_(config.restartFrom.has_value()) {
    if (config.cancelOnExit) {
        config_.cancelOnDisconnect = CancelOnDisconnect::BOTH;
    }
}

void Dialog::onConnected(std::int64_t connectionToken, const std::string& participant, const Site& site) {
    if (state_ != State::DETACHED) {
        return;
    }
    if (participant.empty()) {
        return end({Ending::Cause::REJECTED, "the key belongs to no participant: name one",
                    RejectReason::UNKNOWN_PARTICIPANT});
    }
    connectionToken_ = connectionToken;
    config_.participant = participant;
    site_ = site;
    isNewConnection_ = true;
    attach();
}

void Dialog::onDisconnected(const std::string& why) {
    if (state_ == State::TERMINATING) {
        onTerminate(TerminationReason::CONNECTION_CLOSED);
    } else if (state_ != State::ENDED) {
        enter(State::DETACHED);
        listener_.onDisconnected(why);
    }
}

void Dialog::enter(State state) {
    state_ = state;
    isDue_ = state != State::ESTABLISHED;
    isMissingReports_ = false;
    isConfirmingEnd_ = false;
    progressAt_ = wire_.now();
}

void Dialog::attach() {
    attachId_ = std::max<std::int64_t>(attachId_ + 1, wire_.wallTime().count());
    enter(State::NEGOTIATING);
}

void Dialog::end(const Ending& ending) {
    if (state_ != State::ENDED) {
        state_ = State::ENDED;
        ending_ = ending;
        recovery_.stop();
        listener_.onEnded(ending_);
    }
}

bool Dialog::survives(const std::optional<Ending>& rejection) {
    if (rejection) {
        end(*rejection);
    }
    return !rejection;
}

Sent Dialog::submit(const Message& command, std::int64_t transactTimeNs) {
    if (isClosing_ || state_ == State::ENDED) {
        return {Sent::Status::CLOSED};
    }
    if (!isEstablished()) {
        return {Sent::Status::NOT_ESTABLISHED};
    }
    if (outbox_.size() == 0) {
        progressAt_ = wire_.now();
    }
    return outbox_.add(command, transactTimeNs);
}

void Dialog::flush() {
    if (isAttached()) {
        outbox_.send();
    }
}

void Dialog::work() {
    if (isCatchingUp_ && isAttached() && wantedReport() >= establishedSeq_) {
        isCatchingUp_ = false;
        announce();
    }
    if (isAttached() && !outbox_.sendAndSkip()) {
        attach();
    }
    if (isClosing_ && outbox_.size() == 0) {
        if (state_ == State::DETACHED) {
            onTerminate(hasBeenEstablished_ ? TerminationReason::CONNECTION_CLOSED : TerminationReason::FINISHED);
        } else if (isAttached() && !isConfirmingEnd_) {
            // The response to Sequence shows whether reports of the last command are still to come.
            isConfirmingEnd_ = isDue_ = true;
        }
    }
    const bool isIdle = isEstablished() && outbox_.size() == 0 && !isMissingReports_ && !isClosing_;
    if ((isDue_ || wire_.now() - progressAt_ >= (isIdle ? config_.idleInterval : config_.retryAfter)) &&
        wire_.hasRoom()) {
        isDue_ = false;
        progressAt_ = wire_.now();
        ask();
    }
}

void Dialog::ask() {
    if (state_ == State::NEGOTIATING) {
        Encoded<entry::Negotiate> out;
        out.attachId(attachId_).token(token()).putParticipant(config_.participant).putSession(config_.name);
        wire_.put(out.message());
    } else if (state_ == State::ESTABLISHING) {
        Encoded<entry::Establish> out;
        out.attachId(attachId_).token(token()).sessionId(point_.sessionId);
        out.nextReportSeq(isPrelude() ? countedSeq_ : expectedReport());
        out.cancelOnDisconnect(config_.cancelOnDisconnect).cancelWindowNs(config_.cancelWindow.count());
        wire_.put(out.message());
    } else if (state_ == State::ESTABLISHED) {
        if (isMissingReports_) {
            requestReports();
        }
        Encoded<entry::Sequence> out;
        out.token(token()).sessionId(point_.sessionId).nextSeq(outbox_.endSeq());
        wire_.put(out.message());
    } else if (state_ == State::TERMINATING || state_ == State::ENDING_PRELUDE) {
        Encoded<entry::Terminate> out;
        out.token(token()).sessionId(point_.sessionId).reason(TerminationReason::FINISHED);
        wire_.put(out.message());
    }
}

void Dialog::requestReports() {
    Encoded<entry::RetransmitRequest> out;
    out.token(token()).sessionId(point_.sessionId).fromReportSeq(expectedReport());
    wire_.put(out.message());
}

void Dialog::onMessage(const Message& message) {
    if (message.schemaId() != ENTRY_SCHEMA || state_ == State::ENDED) {
        return;
    }
    if (message.templateId() >= entry::ExecutionReport::SBE_TEMPLATE_ID) {
        return onReport(message);
    }
    switch (message.templateId()) {
        case entry::NegotiationResponse::SBE_TEMPLATE_ID:
            return onNegotiationResponse(message);
        case entry::NegotiationReject::SBE_TEMPLATE_ID:
            return onNegotiationReject(message);
        case entry::EstablishmentAck::SBE_TEMPLATE_ID:
            return onEstablishmentAck(message);
        case entry::EstablishmentReject::SBE_TEMPLATE_ID:
            return onEstablishmentReject(message);
        case entry::Terminate::SBE_TEMPLATE_ID:
            return onTerminate(message.as<entry::Terminate>().reason());
        case entry::MessageReject::SBE_TEMPLATE_ID:
            return onMessageReject(message.as<entry::MessageReject>());
        default:
            return onRecovery(message);
    }
}

void Dialog::onNegotiationResponse(const Message& message) {
    auto response = message.as<entry::NegotiationResponse>();
    if (state_ != State::NEGOTIATING || response.attachId() != attachId_) {
        return;
    }
    const std::int64_t generation = generationOf(response);
    const bool hasHistory = hasBeenEstablished_ || config_.resume.sessionId != 0;
    if (hasHistory && generation != point_.generation) {
        // The numbers may fit by chance, and stand for other messages.
        return end(restoredTo(generation));
    }
    if (hasHistory && (response.sessionId() != point_.sessionId || response.nextReportSeq() < point_.nextReportSeq)) {
        return onAttachRejected(RejectReason::BAD_SEQUENCE);
    }
    const Seq next = checkedSeq(response.nextReportSeq());
    if (!hasBeenEstablished_ && !survives(restart_.check({config_.participant, config_.name, site_.clusterId,
                                                          site_.takeoverId, generation, response.sessionId(), next}))) {
        return;
    }
    if (continuesWith(response.nextClientSeq())) {
        countedSeq_ = next;
        point_ = {point_.nextReportSeq == 0 && !isPrelude() ? next : point_.nextReportSeq, response.sessionId(),
                  generation};
        enter(State::ESTABLISHING);
    }
}

bool Dialog::continuesWith(Seq nextClientSeq) {
    if (!hasBeenEstablished_) {
        outbox_.beginAt(checkedSeq(nextClientSeq));
    } else if (nextClientSeq > outbox_.endSeq()) {
        onTerminate(TerminationReason::SUPERSEDED);
    } else if (nextClientSeq < outbox_.firstSeq()) {
        onAttachRejected(RejectReason::BAD_SEQUENCE);
    }
    return state_ != State::ENDED;
}

void Dialog::onNegotiationReject(const Message& message) {
    const auto reject = message.as<entry::NegotiationReject>();
    if (state_ != State::NEGOTIATING || reject.attachId() != attachId_) {
        return;
    }
    const bool isAhead = reject.lastAttachId() > wire_.wallTime().count() &&
                         reject.lastAttachId() < MAX_SEQUENCE - std::numeric_limits<Id>::max();
    if (isAhead && !hasBeenEstablished_ && !hasOvertaken_) {
        // No later attachment can have that id, so one of the two clocks is or was wrong.
        hasOvertaken_ = true;
        attachId_ = reject.lastAttachId();
        attach();
    } else {
        onAttachRejected(reject.reason());
    }
}

void Dialog::onEstablishmentAck(const Message& message) {
    const auto ack = message.as<entry::EstablishmentAck>();
    if (state_ != State::ESTABLISHING || ack.attachId() != attachId_ || !continuesWith(ack.nextClientSeq())) {
        return;
    }
    if (isPrelude()) {
        return enter(State::ENDING_PRELUDE);
    }
    establishedSeq_ = checkedSeq(ack.nextReportSeq());
    areReportsCounted_ = message.version() >= COUNTING_ACK_VERSION;
    derivatives_.onAttached(ack.maxRowCount() != entry::EstablishmentAck::maxRowCountNullValue());
    isPreludeDue_ = false;
    const bool takesBundles = ack.maxBundleCount() != entry::EstablishmentAck::maxBundleCountNullValue();
    outbox_.acknowledgeBelow(ack.nextClientSeq());
    outbox_.onAttached(token(), point_.sessionId, takesBundles ? ack.maxBundleCount() : 0);
    if (!std::exchange(hasBeenEstablished_, true)) {
        restart_.begin(point_.nextReportSeq);
    }
    enter(State::ESTABLISHED);
    onEvictedBelow(ack.oldestReportSeq());
    announce();
}

void Dialog::announce() {
    if (isEstablished() && std::exchange(isNewConnection_, false)) {
        outbox_.send();
        listener_.onEstablished();
    }
}

void Dialog::onEstablishmentReject(const Message& message) {
    const auto reject = message.as<entry::EstablishmentReject>();
    if (state_ == State::ESTABLISHING && reject.attachId() == attachId_) {
        onAttachRejected(reject.reason());
    }
}

void Dialog::onAttachRejected(RejectReason::Value reason) {
    if (hasBeenEstablished_ && reason == RejectReason::STALE_ATTACH_ID) {
        onTerminate(TerminationReason::SUPERSEDED);
    } else if (reason == RejectReason::BAD_SEQUENCE) {
        end({Ending::Cause::DIVERGED, "the session was removed, or has another history at this exchange", reason});
    } else {
        end({Ending::Cause::REJECTED, std::string("the session was rejected: ") + RejectReason::c_str(reason), reason});
    }
}

void Dialog::onRecovery(const Message& message) {
    if (!isAttached()) {
        return;
    }
    if (message.is<entry::NotApplied>()) {
        outbox_.acknowledgeBelow(message.as<entry::NotApplied>().fromClientSeq());
        if (outbox_.rewind()) {
            progressAt_ = wire_.now();
        }
    } else if (message.is<entry::AlreadyApplied>()) {
        outbox_.acknowledgeBelow(message.as<entry::AlreadyApplied>().nextClientSeq());
        progressAt_ = wire_.now();
    } else if (message.is<entry::Sequence>()) {
        onSequence(message.as<entry::Sequence>().nextSeq());
    } else if (message.is<entry::RetransmitReject>()) {
        const auto reject = message.as<entry::RetransmitReject>();
        if (reject.reason() == RejectReason::HISTORY_LOST) {
            onEvictedBelow(reject.oldestReportSeq());
        }
    }
}

void Dialog::onSequence(Seq nextReportSeq) {
    if (nextReportSeq > expectedReport()) {
        return onReportsMissing();
    }
    if (recovery_.isActive()) {
        return;
    }
    if (outbox_.size() > 0) {
        // All reports are here, so those of the unanswered commands may have been lost for good.
        outbox_.probe();
    } else if (isConfirmingEnd_) {
        enter(State::TERMINATING);
    }
}

void Dialog::onTerminate(TerminationReason::Value reason) {
    if (reason == TerminationReason::FINISHED && state_ == State::ENDING_PRELUDE) {
        isPreludeDue_ = false;
        attach();
    } else if (reason == TerminationReason::FINISHED) {
        end({Ending::Cause::FINISHED, "the session was closed"});
    } else if (reason == TerminationReason::SUPERSEDED) {
        end({Ending::Cause::SUPERSEDED, "another client has taken the session", RejectReason::SUPERSEDED});
    } else {
        end({Ending::Cause::TERMINATED, std::string("the attachment has ended: ") + TerminationReason::c_str(reason)});
    }
}

void Dialog::onMessageReject(entry::MessageReject reject) {
    const auto reason = reject.reason();
    if (reason == RejectReason::BAD_TOKEN) {
        // The message was of an earlier attachment.
        return;
    }
    const bool isTerminating = state_ == State::TERMINATING || state_ == State::ENDING_PRELUDE;
    if (reason == RejectReason::NOT_ATTACHED && isTerminating) {
        return onTerminate(TerminationReason::FINISHED);
    }
    if (reason == RejectReason::NOT_ATTACHED && config_.cancelOnExit && !hasBeenEstablished_) {
        // The prelude's Terminate was repeated.
        return;
    }
    if (reason == RejectReason::SUPERSEDED && (isAttached() || isTerminating)) {
        return onTerminate(TerminationReason::SUPERSEDED);
    }
    if (reason == RejectReason::NOT_ATTACHED && isAttached()) {
        return onTerminate(TerminationReason::NOT_ATTACHED);
    }
    const bool isUnreadable = reason == RejectReason::UNSUPPORTED_RULES ||
                              (reason >= RejectReason::TOO_SHORT && reason <= RejectReason::BAD_VALUE);
    if (isUnreadable && isAttached() && outbox_.markUnreadable(reject)) {
        // On this attachment, a copy in flight could still be applied after an upgrade of the rules.
        attach();
    }
    listener_.onMessageReject(reject);
}

void Dialog::onReport(const Message& report) {
    if (!hasBeenEstablished_ || report.blockLength() < entry::ReportHeader::encodedLength()) {
        return;
    }
    const entry::ReportHeader header(report.data(), HEADER_BYTES, report.size(), SCHEMA_VERSION);
    const Seq expected = expectedReport();
    if (header.sessionId() != point_.sessionId || header.reportSeq() < expected) {
        return;
    }
    if (header.reportSeq() > expected) {
        return onReportsMissing();
    }
    isMissingReports_ = false;
    if (recovery_.isActive()) {
        recovery_.hold(report);
    } else {
        deliver(report);
    }
}

void Dialog::deliver(const Message& report) {
    const entry::ReportHeader header(report.data(), HEADER_BYTES, report.size(), SCHEMA_VERSION);
    const bool isCompared = restart_.isComparing();
    if (isCompared && !survives(restart_.compare(header.logPosition(), header.transactTime()))) {
        return;
    }
    const std::size_t waiting = outbox_.size();
    knownLogPosition_ = header.logPosition();
    if (header.clientSeq() != ABSENT) {
        knownClientSeq_ = checkedSeq(header.clientSeq());
        outbox_.acknowledgeBelow(knownClientSeq_ + 1);
    }
    // A stream of fills must not put off the question about a lost command or response.
    if (outbox_.size() < waiting || (waiting == 0 && isAttached() && !isClosing_)) {
        progressAt_ = wire_.now();
    }
    if (!isCompared) {
        derivatives_.onReport(header.clientSeq(), report);
        reports_.deliver(listener_, report, [&] {
            restart_.advance(++point_.nextReportSeq, header.logPosition(), header.transactTime());
        });
    }
}

bool Dialog::recover() {
    using Kind = Recovery::Step::Kind;
    if (!recovery_.isActive()) {
        return false;
    }
    const auto step = recovery_.next({point_.sessionId, wantedReport(), 0, knownLogPosition_, knownClientSeq_});
    if (step.report) {
        deliver(*step.report);
    } else if (step.kind == Kind::LOSE) {
        onLostBelow(step.seq, areReportsCounted_ ? step.coveredFrom : step.seq);
    } else if (step.kind == Kind::ATTACH && isAttached() && countedSeq_ < step.seq) {
        attach();
    } else if (step.kind == Kind::UNANSWERED && isCatchingUp_) {
        end({Ending::Cause::REJECTED,
             "the session has missed reports that only a feed process keeps, and none answers. Start again with the "
             "same point once one runs; or reconcile orders and positions, then start without the point",
             RejectReason::HISTORY_LOST});
    } else if (step.kind == Kind::END) {
        // The response to Sequence shows what was not held.
        isDue_ = true;
    }
    return step.kind != Kind::WAIT;
}

void Dialog::onReportsMissing() {
    if (isAttached() && !isMissingReports_ && !recovery_.isFull()) {
        isMissingReports_ = true;
        requestReports();
    }
}

void Dialog::onEvictedBelow(Seq oldest) {
    if (oldest > expectedReport() && !recovery_.skipTo(checkedSeq(oldest))) {
        onLostBelow(oldest, oldest);
    }
}

void Dialog::onLostBelow(Seq seq, Seq coveredFrom) {
    if (restart_.isComparing() && !survives(restart_.forgoComparison())) {
        return;
    }
    const Seq from = std::exchange(point_.nextReportSeq, seq);
    if (from < seq) {
        restart_.advance(seq, 0, 0);
        if (from < coveredFrom) {
            listener_.onFillsMayBeLost(from, seq);
        }
        listener_.onReportsLost(from, seq);
    }
}

}  // namespace tallystick::detail
