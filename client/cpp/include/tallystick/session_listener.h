#pragma once

#include <org_tallystick_codecs_entry/AdminReport.h>
#include <org_tallystick_codecs_entry/BusinessMessageReject.h>
#include <org_tallystick_codecs_entry/MassQuoteReport.h>
#include <org_tallystick_codecs_entry/MessageReject.h>

#include "tallystick/connection.h"
#include "tallystick/report_listener.h"
#include "tallystick/requests.h"

namespace tallystick {

/// The clOrdIds of the new orders in one command.
struct NewOrders {
    std::array<std::int64_t, 2 * MAX_QUOTES> clOrdIds;
    std::size_t count;
};

/// A command that was not applied, and never will be.
struct GivenUp {
    Seq clientSeq;
    /// NONE if it exceeded maxAge. Otherwise the exchange cannot read it, for example UNSUPPORTED_RULES.
    RejectReason::Value reason;
    Message command;
    NewOrders orders;
};

/// Called only within Session::poll(). Arguments are valid during the call. A method may send and close, but must not
/// poll or destroy the session. If it throws, poll() does, and the next poll() continues with the next report.
class SessionListener : public ReportListener {
public:
    /// Commands are accepted now: after the first logon, and after each reconnection.
    virtual void onEstablished() {}
    /// A connection or an attempt has failed. The session tries the next gateway.
    virtual void onDisconnected(const std::string& /*why*/) {}
    /// The last call. Commands that are still unacknowledged may or may not have been applied.
    virtual void onEnded(const Ending& /*ending*/) {}

    /// The entryId() of a side is ABSENT if it was rejected, and before version 5 of the rules.
    virtual void onMassQuoteReport(entry::MassQuoteReport& /*report*/) {}
    /// The answer to setMmp and other administration. The reason NONE means that it was applied.
    virtual void onAdminReport(entry::AdminReport& /*report*/) {}
    virtual void onBusinessReject(entry::BusinessMessageReject& /*reject*/) {}

    /// Neither the exchange nor a feed process has given the reports from `from` to before `to`. Unless
    /// onFillsMayBeLost came first, they are only of kinds that no history has, such as lists and MassQuoteReport.
    virtual void onReportsLost(Seq /*from*/, Seq /*to*/) {}
    virtual void onGivenUp(const GivenUp& /*givenUp*/) {}
    /// For the log: the session layer deals with it.
    virtual void onMessageReject(entry::MessageReject& /*reject*/) {}
    /// Precedes onReportsLost, with the same numbers, if they may include fills: no history reaches back to them, none
    /// has answered, or the rules are older than version 5. Reconcile before you store a later restart point.
    virtual void onFillsMayBeLost(Seq /*from*/, Seq /*to*/) {}
};

}  // namespace tallystick
