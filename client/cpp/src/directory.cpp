#include "tallystick/directory.h"

#include <org_tallystick_codecs_entry/BusinessMessageReject.h>
#include <org_tallystick_codecs_entry/ListedAccount.h>
#include <org_tallystick_codecs_entry/ListedInstrument.h>

namespace tallystick {

bool Directory::load(Commands& session) {
    if (rejection_ != RejectReason::NONE) {
        throw std::runtime_error(std::string("the list was rejected: ") + RejectReason::c_str(rejection_));
    }
    if (page_.kind != ListKind::NOTHING && awaited_ == ABSENT) {
        awaited_ = session.list(page_).clientSeq;
    }
    return page_.kind == ListKind::NOTHING;
}

void Directory::onReport(const entry::ReportHeader& header, const Message& report) {
    if (awaited_ == ABSENT || header.clientSeq() != awaited_) {
        return;
    }
    if (report.is<entry::ListedInstrument>()) {
        instruments_.push_back(Instrument::of(report.as<entry::ListedInstrument>()));
    } else if (report.is<entry::ListedAccount>()) {
        const auto listed = report.as<entry::ListedAccount>();
        accounts_.push_back({listed.accountId(), listed.participantId(), listed.getNameAsString()});
    } else if (report.is<entry::BusinessMessageReject>()) {
        rejection_ = report.as<entry::BusinessMessageReject>().reason();
    } else if (report.is<entry::ListEnd>()) {
        auto end = report.as<entry::ListEnd>();
        participantId_ = end.participantId();
        awaited_ = ABSENT;
        if (!page_.advance(end)) {
            page_ = {page_.kind == ListKind::INSTRUMENTS ? ListKind::ACCOUNTS : ListKind::NOTHING};
        }
    }
}

const Instrument* Directory::instrument(std::string_view symbol) const {
    for (const Instrument& each : instruments_) {
        if (each.symbol == symbol) {
            return &each;
        }
    }
    return nullptr;
}

const Account* Directory::account(std::string_view name) const {
    for (const Account& each : accounts_) {
        if (each.participantId == participantId_ && (name.empty() || each.name == name)) {
            return &each;
        }
    }
    return nullptr;
}

}  // namespace tallystick
