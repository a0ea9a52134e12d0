// A QuickFIX C++ initiator for QuickFixCppTest: initiator SETTINGS DICTIONARY PASSWORD
//
// Once logged on, it sends each line of its input, such as "35=x|320=1|559=4". It prints "accepted" and each application message
// that has passed its checks, and "complained" and each message by which it objects to something.
#include <algorithm>
#include <iostream>
#include <quickfix/Session.h>
#include <quickfix/SocketInitiator.h>

static void print(const std::string& what, const FIX::Message& message) {
    std::string text = message.toString();
    std::replace(text.begin(), text.end(), '\001', '|');
    std::cout << what + " " + text + "\n" << std::flush;
}

struct Firm : FIX::NullApplication {
    std::string password;

    void onLogon(const FIX::SessionID&) override { std::cout << "logged on\n" << std::flush; }

    void toAdmin(FIX::Message& message, const FIX::SessionID&) override {
        const std::string type = message.getHeader().getField(FIX::FIELD::MsgType);
        if (type == "A") {
            message.setField(FIX::FIELD::Password, password);
        } else if (type == "2" || type == "3" || (type == "5" && message.isSetField(FIX::FIELD::Text))) {
            print("complained", message);
        }
    }

    void fromAdmin(const FIX::Message& message, const FIX::SessionID&) throw() override {
        const std::string type = message.getHeader().getField(FIX::FIELD::MsgType);
        if (type == "3" || type == "5") {
            print("accepted", message);
        }
    }

    void fromApp(const FIX::Message& message, const FIX::SessionID&) throw() override { print("accepted", message); }
};

int main(int count, char** arguments) {
    if (count != 4) {
        std::cerr << "usage: initiator SETTINGS DICTIONARY PASSWORD\n";
        return 2;
    }
    FIX::SessionSettings settings{std::string(arguments[1])};
    FIX::DataDictionary dictionary{std::string(arguments[2])};
    Firm firm;
    firm.password = arguments[3];
    FIX::MemoryStoreFactory store;
    FIX::SocketInitiator initiator(firm, store, settings);
    initiator.start();
    for (std::string line; std::getline(std::cin, line);) {
        std::replace(line.begin(), line.end(), '|', '\001');
        FIX::Message message("8=FIX.4.4\0019=0\001" + line + "\00110=000\001", dictionary, false);
        FIX::Session::sendToTarget(message, *settings.getSessions().begin());
    }
    initiator.stop(true);
    return 0;
}
