package org.tallystick.node.access;

import org.agrona.concurrent.UnsafeBuffer;

/** Reaches the decision that a leader's ingress asks its fence for. */
public final class Fences {
    private Fences() {}

    public static boolean drops(Fence fence, byte[] message) {
        return fence.drops(new UnsafeBuffer(message), 0);
    }
}
