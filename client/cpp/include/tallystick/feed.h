#pragma once

#include <org_tallystick_codecs_feed/PublicTrade.h>

#include <memory>

#include "tallystick/book.h"
#include "tallystick/connection.h"
#include "tallystick/message.h"

namespace tallystick {

/// The generated codecs of feed.xml.
namespace items = org::tallystick::codecs::feed;

struct FeedConfig {
    GatewayConfig gateway;
    /// Memory limits: the books and their entries, and the bytes of one snapshot or update. Beyond them the feed
    /// disconnects, and says so.
    std::size_t maxEntries = 4'000'000;
    std::size_t maxSnapshotBytes = std::size_t{256} << 20;
};

/// Called only within Feed::poll(), after a whole transaction is applied and its checksums are verified. If a method
/// throws, poll() does: the books stay right, but the transaction's other calls may be lost.
class FeedListener {
public:
    virtual ~FeedListener() = default;

    /// A snapshot has replaced the books, which are live now. Trades since they were last live are not reported.
    virtual void onSnapshot() {}
    /// The books are not live until the next snapshot. Also called for each failed attempt to connect.
    virtual void onStale(const std::string& /*why*/) {}
    /// Once for each book that a transaction or snapshot has changed.
    virtual void onBook(const Book& /*book*/) {}
    virtual void onTrade(const Book& /*book*/, const items::PublicTrade& /*trade*/) {}
    /// The book is destroyed after this call.
    virtual void onDelisted(const Book& /*book*/) {}
    /// The exchange was restored from a backup, and may have lost trades that were reported.
    virtual void onRestored(std::int64_t /*generation*/) {}
    /// Every item of updates and snapshots, such as busts, bands, auctions and mark prices.
    virtual void onItem(const Message& /*item*/) {}
    virtual void onFeedEnded(const Ending& /*ending*/) {}
};

/// Keeps all books from the public feed, on its own connection. It needs no key. One thread at a time.
class Feed {
public:
    /// This, poll(), descriptor(), resolve() and ending() work like those of Session.
    Feed(const FeedConfig& config, FeedListener& listener);
    Feed(const Feed&) = delete;
    Feed& operator=(const Feed&) = delete;
    ~Feed();

    int poll();
    pollfd descriptor() const;
    bool resolve();
    const Ending* ending() const;

    /// Trade on the books only while this is true.
    bool isLive() const;
    /// By instrument id. A book keeps its address until onDelisted.
    const std::map<Id, Book>& books() const;
    /// Searches all books. Null if there is none.
    const Book* book(std::string_view symbol) const;
    /// Of the last transaction.
    Seq packetSeq() const;
    std::int64_t engineTimeNs() const;
    /// The latest takeover that it has seen, 0 for none. Store it for GatewayConfig::takeoverId.
    std::int64_t takeoverId() const;

private:
    struct Parts;
    std::unique_ptr<Parts> parts_;
};

}  // namespace tallystick
