package org.tallystick.gateway.entry;

import java.nio.ByteBuffer;
import java.util.function.ToLongFunction;
import org.tallystick.client.ExchangeSession;
import org.tallystick.gateway.common.Secrets;

/** The key under which the exchange applies a message once, and the hash that tells a repetition from another request. */
record RequestIdentity(long high, long low, long bodyHash) {
    static RequestIdentity of(String key, String body) {
        ByteBuffer bits = ByteBuffer.wrap(Secrets.sha256(key));
        return new RequestIdentity(
                bits.getLong(),
                bits.getLong(),
                ByteBuffer.wrap(Secrets.sha256(body)).getLong());
    }

    ToLongFunction<ExchangeSession> around(ToLongFunction<ExchangeSession> message) {
        return session -> session.once(high, low, bodyHash, () -> message.applyAsLong(session));
    }
}
