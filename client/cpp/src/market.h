#pragma once

#include <vector>

#include "tallystick/feed.h"

namespace tallystick::detail {

/// Applies the public feed's packets to the books. A gap or a wrong checksum throws ProtocolError. It does no I/O.
class Market {
public:
    Market(const FeedConfig& config, FeedListener& listener)
        : listener_(listener),
          maxEntries_(config.maxEntries),
          maxBytes_(config.maxSnapshotBytes),
          takeoverId_(config.gateway.takeoverId) {}

    void interrupt() { state_ = State::STALE; }
    void beginSnapshot();
    void onPacket(const Message& message);

    bool isLive() const { return state_ == State::LIVE; }
    const std::map<Id, Book>& books() const { return books_; }
    std::int64_t takeoverId() const { return takeoverId_; }
    Seq seq() const { return seq_; }
    std::int64_t timeNs() const { return timeNs_; }

private:
    enum class State { STALE, LOADING, LIVE };

    template <class Visitor>
    void forEachItem(Visitor visit);
    void commit(std::int64_t timeNs);
    void clearForSnapshot();
    void applyItem(const Message& item);
    void applyEvent(const Message& event);
    Book& changed(Id instrumentId);
    void tell(bool isSnapshot);

    FeedListener& listener_;
    std::size_t maxEntries_;
    std::size_t maxBytes_;
    std::int64_t takeoverId_;
    std::pmr::unsynchronized_pool_resource memory_;
    std::map<Id, Book> books_;
    std::vector<Id> changed_;
    std::vector<char> items_;
    State state_ = State::STALE;
    std::size_t entries_ = 0;
    std::int64_t nextPart_ = 0;
    Seq receivedSeq_ = 0;
    Seq seq_ = 0;
    std::int64_t timeNs_ = 0;
    std::int64_t generation_ = 0;
    /// ABSENT before the first snapshot.
    std::int64_t toldGeneration_ = ABSENT;
};

}  // namespace tallystick::detail
