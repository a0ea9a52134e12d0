#pragma once

#include <org_tallystick_codecs_entry/AlreadyApplied.h>
#include <org_tallystick_codecs_entry/Establish.h>
#include <org_tallystick_codecs_entry/EstablishmentAck.h>
#include <org_tallystick_codecs_entry/Negotiate.h>
#include <org_tallystick_codecs_entry/NegotiationReject.h>
#include <org_tallystick_codecs_entry/NegotiationResponse.h>
#include <org_tallystick_codecs_entry/NewOrderSingle.h>
#include <org_tallystick_codecs_entry/NotApplied.h>
#include <org_tallystick_codecs_entry/RetransmitReject.h>
#include <org_tallystick_codecs_entry/RetransmitRequest.h>
#include <org_tallystick_codecs_entry/Sequence.h>
#include <org_tallystick_codecs_entry/SequenceFill.h>
#include <org_tallystick_codecs_entry/Terminate.h>

#include <utility>

#include "dialog.h"
#include "recorder.h"

namespace tallystick::test {

/// The exchange's side of one session, after docs/reference/protocol.md, behind a wire that delays and loses messages.
struct LossyExchange final : detail::Wire {
    bool hasRoom() const override { return inbound.size() < 30; }
    Nanos now() const override { return time; }
    Nanos wallTime() const override { return time; }
    void put(const Message& message) override {
        if (!dice.oneIn(lossRate)) {
            inbound.push_back(bytesOf(message));
        }
    }
    void answer(const Message& message) {
        if (!dice.oneIn(lossRate)) {
            outbound.push_back(bytesOf(message));
        }
    }

    void receive(const Message& message) {
        if (message.is<entry::Bundle>()) {
            bundle.read(message);
            while (const auto each = bundle.take()) {
                onAttached(*each);
            }
        } else if (message.is<entry::Negotiate>()) {
            onNegotiate(message.as<entry::Negotiate>().attachId());
        } else if (message.is<entry::Establish>()) {
            onEstablish(message.as<entry::Establish>());
        } else {
            onAttached(message);
        }
    }

    void onNegotiate(std::int64_t id) {
        if (id < attachId) {
            Encoded<entry::NegotiationReject> out;
            out.attachId(id).reason(RejectReason::STALE_ATTACH_ID).lastAttachId(attachId);
            return answer(out.message(3));
        }
        attachId = id;
        Encoded<entry::NegotiationResponse> out;
        out.attachId(id).sessionId(sessionId).nextClientSeq(expected).nextReportSeq(nextReport());
        if (generation != 0) {
            out.restoresCount(1).next().generation(generation);
        }
        answer(out.message(generation == 0 ? 0 : 3));
    }

    void onEstablish(const entry::Establish& request) {
        if (request.attachId() != attachId || request.token() == endedToken) {
            return;
        }
        token = request.token();
        cancelsAtTerminate = request.cancelOnDisconnect() == CancelOnDisconnect::BOTH && request.cancelWindowNs() == 0;
        gapEnd = 0;
        Encoded<entry::EstablishmentAck> out;
        out.attachId(request.attachId()).nextClientSeq(expected).oldestReportSeq(oldest()).maxBundleCount(64);
        out.nextReportSeq(nextReport());
        answer(out.message(ackVersion));
        retransmit(request.nextReportSeq());
    }

    void onAttached(const Message& message) {
        if (std::memcmp(message.data() + HEADER_BYTES, &token, sizeof token) != 0) {
            reject(token == 0 && endedToken != 0 ? RejectReason::NOT_ATTACHED : RejectReason::BAD_TOKEN);
        } else if (message.is<entry::Sequence>()) {
            if (message.as<entry::Sequence>().nextSeq() > expected) {
                notApplied();
            }
            Encoded<entry::Sequence> out;
            out.nextSeq(nextReport());
            answer(out.message());
        } else if (message.is<entry::SequenceFill>()) {
            const Seq to = message.as<entry::SequenceFill>().newNextClientSeq();
            if (to <= expected) {
                alreadyApplied();
            }
            expected = std::max(expected, to);
        } else if (message.is<entry::RetransmitRequest>()) {
            retransmit(message.as<entry::RetransmitRequest>().fromReportSeq());
        } else if (message.is<entry::Terminate>()) {
            endedToken = std::exchange(token, 0);
            cancelledBelow = cancelsAtTerminate ? expected : cancelledBelow;
            answer(message);
        } else {
            onCommand(message);
        }
    }

    void onCommand(const Message& message) {
        const Seq seq = entry::CommandHeader(message.data(), HEADER_BYTES, message.size(), 0).clientSeq();
        if (message.templateId() == unsupportedTemplate) {
            reject(RejectReason::UNSUPPORTED_RULES, seq);
        } else if (seq < expected) {
            alreadyApplied();
        } else if (seq == expected) {
            applied.push_back(expected++);
            report(nextReport() - 1);
        } else if (expected >= gapEnd) {
            gapEnd = seq;
            notApplied();
        }
    }

    void reject(RejectReason::Value reason, Seq seq = ABSENT) {
        Encoded<entry::MessageReject> out;
        out.reason(reason).clientSeq(seq).refTemplateId(unsupportedTemplate);
        answer(out.message());
    }

    void notApplied() {
        Encoded<entry::NotApplied> out;
        out.fromClientSeq(expected);
        answer(out.message());
    }

    void alreadyApplied() {
        Encoded<entry::AlreadyApplied> out;
        out.nextClientSeq(expected);
        answer(out.message());
    }

    void retransmit(Seq from) {
        if (from < oldest()) {
            Encoded<entry::RetransmitReject> out;
            out.reason(RejectReason::HISTORY_LOST).oldestReportSeq(oldest());
            answer(out.message());
        }
        for (Seq seq = std::max(from, oldest()); seq < nextReport(); ++seq) {
            report(seq);
        }
    }

    void report(Seq seq) {
        std::string bytes = reportOf(seq);
        answer(viewOf(bytes));
    }

    /// Every fifth has a template of the future.
    std::string reportOf(Seq seq) const {
        Encoded<entry::BusinessMessageReject> out;
        out.header().sessionId(sessionId).reportSeq(seq).clientSeq(applied[static_cast<std::size_t>(seq - 1)]);
        out.header().logPosition(seq * 32).transactTime(seq + (seq < divergesAt ? 1000 : 2000));
        if (seq % 5 == 0) {
            entry::MessageHeader(out.buffer(), HEADER_BYTES).templateId(9999);
        }
        return bytesOf(out.message());
    }

    /// Adds reports that no command has caused, as fills do, and sends none of them.
    void fillUnseen(std::size_t count) { applied.insert(applied.end(), count, ABSENT); }

    Seq nextReport() const { return static_cast<Seq>(applied.size()) + 1; }
    Seq oldest() const { return std::max<Seq>(1, nextReport() - ring); }

    Dice dice{1};
    std::size_t lossRate = 0;
    Nanos time{1};
    std::vector<std::string> inbound;
    std::vector<std::string> outbound;
    detail::BundleReader bundle;
    std::vector<Seq> applied;
    Seq expected = 1;
    Seq gapEnd = 0;
    Seq ring = 1'000'000;
    Id sessionId = 7;
    std::int64_t generation = 0;
    std::int64_t attachId = 0;
    std::int64_t token = 0;
    int unsupportedTemplate = 0;
    std::int64_t endedToken = 0;
    detail::Site site{9, 0};
    std::uint16_t ackVersion = 4;
    /// Reports from this number on have other times, as in another history.
    Seq divergesAt = INT64_MAX;
    /// The first report that a feed process covers.
    Seq historyFrom = 1;
    /// Cancel-on-disconnect has ended the orders with a lower clientSeq.
    Seq cancelledBelow = 0;
    bool cancelsAtTerminate = false;
};

/// A feed process that answers every second poll. Its history lacks the kind of every fifth report.
struct SlowHistory final : detail::History {
    explicit SlowHistory(const LossyExchange& source) : exchange(source) {}

    Seq poll(const detail::Gap& gap) override {
        found = std::max(gap.from, exchange.historyFrom);
        found = std::min(found + (found % 5 == 0 ? 1 : 0), gap.to);
        return ++polls % 2 == 0 ? found : NOT_YET;
    }

    Seq coveredFrom() const override { return exchange.historyFrom; }

    Message take() override {
        bytes = exchange.reportOf(found);
        return viewOf(bytes);
    }

    void close() override {}

    const LossyExchange& exchange;
    std::string bytes;
    Seq found = 0;
    int polls = 0;
};

}  // namespace tallystick::test
