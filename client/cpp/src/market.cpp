#include "market.h"

#include <org_tallystick_codecs_events/ExchangeRestored.h>
#include <org_tallystick_codecs_events/InstrumentAmended.h>
#include <org_tallystick_codecs_events/InstrumentDefined.h>
#include <org_tallystick_codecs_events/InstrumentDelisted.h>
#include <org_tallystick_codecs_events/PhaseChanged.h>
#include <org_tallystick_codecs_events/SiteStateChanged.h>
#include <org_tallystick_codecs_feed/BookChecksum.h>
#include <org_tallystick_codecs_feed/BookState.h>
#include <org_tallystick_codecs_feed/EntryChanged.h>
#include <org_tallystick_codecs_feed/FeedPacket.h>
#include <org_tallystick_codecs_feed/NewerEvent.h>

#include <utility>

#include "bytes.h"
#include "takeover.h"

namespace tallystick::detail {

namespace events = org::tallystick::codecs::events;

void Market::beginSnapshot() {
    state_ = State::LOADING;
    nextPart_ = 0;
}

void Market::onPacket(const Message& message) {
    if (state_ == State::STALE) {
        return;
    }
    const auto packet = message.as<items::FeedPacket>();
    const Seq seq = packet.packetSeq();
    const std::size_t first = HEADER_BYTES + message.blockLength();
    const bool isHeartbeat = isLive() && first == message.size();
    if (isHeartbeat && seq <= receivedSeq_) {
        return;
    }
    const bool follows = isLive() ? seq > 0 && seq - 1 == receivedSeq_ : nextPart_ == 0 || seq == receivedSeq_;
    if (isHeartbeat || !follows || packet.part() != nextPart_) {
        throw ProtocolError("the feed has a gap after packet " + std::to_string(receivedSeq_));
    }
    if (nextPart_ == 0) {
        items_.clear();
    }
    if (items_.size() + message.size() - first > maxBytes_) {
        throw ProtocolError("the market exceeds maxSnapshotBytes");
    }
    items_.insert(items_.end(), message.data() + first, message.data() + message.size());
    receivedSeq_ = seq;
    nextPart_ = packet.last() == 0 ? nextPart_ + 1 : 0;
    if (packet.last() != 0) {
        commit(packet.engineTime());
    }
}

template <class Visitor>
void Market::forEachItem(Visitor visit) {
    bool isSubstitute = false;
    for (std::size_t at = 0; at < items_.size();) {
        const std::size_t left = items_.size() - at;
        if (left < 2 || readLittleEndian(&items_[at], 2) > left - 2) {
            throw ProtocolError("an item of the feed is cut off");
        }
        const Message item(&items_[at] + 2, readLittleEndian(&items_[at], 2));
        at += 2 + item.size();
        if (std::exchange(isSubstitute, false)) {
            continue;
        }
        if (!item.is<items::NewerEvent>()) {
            visit(item);
        } else if (item.as<items::NewerEvent>().sinceVersion() <= SCHEMA_VERSION) {
            isSubstitute = true;
            if (const std::size_t inner = HEADER_BYTES + item.blockLength(); inner < item.size()) {
                visit(Message(item.data() + inner, item.size() - inner));
            }
        }
    }
}

void Market::commit(std::int64_t timeNs) {
    const bool isSnapshot = std::exchange(state_, State::STALE) == State::LOADING;
    if (isSnapshot) {
        clearForSnapshot();
    }
    forEachItem([this](const Message& item) {
        applyItem(item);
        if (entries_ + books_.size() > maxEntries_) {
            throw ProtocolError("the market exceeds maxEntries");
        }
    });
    seq_ = receivedSeq_;
    timeNs_ = timeNs;
    state_ = State::LIVE;
    tell(isSnapshot);
}

namespace {

// A retirement names the other site's takeover.
std::int64_t takeoverOf(const Message& item) {
    if (!item.is<events::SiteStateChanged>()) {
        return 0;
    }
    const auto site = item.as<events::SiteStateChanged>();
    return site.siteState() == events::SiteState::RETIRED ? 0 : site.takeoverId();
}

}  // namespace

void Market::clearForSnapshot() {
    std::int64_t takeoverId = 0;
    std::int64_t generation = 0;
    forEachItem([&](const Message& item) {
        takeoverId = std::max(takeoverId, takeoverOf(item));
        if (item.is<events::ExchangeRestored>()) {
            generation = item.as<events::ExchangeRestored>().generation();
        }
    });
    if (takeoverId < takeoverId_) {
        throw ProtocolError(outdatedSite(takeoverId_));
    }
    // Packet numbers repeat after a restore, so they compare only within a generation.
    if (generation == generation_ ? receivedSeq_ < seq_ : generation == 0) {
        throw ProtocolError("its snapshot is older than the books");
    }
    seq_ = generation == generation_ ? seq_ : 0;
    entries_ = 0;
    for (auto& [id, book] : books_) {
        changed(id).clear();
        book.isListed_ = false;
    }
}

Book& Market::changed(Id instrumentId) {
    const auto found = books_.find(instrumentId);
    if (found == books_.end()) {
        throw ProtocolError("the feed names the unknown instrument " + std::to_string(instrumentId));
    }
    if (!std::exchange(found->second.isChanged_, true)) {
        changed_.push_back(instrumentId);
    }
    return found->second;
}

void Market::applyItem(const Message& item) {
    if (item.is<items::EntryChanged>()) {
        const auto change = item.as<items::EntryChanged>();
        if (change.quantity() < 0 || change.side() == Side::NULL_VALUE) {
            throw ProtocolError("an entry has a negative quantity, or no side");
        }
        Book& book = changed(change.instrumentId());
        entries_ -= book.entryCount();
        book.change({change.entryId(), change.quantity()}, change.side(), change.price());
        entries_ += book.entryCount();
    } else if (item.is<items::BookChecksum>()) {
        const auto stated = item.as<items::BookChecksum>();
        const Book& book = changed(stated.instrumentId());
        if (book.checksum() != stated.checksum()) {
            throw ProtocolError("wrong checksum for instrument " + std::to_string(stated.instrumentId()));
        }
    } else if (item.is<items::PublicTrade>()) {
        const auto trade = item.as<items::PublicTrade>();
        changed(trade.instrumentId()).lastPrice_ = trade.price();
    } else if (item.is<items::BookState>()) {
        const auto state = item.as<items::BookState>();
        Book& book = changed(state.instrumentId());
        book.phase_ = state.phase();
        book.lastPrice_ = state.lastPrice();
    } else {
        applyEvent(item);
    }
}

void Market::applyEvent(const Message& event) {
    if (event.is<events::InstrumentDefined>()) {
        const auto defined = event.as<events::InstrumentDefined>();
        books_.try_emplace(defined.instrumentId(), &memory_);
        Book& book = changed(defined.instrumentId());
        book.instrument_ = Instrument::of(defined);
        book.isListed_ = true;
    } else if (event.is<events::InstrumentAmended>()) {
        const auto amended = event.as<events::InstrumentAmended>();
        Instrument& terms = changed(amended.instrumentId()).instrument_;
        terms.symbol = amended.getSymbolAsString();
        terms.tickSize = amended.tickSize();
        terms.lotSize = amended.lotSize();
        terms.minQty = amended.minQty();
        terms.maxQty = amended.maxQty();
    } else if (event.is<events::PhaseChanged>()) {
        const auto change = event.as<events::PhaseChanged>();
        changed(change.instrumentId()).phase_ = change.phase();
    } else if (event.is<events::InstrumentDelisted>()) {
        // The removal of its entries follows.
        changed(event.as<events::InstrumentDelisted>().instrumentId()).isListed_ = false;
    } else if (event.is<events::ExchangeRestored>()) {
        generation_ = event.as<events::ExchangeRestored>().generation();
    } else {
        takeoverId_ = std::max(takeoverId_, takeoverOf(event));
    }
}

void Market::tell(bool isSnapshot) {
    if (const auto told = std::exchange(toldGeneration_, generation_); told != ABSENT && told != generation_) {
        listener_.onRestored(generation_);
    }
    forEachItem([this](const Message& item) {
        listener_.onItem(item);
        if (item.is<items::PublicTrade>()) {
            const auto trade = item.as<items::PublicTrade>();
            listener_.onTrade(books_.at(trade.instrumentId()), trade);
        }
    });
    // Delisted books go first, because another may have taken the symbol.
    std::partition(changed_.begin(), changed_.end(), [this](Id id) { return books_.at(id).isListed_; });
    while (!changed_.empty()) {
        const auto found = books_.find(changed_.back());
        changed_.pop_back();
        found->second.isChanged_ = false;
        if (found->second.isListed_) {
            listener_.onBook(found->second);
        } else {
            entries_ -= found->second.entryCount();
            listener_.onDelisted(books_.extract(found).mapped());
        }
    }
    if (isSnapshot) {
        listener_.onSnapshot();
    }
}

}  // namespace tallystick::detail
