#pragma once

#include <stdexcept>

namespace tallystick::detail {

/// One poll() handles so many messages at most, so that a busy connection does not starve the caller's others.
inline constexpr int MAX_POLL_WORK = 256;

/// Marks a running poll(). A nested one would overwrite the message that a listener is reading.
class Polling {
public:
    explicit Polling(bool& isPolling) : isPolling_(isPolling) {
        if (isPolling) {
            throw std::logic_error("poll() was called from its own listener");
        }
        isPolling = true;
    }
    Polling(const Polling&) = delete;
    Polling& operator=(const Polling&) = delete;
    ~Polling() { isPolling_ = false; }

private:
    bool& isPolling_;
};

}  // namespace tallystick::detail
