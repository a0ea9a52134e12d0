#include "reports.h"

namespace tallystick::detail {

namespace {

void makeAbsent(Refusal& refusal) {
    refusal.limitValue(ABSENT).limitAsked(ABSENT).collarPrice(ABSENT).shortfall(ABSENT).assetId(NO_ID);
    refusal.limitKind(LimitKind::NULL_VALUE).limitScope(Scope::NULL_VALUE);
}

void makeAbsent(OrderTerms& terms) {
    terms.stopPx(ABSENT).displayQty(ABSENT).displayedQty(ABSENT).expireTime(ABSENT).minQty(ABSENT).trailOffset(ABSENT);
    terms.pegOffset(ABSENT).pegLimit(ABSENT).ocoOrderId(ABSENT).bracketOrderId(ABSENT).selfTradeGroup(NO_ID);
    terms.trailUnit(TrailUnit::NULL_VALUE).pegType(PegType::NULL_VALUE).standing(Standing::NULL_VALUE);
    terms.selfTradePrevention(SelfTradePrevention::NULL_VALUE);
}

}  // namespace

Reports::Reports(SessionListener& listener) : listener_(listener) {
    makeAbsent(blankExecution_.terms());
    makeAbsent(blankExecution_.refusal());
    blankExecution_.restateReason(RestateReason::NULL_VALUE).rejectField(OrderField::NULL_VALUE).fee(ABSENT);
    blankExecution_.taggedTermsCount(0);
    makeAbsent(blankReject_.refusal());
    blankReject_.rejectField(OrderField::NULL_VALUE);
}

// A generated decoder throws if a composite is read that the message lacks, and most reports lack two.
template <class Codec>
Codec Reports::widened(const Message& report, Encoded<Codec>& blank) {
    auto decoder = report.as<Codec>();
    if (report.blockLength() < Codec::SBE_BLOCK_LENGTH) {
        const Message full = blank.message();
        std::copy_n(full.data(), full.size(), wide_.data());
        std::copy_n(report.data(), HEADER_BYTES + report.blockLength(), wide_.data());
        decoder.wrapForDecode(wide_.data(), HEADER_BYTES, Codec::SBE_BLOCK_LENGTH, SCHEMA_VERSION, full.size());
    }
    return decoder;
}

void Reports::deliver(const entry::ReportHeader& header, const Message& report, Seq& nextSeq) {
    const auto count = [&] {
        ++nextSeq;
        listener_.onReport(header, report);
    };
    const auto tell = [&](auto method, auto decoder) {
        count();
        (listener_.*method)(decoder);
    };
    switch (report.templateId()) {
        case entry::ExecutionReport::SBE_TEMPLATE_ID:
            return tell(&SessionListener::onExecutionReport, widened(report, blankExecution_));
        case entry::OrderCancelReject::SBE_TEMPLATE_ID:
            return tell(&SessionListener::onCancelReject, widened(report, blankReject_));
        case entry::MassQuoteReport::SBE_TEMPLATE_ID:
            return tell(&SessionListener::onMassQuoteReport, report.as<entry::MassQuoteReport>());
        case entry::MassCancelReport::SBE_TEMPLATE_ID:
            return tell(&SessionListener::onMassCancelReport, report.as<entry::MassCancelReport>());
        case entry::TradeBustReport::SBE_TEMPLATE_ID:
            return tell(&SessionListener::onTradeBust, report.as<entry::TradeBustReport>());
        case entry::BusinessMessageReject::SBE_TEMPLATE_ID:
            return tell(&SessionListener::onBusinessReject, report.as<entry::BusinessMessageReject>());
        default:
            return count();
    }
}

}  // namespace tallystick::detail
