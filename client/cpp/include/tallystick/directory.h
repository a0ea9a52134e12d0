#pragma once

#include <vector>

#include "tallystick/commands.h"
#include "tallystick/instrument.h"

namespace tallystick {

struct Account {
    Id id;
    Id participantId;
    std::string name;
};

/// Reads the lists of instruments and accounts once. To refresh them, or after lost reports, use a new one.
class Directory {
public:
    /// Asks for the next page if one is due. Call it after each poll, until it returns true. Throws std::runtime_error
    /// if the exchange has rejected the request.
    bool load(Commands& session);
    /// Call it from SessionListener::onReport.
    void onReport(const entry::ReportHeader& header, const Message& report);

    const std::vector<Instrument>& instruments() const { return instruments_; }
    const std::vector<Account>& accounts() const { return accounts_; }
    /// Null if there is none.
    const Instrument* instrument(std::string_view symbol) const;
    /// An account of the session's participant, without a name its first. Null if there is none.
    const Account* account(std::string_view name = {}) const;

private:
    std::vector<Instrument> instruments_;
    std::vector<Account> accounts_;
    ListPage page_{ListKind::INSTRUMENTS};
    Seq awaited_ = ABSENT;
    Id participantId_ = NO_ID;
    RejectReason::Value rejection_ = RejectReason::NONE;
};

}  // namespace tallystick
