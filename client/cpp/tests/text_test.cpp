#include "check.h"
#include "gateway_list.h"
#include "tallystick/decimal.h"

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
