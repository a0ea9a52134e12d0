#include "outbox.h"

#include <org_tallystick_codecs_entry/KillRequest.h>
#include <org_tallystick_codecs_entry/MassCancelRequest.h>
#include <org_tallystick_codecs_entry/MassQuote.h>
#include <org_tallystick_codecs_entry/NewOrderBracket.h>
#include <org_tallystick_codecs_entry/NewOrderExtended.h>
#include <org_tallystick_codecs_entry/NewOrderPair.h>
#include <org_tallystick_codecs_entry/NewOrderSingle.h>
#include <org_tallystick_codecs_entry/OrderCancelRequest.h>
#include <org_tallystick_codecs_entry/OrderChangeRequest.h>
#include <org_tallystick_codecs_entry/OrderMassCancelRequest.h>
#include <org_tallystick_codecs_entry/OrderReduceRequest.h>
#include <org_tallystick_codecs_entry/SequenceFill.h>

namespace tallystick::detail {

namespace {

entry::CommandHeader commandHeader(const Message& command) {
    return {command.data(), HEADER_BYTES, command.size(), SCHEMA_VERSION};
}

NewOrders sidesOf(entry::MassQuote quote) {
    NewOrders sides{};
    auto id = static_cast<std::uint64_t>(quote.quoteId());
    auto& group = quote.quotes();
    if (group.count() > MAX_QUOTES ||
        quote.bufferLength() - quote.sbePosition() < group.count() * entry::MassQuote::Quotes::sbeBlockLength()) {
        throw ProtocolError("a mass quote has too many quotes, or is cut off");
    }
    while (group.hasNext()) {
        group.next();
        for (const Quantity quantity : {group.bidQty(), group.askQty()}) {
            if (quantity != ABSENT && quantity != 0) {
                sides.clOrdIds[sides.count++] = static_cast<std::int64_t>(id);
            }
            ++id;
        }
    }
    return sides;
}

NewOrders newOrdersOf(const Message& command) {
    switch (command.templateId()) {
        case entry::NewOrderSingle::SBE_TEMPLATE_ID:
            return {{command.as<entry::NewOrderSingle>().clOrdId()}, 1};
        case entry::NewOrderExtended::SBE_TEMPLATE_ID:
            return {{command.as<entry::NewOrderExtended>().order().clOrdId()}, 1};
        case entry::NewOrderPair::SBE_TEMPLATE_ID: {
            auto pair = command.as<entry::NewOrderPair>();
            return {{pair.first().clOrdId(), pair.second().clOrdId()}, 2};
        }
        case entry::NewOrderBracket::SBE_TEMPLATE_ID: {
            auto bracket = command.as<entry::NewOrderBracket>();
            return {{bracket.parent().clOrdId(), bracket.takeProfit().clOrdId(), bracket.stopLoss().clOrdId()}, 3};
        }
        case entry::MassQuote::SBE_TEMPLATE_ID:
            return sidesOf(command.as<entry::MassQuote>());
        default:
            return {};
    }
}

// How many reserves a command may use beyond the window: a trader must always be able to get out.
std::size_t reservesFor(const Message& command) {
    switch (command.templateId()) {
        case entry::MassCancelRequest::SBE_TEMPLATE_ID:
        case entry::OrderMassCancelRequest::SBE_TEMPLATE_ID:
        case entry::KillRequest::SBE_TEMPLATE_ID:
            return 2;
        case entry::OrderCancelRequest::SBE_TEMPLATE_ID:
        case entry::OrderReduceRequest::SBE_TEMPLATE_ID:
            return 1;
        case entry::OrderChangeRequest::SBE_TEMPLATE_ID: {
            const auto kind = command.as<entry::OrderChangeRequest>().kind();
            return kind == ChangeKind::CANCEL || kind == ChangeKind::REDUCE ? 1 : 0;
        }
        case entry::MassQuote::SBE_TEMPLATE_ID:
            return newOrdersOf(command).count == 0 ? 1 : 0;
        default:
            return 0;
    }
}

}  // namespace

Outbox::Outbox(const SessionConfig& config, Wire& wire, SessionListener& listener)
    : wire_(wire),
      listener_(listener),
      maxAge_(config.maxAge),
      window_(config.maxUnacknowledged),
      reserve_(std::max<std::size_t>(window_ / 8, 1)),
      slots_(window_ + 2 * reserve_) {}

Sent::Status Outbox::admit(const Message& command) const {
    if (const std::size_t reserves = reservesFor(command); reserves > 0) {
        return size() < window_ + reserves * reserve_ ? Sent::Status::OK : Sent::Status::WINDOW_FULL;
    }
    if (weight_ >= window_ || next_ < resendBelow_) {
        return Sent::Status::WINDOW_FULL;
    }
    return wire_.hasRoom() ? Sent::Status::OK : Sent::Status::BACK_PRESSURED;
}

Sent Outbox::add(const Message& command, std::int64_t transactTimeNs) {
    if (command.schemaId() != ENTRY_SCHEMA || command.templateId() < entry::NewOrderSingle::SBE_TEMPLATE_ID ||
        command.blockLength() < entry::CommandHeader::encodedLength() || command.size() > MAX_MESSAGE_BYTES) {
        throw std::invalid_argument("expected a message with a commandHeader, of at most 1,024 bytes");
    }
    try {
        if (const auto status = admit(command); status != Sent::Status::OK) {
            return {status};
        }
        slot(end_).orders = newOrdersOf(command).count;
    } catch (const std::runtime_error& e) {
        throw std::invalid_argument(e.what());
    }
    Slot& kept = slot(end_);
    kept.addedAt = wire_.now();
    kept.length = command.size();
    kept.rejection = RejectReason::NONE;
    kept.isGivenUp = false;
    std::copy_n(command.data(), command.size(), kept.bytes.data());
    commandHeader(kept.message()).clientSeq(end_).transactTime(transactTimeNs);
    weight_ += kept.weight();
    return {Sent::Status::OK, end_++};
}

void Outbox::onAttached(std::int64_t token, Id sessionId, std::size_t maxBundleCount) {
    token_ = token;
    sessionId_ = sessionId;
    maxBundleCount_ = maxBundleCount;
    sentBelow_ = next_ = first_;
    resendBelow_ = end_;
}

void Outbox::acknowledgeBelow(Seq seq) {
    for (; first_ < std::min(seq, end_); ++first_) {
        weight_ -= slot(first_).weight();
    }
    next_ = std::max(next_, first_);
}

bool Outbox::rewind() {
    if (next_ == first_) {
        return false;
    }
    next_ = first_;
    resendBelow_ = end_;
    return true;
}

bool Outbox::markUnreadable(const entry::MessageReject& reject) {
    // If the exchange could not read the number, resending brings the reject again when the command is the first.
    const Seq seq = reject.clientSeq() == ABSENT ? first_ : reject.clientSeq();
    if (seq < first_ || seq >= end_ || slot(seq).rejection != RejectReason::NONE ||
        slot(seq).message().templateId() != reject.refTemplateId()) {
        return false;
    }
    slot(seq).rejection = reject.reason();
    return true;
}

bool Outbox::isSendable(Seq seq) {
    if (seq >= end_) {
        return false;
    }
    const Slot& kept = slot(seq);
    const bool isTooOld = seq < resendBelow_ && kept.orders > 0 && wire_.now() - kept.addedAt >= maxAge_;
    return !kept.isGivenUp && kept.rejection == RejectReason::NONE && !isTooOld;
}

Message Outbox::stamped(Seq seq) {
    const Message command = slot(seq).message();
    commandHeader(command).token(token_).sessionId(sessionId_);
    return command;
}

void Outbox::send() {
    while (wire_.hasRoom() && isSendable(next_)) {
        if (maxBundleCount_ > 1 && next_ + 1 < end_ && bundle_.add(stamped(next_))) {
            do {
                ++next_;
            } while (bundle_.count() < maxBundleCount_ && isSendable(next_) && bundle_.add(stamped(next_)));
            wire_.put(bundle_.finish());
        } else {
            wire_.put(stamped(next_++));
        }
        sentBelow_ = std::max(sentBelow_, next_);
    }
}

bool Outbox::sendAndSkip() {
    send();
    Seq to = next_;
    for (; to < end_ && !isSendable(to); ++to) {
        Slot& kept = slot(to);
        if (kept.isGivenUp) {
            continue;
        }
        if (to < sentBelow_) {
            return false;
        }
        kept.isGivenUp = true;
        listener_.onGivenUp({to, kept.rejection, kept.message(), newOrdersOf(kept.message())});
    }
    if (to > next_ && next_ == first_ && wire_.hasRoom()) {
        // A fill gets a response only if there is nothing to skip, so the second brings the acknowledgement.
        fillBelow(to);
        fillBelow(to);
        next_ = to;
        send();
    }
    return true;
}

void Outbox::fillBelow(Seq seq) {
    Encoded<entry::SequenceFill> fill;
    fill.token(token_).sessionId(sessionId_).newNextClientSeq(seq);
    wire_.put(fill.message());
}

}  // namespace tallystick::detail
