package org.tallystick.engine.session;

import java.util.List;

/** A node's {@code MemoryStatement}: by capacity limit, the highest value that its heap holds while the others stay. */
public record NodeMemory(long connectionId, int memberCount, List<Long> fitting) {}
