#pragma once

#include <optional>

#include "tallystick/connection.h"
#include "tallystick/restart_point.h"

namespace tallystick::detail {

/// Checks a session's given restart point against the exchange, and then keeps the point current. A returned Ending
/// rejects the given point.
class Restart {
public:
    explicit Restart(const std::optional<RestartPoint>& given);

    const std::optional<RestartPoint>& point() const { return point_; }
    /// Whether the report before the given point is still to be compared with the point.
    bool isComparing() const { return isComparing_; }

    /// For each negotiation before the session is first established. `site` has the exchange's next report.
    std::optional<Ending> check(const RestartPoint& site);
    /// The session is first established, and the listener's next report has this number.
    void begin(Seq nextReportSeq);
    std::optional<Ending> compare(std::int64_t logPosition, std::int64_t timeNs);
    /// The report to compare is lost. After a restore, its number may since have gone to another report.
    std::optional<Ending> forgoComparison();
    /// Position and time are 0 after a lost report.
    void advance(Seq nextReportSeq, std::int64_t logPosition, std::int64_t timeNs);

private:
    bool isRestored() const { return site_.generation != point_->generation; }
    Ending lostInRestore(const std::string& finding) const;
    void confirm();

    std::optional<RestartPoint> point_;
    RestartPoint site_;
    bool isComparing_;
};

}  // namespace tallystick::detail
