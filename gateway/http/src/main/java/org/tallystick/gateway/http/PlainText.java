package org.tallystick.gateway.http;

/** A response in a format of its own, which is sent as it is and not as JSON. */
public record PlainText(String text, String mediaType) {
    public PlainText(String text) {
        this(text, "text/plain");
    }
}
