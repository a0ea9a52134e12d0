package org.tallystick.codecs.bundle.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Little-endian words of eight bytes, in which bundles and rows are copied. */
public final class Words {
    /** Bundles are packed in steps of two words. */
    public static final int STEP = 2 * Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Words() {}

    public static long word(byte[] bytes, int index) {
        return (long) LONG.get(bytes, index);
    }

    public static void putWord(byte[] bytes, int index, long value) {
        LONG.set(bytes, index, value);
    }

    public static int wholeSteps(int length) {
        return length + STEP - 1 & -STEP;
    }
}
