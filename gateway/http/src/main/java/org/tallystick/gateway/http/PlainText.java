package org.tallystick.gateway.http;

/** An answer in a format of its own, which is sent as it is and not as JSON. */
public record PlainText(String text, String mediaType) {
    public PlainText(String text) {
        this(text, "text/plain");
    }
}
