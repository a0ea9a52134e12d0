#pragma once

#include "tallystick/message.h"

namespace tallystick::detail {

/// What the session layer needs of a connection and of the clocks.
class Wire {
public:
    virtual ~Wire() = default;

    /// Whether several messages of any length would fit.
    virtual bool hasRoom() const = 0;
    /// Queues a message. Without buffer space it is lost, like any message may be.
    virtual void put(const Message& message) = 0;
    virtual Nanos now() const { return std::chrono::steady_clock::now().time_since_epoch(); }
    virtual Nanos wallTime() const { return std::chrono::system_clock::now().time_since_epoch(); }
};

}  // namespace tallystick::detail
