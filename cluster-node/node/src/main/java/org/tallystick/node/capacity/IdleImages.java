package org.tallystick.node.capacity;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;

/** Evicts the streams that carry no session. Aeron keeps an image for as long as its sender's driver sends heartbeats. */
public final class IdleImages {
    /** An eviction waits for the media driver. */
    private static final int MOST_AT_ONCE = 64;

    private final long patienceS;
    private final LongHashSet inUse = new LongHashSet();
    private final List<Image> due = new ArrayList<>();
    private Long2LongHashMap idleSeconds = new Long2LongHashMap(0);
    private Long2LongHashMap next = new Long2LongHashMap(0);

    public IdleImages(long patienceS) {
        this.patienceS = patienceS;
    }

    /** Counts until the next {@link #onSecond}. */
    public void onInUse(long imageId) {
        inUse.add(imageId);
    }

    public void onSecond(Subscription subscription) {
        for (int i = 0; i < subscription.imageCount(); i++) {
            Image image = subscription.imageAtIndex(i);
            if (!inUse.contains(image.correlationId())) {
                long seconds = idleSeconds.get(image.correlationId()) + 1;
                if (seconds > patienceS && due.size() < MOST_AT_ONCE) {
                    due.add(image);
                    seconds = Long.MIN_VALUE;
                }
                next.put(image.correlationId(), seconds);
            }
        }
        Long2LongHashMap last = idleSeconds;
        idleSeconds = next;
        next = last;
        next.clear();
        inUse.clear();
        while (!due.isEmpty()) {
            try {
                due.remove(due.size() - 1).reject("this stream has carried no session for " + patienceS + " s");
            } catch (RegistrationException ignored) {
                // It has ended meanwhile.
            }
        }
    }
}
