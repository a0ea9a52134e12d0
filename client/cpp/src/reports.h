#pragma once

#include "tallystick/session_listener.h"

namespace tallystick::detail {

/// Passes reports to the listener's methods.
class Reports {
public:
    explicit Reports(SessionListener& listener);

    /// Advances `nextSeq` once the report is decoded, so a malformed one is asked for again, and one whose listener
    /// throws is not.
    void deliver(const entry::ReportHeader& header, const Message& report, Seq& nextSeq);

private:
    template <class Codec>
    Codec widened(const Message& report, Encoded<Codec>& blank);

    SessionListener& listener_;
    Encoded<entry::ExecutionReport> blankExecution_;
    Encoded<entry::OrderCancelReject> blankReject_;
    std::array<char, MAX_MESSAGE_BYTES> wide_{};
};

}  // namespace tallystick::detail
