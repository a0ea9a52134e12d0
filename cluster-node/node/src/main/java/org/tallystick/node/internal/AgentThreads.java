package org.tallystick.node.internal;

import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;

/** Reaches an agent through its thread factory. Aeron passes the factory an {@link AgentRunner}, but does not promise to. */
public final class AgentThreads {
    private AgentThreads() {}

    public static Agent agentOf(Runnable runner) {
        return ((AgentRunner) runner).agent();
    }

    /** Passes an agent to {@code install} before its thread starts. {@code threads} may be null. */
    public static ThreadFactory beforeStart(ThreadFactory threads, Consumer<Agent> install) {
        return runner -> {
            install.accept(agentOf(runner));
            return threads == null ? new Thread(runner) : threads.newThread(runner);
        };
    }
}
