package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Ends a request with {@code {code, message, field}} and an HTTP status. */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int MAX_QUOTED = 60;

    private final int status;
    private final ObjectNode body = ApiJson.object();

    public ApiException(int status, String code, String message) {
        this(status, code, message, null);
    }

    public ApiException(int status, String code, String message, String field) {
        super(message, null, false, false);
        this.status = status;
        body.put("code", code).put("message", message).put("field", field);
    }

    /** {@return status 400 for a value that cannot be} */
    public static ApiException badValue(String field, String message) {
        return new ApiException(400, "BAD_VALUE", message, field);
    }

    /** {@return status 503: nothing was done, and the request may be repeated here or at another gateway} */
    public static ApiException unavailable(String message) {
        return new ApiException(503, "UNAVAILABLE", message);
    }

    /** {@return input of a user for a message, cut where it is long} */
    public static String quote(String text) {
        return "'" + (text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text) + "'";
    }

    public int status() {
        return status;
    }

    public String code() {
        return body.get("code").asText();
    }

    /** {@return the answer, to which details may be added} */
    public ObjectNode body() {
        return body;
    }
}
