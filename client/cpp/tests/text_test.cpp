#include "check.h"
#include "gateway_list.h"
#include "tallystick/decimal.h"
#include "tallystick/restart_point.h"

namespace tallystick::test {

TEST(shouldConvertDecimalsExactly) {
    check(parseDecimal("1.5", 2) == 150 && parseDecimal("-0.050", 2) == -5 && parseDecimal("7", 0) == 7);
    check(parseDecimal("9.223372036854775807", 18) == INT64_MAX);
    for (const char* bad : {"", "-", ".", "1.005", "1e3", "1,5", " 1", "1.2.3", "1.-2", "92233720368547758.08"}) {
        check(!parseDecimal(bad, 2));
    }
    check(formatDecimal(-5, 2) == "-0.05" && formatDecimal(150, 2) == "1.50" && formatDecimal(0, 0) == "0");
    check(formatDecimal(INT64_MIN, 18) == "-9.223372036854775808");
}

TEST(shouldReadExactlyTheTextOfARestartPoint) {
    const std::string line =
        "restart-1 FIRM a=b cluster=-9223372036854775808 takeover=2 generation=3 session=4 next=5 log=6 time=7";
    check(RestartPoint{"FIRM", "a=b", INT64_MIN, 2, 3, 4, 5, 6, 7}.toString() == line);
    check(RestartPoint::parse(" \t" + line + "\r\n").toString() == line);
    const std::pair<std::string, std::string> changes[] = {{line, " "},
                                                           {"restart-1", "restart-2"},
                                                           {"FIRM", ""},
                                                           {"FIRM", std::string(25, 'F')},
                                                           {" log", "  log"},
                                                           {"808", "809"},
                                                           {"session=4", "session=4294967300"},
                                                           {"next=5", "next=0"},
                                                           {"log=6", "log=6.0"},
                                                           {"log=6", "log="},
                                                           {"log=6 time=7", "time=7 log=6"},
                                                           {" time=7", ""},
                                                           {"time=7", "time=7 more"}};
    for (const auto& change : changes) {
        const std::string bad = std::string(line).replace(line.find(change.first), change.first.size(), change.second);
        check(throws<std::invalid_argument>([&] { return RestartPoint::parse(bad); }));
    }
}

TEST(shouldReadListsOfGateways) {
    detail::GatewayList list("tls://127.0.0.1:1,[::1]:2,tls://127.0.0.1:3");
    for (const char* expected : {"127.0.0.1 1", "::1 2", "127.0.0.1 3", "127.0.0.1 1"}) {
        check(list.current().host + " " + list.current().port == expected);
        list.advance();
    }
    for (const char* bad : {"", "localhost:1", "tls://", "tls://localhost", "tls://:1", "tls://localhost:65536",
                            "tls://localhost:1,", "tls://::1:1", "tls://localhost:1,tcp://localhost:2"}) {
        check(throws<std::invalid_argument>([&] { return detail::GatewayList(bad); }));
    }
}

}  // namespace tallystick::test
