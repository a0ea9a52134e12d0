package org.tallystick.gateway.socket;

/** Why the gateway closes a socket. The name is the reason in the close frame. */
enum CloseCode {
    STOPPING(1001),
    TEXT_ONLY(1003),
    MESSAGE_TOO_LARGE(1009),
    INTERNAL_ERROR(1011),
    UNAUTHENTICATED(4001),
    PONG_TIMEOUT(4002),
    SLOW_READER(4008),
    OTHER_HISTORY(4009),
    RATE_LIMITED(4029);

    final int number;

    CloseCode(int number) {
        this.number = number;
    }
}
