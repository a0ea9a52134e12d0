#include "tallystick/restart_point.h"

#include "names.h"
#include "tallystick/decimal.h"

namespace tallystick {

std::string RestartPoint::toString() const {
    using std::to_string;
    return "restart-1 " + participant + " " + sessionName + " cluster=" + to_string(clusterId) +
           " takeover=" + to_string(takeoverId) + " generation=" + to_string(generation) +
           " session=" + to_string(sessionId) + " next=" + to_string(nextReportSeq) + " log=" + to_string(logPosition) +
           " time=" + to_string(timeNs);
}

RestartPoint RestartPoint::parse(std::string_view text) {
    constexpr std::string_view WHITESPACE = " \t\n\v\f\r";
    text.remove_prefix(std::min(text.find_first_not_of(WHITESPACE), text.size()));
    text = text.substr(0, text.find_last_not_of(WHITESPACE) + 1);
    std::string_view rest = text;
    const auto word = [&] {
        const std::string_view first = rest.substr(0, rest.find(' '));
        rest.remove_prefix(std::min(first.size() + 1, rest.size()));
        return std::string(first);
    };
    const auto number = [&] {
        const std::string field = word();
        return parseDecimal(field.substr(field.find('=') + 1), 0).value_or(0);
    };
    word();
    // A braced list is evaluated from left to right.
    RestartPoint point{word(),   word(),   number(), number(), number(), static_cast<Id>(number()),
                       number(), number(), number()};
    // Writing the point again checks the labels, the spaces, and the form and range of each number.
    if (point.toString() != text || point.nextReportSeq < 1) {
        throw std::invalid_argument(
            "expected a restart point as 'restart-1 PARTICIPANT SESSION cluster=C takeover=T generation=G session=ID "
            "next=N log=P time=NS', with N at least 1");
    }
    detail::checkName("the restart point's participant", point.participant);
    detail::checkName("the restart point's session", point.sessionName);
    return point;
}

}  // namespace tallystick
