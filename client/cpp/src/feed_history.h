#pragma once

#include "gateway_link.h"
#include "history.h"
#include "reader_stream.h"
#include "tallystick/session_config.h"

namespace tallystick::detail {

/// Asks the feed processes behind the gateways, in turn, on a connection of its own.
class FeedHistory final : public History {
public:
    explicit FeedHistory(const SessionConfig& config);

    Seq poll(const Gap& gap) override;
    Seq coveredFrom() const override { return search_.coveredFrom; }
    Message take() override;
    void close() override;

    GatewayLink& link() { return link_; }

private:
    /// How far the search for one gap has come.
    struct Search {
        /// No history has the reports below this number.
        Seq floor = 0;
        /// The floor, apart from what an answer has skipped.
        Seq coveredFrom = 0;
        /// Where the longest of the histories begins that are too short; 0 for none.
        Seq leastGone = 0;
        std::size_t attempts = 0;
        bool isAnyBehind = false;
        bool hasBeenAnswered = false;
        /// A gateway has said that the exchange runs without a feed process.
        bool isWithoutFeed = false;
        bool isUnanswered = false;
        Nanos waited{};
        Nanos polledAt{};
        Nanos attemptAt{};
    };

    bool receive(const Gap& gap);
    void ask(const Gap& gap);
    bool readLink(const Gap& gap);
    bool takeFrame(const Gap& gap);
    Seq peek(const Gap& gap);
    void onFailure(const Gap& gap);
    void skipToShortHistory(const Gap& gap);
    void disconnect();

    GatewayLink link_;
    Nanos timeout_;
    Search search_;
    std::size_t feedCount_ = 1;
    ReaderStream stream_;
    bool isAsking_ = false;
    bool isUncounted_ = false;
};

}  // namespace tallystick::detail
