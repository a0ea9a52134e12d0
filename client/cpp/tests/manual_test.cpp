#include <tallystick/directory.h>
#include <tallystick/drop_copy.h>
#include <tallystick/session.h>

#include <algorithm>
#include <fstream>
#include <iostream>

#include "check.h"

// The snippets of docs/clients/cpp.md that the example lacks. They are compiled, and never run.
// NOLINTBEGIN(bugprone-exception-escape,readability-braces-around-statements)
namespace manual {

// clang-format off
#include <tallystick/directory.h>
#include <tallystick/session.h>
#include <iostream>
using namespace tallystick;

struct Desk : SessionListener {
    Directory names;
    void onReport(const entry::ReportHeader& header, const Message& report) override { names.onReport(header, report); }
    void onExecutionReport(entry::ExecutionReport& report) override { std::cout << report.execType() << '\n'; }
    void onDisconnected(const std::string& why) override { std::cerr << why << '\n'; }
};

int main() {
    SessionConfig config;
    config.gateway = {"tls://a:9880,b:9880", "ca.pem"};
    config.keyFile = "alice.key";
    config.name = "desk-1";
    Desk desk;
    Session session(config, desk);
    while (!session.ending()) {
        if (desk.names.load(session)) {
            const Id account = desk.names.account()->id, abc = desk.names.instrument("ABC")->id;
            if (session.send(Order::buy(account, abc, 10).limit(9950))) session.close();
        }
        if (session.poll() == 0) waitFor(std::chrono::milliseconds(10), session);
    }
    std::cout << session.ending()->text << '\n';
    return session.ending()->cause == Ending::Cause::FINISHED ? 0 : 1;
}
// clang-format on

Sent protect(Session& session, Id account) {
    // Pull all quotes once 50 have traded within a second, and reject new ones until a reset.
    Sent sent = session.setMmp({account}, {50 * LIMIT_UNIT, ABSENT, std::chrono::seconds(1)});
    return sent;
}

void copyReports() {
    struct BackOffice : DropCopyListener {
        void onExecutionReport(entry::ExecutionReport& report) override {
            std::cout << report.header().reportSeq() << '\n';
        }
    } office;
    DropCopyConfig config{{"tls://a:9880,b:9880", "ca.pem"}, "alice.key"};
    config.resume.nextReportSeq = 1;  // From the first report. The default is the next one.
    DropCopy copy(config, office);
    while (!copy.ending()) {
        if (copy.poll() == 0)
            waitFor(std::chrono::milliseconds(10), copy);
    }
}

}  // namespace manual
// NOLINTEND(bugprone-exception-escape,readability-braces-around-statements)

namespace tallystick::test {

TEST(shouldCompileEverySnippetOfTheManual) {
    const auto withoutSpaces = [](const std::string& relativePath) {
        const std::string self = __FILE__;
        std::string text;
        std::getline(std::ifstream(self.substr(0, self.rfind('/') + 1) + relativePath), text, '\0');
        text.erase(std::remove_if(text.begin(), text.end(), [](char each) { return each == ' ' || each == '\n'; }),
                   text.end());
        return text;
    };
    const std::string page = withoutSpaces("../../../docs/clients/cpp.md");
    const std::string compiled = withoutSpaces("manual_test.cpp") + withoutSpaces("../example/market_maker.h");
    const std::string fence = "```cpp";
    check(contains(page, fence.c_str()));
    for (auto at = page.find(fence); at != std::string::npos; at = page.find(fence, at)) {
        at += fence.size();
        if (const std::string snippet = page.substr(at, page.find("```", at) - at);
            !contains(compiled, snippet.c_str())) {
            throw std::logic_error("neither this file nor the example has " + snippet);
        }
    }
}

}  // namespace tallystick::test
