#include <iostream>
#include <map>

#include "check.h"

namespace tallystick::test {

std::map<std::string, void (*)()>& tests() {
    static std::map<std::string, void (*)()> all;
    return all;
}

bool addTest(const char* name, void (*body)()) noexcept {
    return tests().emplace(name, body).second;
}

void forSeeds(void (*body)(Dice&)) {
    const auto seeds = std::stoul(variable("TALLYSTICK_SEEDS", "30"));
    for (unsigned seed = 1; seed <= seeds; ++seed) {
        try {
            Dice dice(seed);
            body(dice);
        } catch (const std::exception& e) {
            throw std::logic_error("seed " + std::to_string(seed) + ": " + e.what());
        }
    }
}

}  // namespace tallystick::test

int main(int count, char** values) {
    int passed = 0;
    int failed = 0;
    for (const auto& [name, body] : tallystick::test::tests()) {
        if (name.rfind(count > 1 ? values[1] : "should", 0) == 0) {
            try {
                body();
                ++passed;
            } catch (const std::exception& e) {
                std::cerr << name << " FAILED: " << e.what() << '\n';
                ++failed;
            }
        }
    }
    std::cerr << passed << " passed, " << failed << " failed\n";
    return passed > 0 && failed == 0 ? 0 : 1;
}
