#pragma once

#include <deque>
#include <optional>

#include "history.h"

namespace tallystick::detail {

/// Keeps a session's reports in order while older ones come from the history. It holds the newer ones meanwhile.
class Recovery {
public:
    /// What the session layer must do next.
    struct Step {
        enum class Kind { WAIT, CONTINUE, DELIVER, LOSE, ATTACH, UNANSWERED, END };

        Kind kind;
        /// The end of what is lost, or of what an attachment must count.
        Seq seq = 0;
        /// Valid until the next step.
        std::optional<Message> report = std::nullopt;
        /// With LOSE: as History::coveredFrom().
        Seq coveredFrom = 0;
    };

    /// Without a history it never becomes active.
    explicit Recovery(History* history) : history_(history) {}

    bool isActive() const { return expected_ != 0; }
    /// Of the next report that the exchange should send, while it is active.
    Seq expected() const { return expected_; }
    /// Later reports are asked for again at the end.
    bool isFull() const { return isFull_; }

    /// The exchange continues with this report. Returns whether those before it will be looked for.
    bool skipTo(Seq seq);
    /// Takes the expected report, unless it is full.
    void hold(const Message& report);
    /// `missing` describes the listener's next report.
    Step next(Gap missing);
    void stop();

private:
    struct Held {
        Seq seq;
        std::string bytes;
    };

    Step readGap(const Gap& gap);

    History* history_;
    std::deque<Held> held_;
    std::string current_;
    std::size_t heldBytes_ = 0;
    Seq expected_ = 0;
    /// Of the gap that the history is asked for; 0 for none.
    Seq gapEnd_ = 0;
    bool isFull_ = false;
};

}  // namespace tallystick::detail
