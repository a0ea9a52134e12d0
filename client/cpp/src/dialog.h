#pragma once

#include "derivatives.h"
#include "outbox.h"
#include "recovery.h"
#include "reports.h"
#include "restart.h"
#include "takeover.h"

namespace tallystick::detail {

/// The session layer: attaches a session, keeps its two sequences, and recovers what was lost. It does no I/O.
///
/// Under cancelOnExit, the first attachment is a prelude that only ends itself. An earlier run's connection may still
/// hold the session, and superseding that connection would leave its orders in the book.
class Dialog {
public:
    Dialog(const SessionConfig& config, Wire& wire, SessionListener& listener, History* history = nullptr);

    void onConnected(std::int64_t connectionToken, const std::string& participant, const Site& site = {});
    void onDisconnected(const std::string& why);
    void onNewLeader() { isDue_ = true; }
    void onMessage(const Message& message);
    /// Sends what is due.
    void work();
    /// Takes one step of getting missing reports from the history. Returns whether there was one.
    bool recover();

    Sent submit(const Message& command, std::int64_t transactTimeNs);
    /// Sends the submitted commands, without calling the listener.
    void flush();
    void close() { isClosing_ = true; }
    void end(const Ending& ending);

    bool isEstablished() const { return isAttached() && !isCatchingUp_; }
    bool takesCommands() const { return isEstablished() && !isClosing_; }
    Derivatives& derivatives() { return derivatives_; }
    const Ending* ending() const { return state_ == State::ENDED ? &ending_ : nullptr; }
    const Outbox& outbox() const { return outbox_; }
    const ResumePoint& resumePoint() const { return point_; }
    const std::optional<RestartPoint>& restartPoint() const { return restart_.point(); }

private:
    enum class State { DETACHED, NEGOTIATING, ESTABLISHING, ENDING_PRELUDE, ESTABLISHED, TERMINATING, ENDED };

    std::int64_t token() const { return connectionToken_ ^ attachId_; }
    bool isAttached() const { return state_ == State::ESTABLISHED; }
    /// A session that has never taken a command has no orders.
    bool isPrelude() const { return isPreludeDue_ && outbox_.firstSeq() > 1; }
    /// The next report to compare or deliver.
    Seq wantedReport() const { return point_.nextReportSeq - (restart_.isComparing() ? 1 : 0); }
    Seq expectedReport() const { return recovery_.isActive() ? recovery_.expected() : wantedReport(); }
    /// Ends the session if there is a rejection.
    bool survives(const std::optional<Ending>& rejection);
    void enter(State state);
    void attach();
    void ask();
    void requestReports();
    void onNegotiationResponse(const Message& message);
    void onNegotiationReject(const Message& message);
    void onEstablishmentAck(const Message& message);
    void announce();
    void onEstablishmentReject(const Message& message);
    void onAttachRejected(RejectReason::Value reason);
    bool continuesWith(Seq nextClientSeq);
    void onRecovery(const Message& message);
    void onSequence(Seq nextReportSeq);
    void onTerminate(TerminationReason::Value reason);
    void onMessageReject(entry::MessageReject reject);
    void onReport(const Message& report);
    void deliver(const Message& report);
    void onReportsMissing();
    void onEvictedBelow(Seq oldest);
    void onLostBelow(Seq seq, Seq coveredFrom);

    SessionConfig config_;
    Wire& wire_;
    SessionListener& listener_;
    Outbox outbox_;
    Reports reports_;
    Derivatives derivatives_;
    Recovery recovery_;
    ResumePoint point_;
    Restart restart_;
    Site site_;
    /// The exchange's next report when the attachment was established.
    Seq establishedSeq_ = 0;
    /// The exchange's next report when the attachment was negotiated. A history can number those before it.
    Seq countedSeq_ = 0;
    // Of the reports that the listener has got.
    std::int64_t knownLogPosition_ = 0;
    Seq knownClientSeq_ = 0;
    Ending ending_{};
    State state_ = State::DETACHED;
    std::int64_t connectionToken_ = 0;
    std::int64_t attachId_ = 0;
    Nanos progressAt_{};
    bool isPreludeDue_;
    /// From a restart point, until the listener has got the reports before establishedSeq_.
    bool isCatchingUp_;
    /// Under older rules, a history also skips fills whose numbers are not certain.
    bool areReportsCounted_ = false;
    /// A prelude does not count.
    bool hasBeenEstablished_ = false;
    bool hasOvertaken_ = false;
    bool isNewConnection_ = false;
    bool isMissingReports_ = false;
    bool isDue_ = false;
    bool isClosing_ = false;
    bool isConfirmingEnd_ = false;
};

}  // namespace tallystick::detail
