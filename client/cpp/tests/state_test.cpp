#include "check.h"
#include "state_file.h"

namespace tallystick::test {

TEST(shouldKeepTheExamplesFiguresAndNeverReadADamagedFileAsFlat) {
    std::string folder = variable("TMPDIR", "/tmp") + "/tallystick-XXXXXX";
    check(::mkdtemp(folder.data()) != nullptr);
    const std::string path = folder + "/state";
    const example::StateFile file(path, "ABC");
    example::State state = file.read();
    check(!state.point);
    state.ledger.fill(10, 1000, 3);
    state.ledger.fill(-4, -440, -1);
    file.write(state.ledger, {"FIRM", "desk"});

    example::Ledger ledger = file.read().ledger;
    check(ledger.position == 6 && ledger.cash == -562 && ledger.fills == 2);
    ledger.bust(10, 1000, 3);
    check(ledger.position == -4 && ledger.cash == 441);
    ledger.bust(-4, -440, -1);
    check(ledger.position == 0 && ledger.cash == 0);
    check(throws<std::runtime_error>([&] { return example::StateFile(path, "XYZ").read(); }));

    std::string text;
    std::getline(std::ifstream(path), text, '\0');
    for (const std::string& damaged :
         {std::string(), text.substr(0, text.size() - 1), text.substr(0, text.find("cash")), text + "cash=1\n",
          std::string(text).insert(text.find("562"), "x"), std::string(text).insert(text.find("next"), "x")}) {
        std::ofstream(path) << damaged;
        check(throws<std::runtime_error>([&] { return file.read(); }));
    }
    check(std::remove(path.c_str()) == 0 && std::remove(folder.c_str()) == 0);
}

}  // namespace tallystick::test
