package org.tallystick.gateway.door;

import java.time.Duration;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.LogOuts;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** What the log says of keys, tokens and log-ins. It takes the events of the log, and any thread may read it. */
public record Credentials(KeyTable keys, TokenTable tokens, LogOuts logOuts) implements EventHandler {
    /**
     * A gateway takes a token's command only if it was level with the log within this time. So whoever revokes a token, or logs
     * out, waits as long, and no later command passes at any gateway.
     */
    public static final Duration LAG = Duration.ofMillis(250);

    public Credentials() {
        this(new KeyTable(), new TokenTable(), new LogOuts(seq -> {}));
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        logOuts.onBegin(header);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        keys.onEvent(seq, topic, templateId, buffer, offset, length);
        tokens.onEvent(seq, topic, templateId, buffer, offset, length);
        logOuts.onEvent(seq, topic, templateId, buffer, offset, length);
    }
}
