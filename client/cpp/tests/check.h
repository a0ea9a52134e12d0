#pragma once

#include <chrono>
#include <cstdlib>
#include <random>
#include <stdexcept>
#include <string>

namespace tallystick::test {

/// Tests whose names begin with "should" run by default. Those with "live" need an exchange, and JUnit runs them.
bool addTest(const char* name, void (*body)()) noexcept;

#define TEST(name)                                                    \
    void name();                                                      \
    [[maybe_unused]] const bool name##IsAdded = addTest(#name, name); \
    void name()

// Not a runtime_error, which the client might catch.
inline void check(bool holds, const char* file = __builtin_FILE(), int line = __builtin_LINE()) {
    if (!holds) {
        throw std::logic_error(std::string(file) + ":" + std::to_string(line));
    }
}

inline bool contains(const std::string& text, const char* part) {
    return text.find(part) != std::string::npos;
}

template <class Error, class Action>
bool throws(Action action) {
    try {
        static_cast<void>(action());
        return false;
    } catch (const Error&) {
        return true;
    }
}

template <class Condition>
void until(Condition holds, const char* file = __builtin_FILE(), int line = __builtin_LINE()) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(2);
    while (!holds()) {
        check(std::chrono::steady_clock::now() < deadline, file, line);
    }
}

inline std::string variable(const char* name, const char* fallback = "") {
    const char* value = std::getenv(name);
    return value == nullptr ? fallback : value;
}

class Dice {
public:
    explicit Dice(unsigned seed) : engine_(seed) {}
    std::size_t below(std::size_t bound) { return engine_() % bound; }
    bool oneIn(std::size_t times) { return times > 0 && below(times) == 0; }

private:
    std::mt19937 engine_;
};

/// Runs the seeds 1 to TALLYSTICK_SEEDS, and names the one that fails.
void forSeeds(void (*body)(Dice&));

struct Allocations {
    long ofNew;
    long ofOpenSsl;
};

/// Since the start of the process.
Allocations allocations();

}  // namespace tallystick::test
