#pragma once

#include <org_tallystick_codecs_entry/BusinessMessageReject.h>
#include <org_tallystick_codecs_entry/ListedClearing.h>

#include <optional>
#include <unordered_map>

#include "tallystick/commands.h"

namespace tallystick::detail {

/// Finds out which instruments are derivatives, in which a bracket's legs are reduce-only by default.
class Derivatives {
public:
    void onAttached(bool mayReduceOnlyRest) { mayRest_ = mayReduceOnlyRest; }

    /// Whether reduce-only orders can rest in an instrument. If that is unknown, lists the instrument's clearing,
    /// unless a question is unanswered.
    std::optional<bool> find(Id instrumentId, Commands& session, Seq firstUnacknowledged) {
        if (!mayRest_ || instrumentId < 1) {
            return false;
        }
        if (const auto found = known_.find(instrumentId); found != known_.end()) {
            return found->second;
        }
        if (askedSeq_ < firstUnacknowledged) {
            if (const Sent sent = session.list({ListKind::CLEARING, NO_ID, instrumentId})) {
                askedId_ = instrumentId;
                askedSeq_ = sent.clientSeq;
            }
        }
        return std::nullopt;
    }

    void onReport(Seq clientSeq, const Message& report) {
        if (clientSeq != askedSeq_) {
            return;
        }
        if (report.is<entry::ListedClearing>()) {
            known_[askedId_] = report.as<entry::ListedClearing>().clearing().clearingKind() != ClearingKind::SPOT;
        } else if (report.is<entry::ListEnd>() || report.is<entry::BusinessMessageReject>()) {
            // If the exchange rejects the list, the safe flag goes out, and the exchange judges the bracket.
            known_.try_emplace(askedId_, report.is<entry::BusinessMessageReject>());
        }
    }

private:
    /// An instrument never changes its kind.
    std::unordered_map<Id, bool> known_;
    Id askedId_ = NO_ID;
    Seq askedSeq_ = 0;
    bool mayRest_ = false;
};

}  // namespace tallystick::detail
