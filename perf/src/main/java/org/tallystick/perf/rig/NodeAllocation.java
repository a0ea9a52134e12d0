package org.tallystick.perf.rig;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * Reads what the threads of another JVM on this machine have allocated, through the management agent, which is loaded for
 * that. Its own threads do not count. The process should not be timed any more.
 */
public final class NodeAllocation implements AutoCloseable {
    private final JMXConnector connector;
    private final ThreadMXBean threads;

    public NodeAllocation(long pid) throws IOException {
        try {
            VirtualMachine process = VirtualMachine.attach(Long.toString(pid));
            try {
                connector = JMXConnectorFactory.connect(new JMXServiceURL(process.startLocalManagementAgent()));
            } finally {
                process.detach();
            }
        } catch (AttachNotSupportedException | LinkageError e) {
            throw new IOException("process " + pid + " does not report what it allocates: " + e.getMessage(), e);
        }
        threads = ManagementFactory.newPlatformMXBeanProxy(
                connector.getMBeanServerConnection(), ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class);
    }

    /** Bytes that each thread has allocated so far, by its id. */
    public Map<Long, Long> bytes() {
        long[] ids = threads.getAllThreadIds();
        long[] allocated = threads.getThreadAllocatedBytes(ids);
        Map<Long, Long> bytes = new HashMap<>();
        for (int i = 0; i < ids.length; i++) {
            var info = threads.getThreadInfo(ids[i]);
            if (info != null && allocated[i] >= 0 && !isAgent(info.getThreadName())) {
                bytes.put(ids[i], allocated[i]);
            }
        }
        return bytes;
    }

    /** Bytes that threads which lived at both readings allocated between them. */
    public static long between(Map<Long, Long> before, Map<Long, Long> after) {
        return after.entrySet().stream()
                .filter(thread -> before.containsKey(thread.getKey()))
                .mapToLong(thread -> thread.getValue() - before.get(thread.getKey()))
                .sum();
    }

    private static boolean isAgent(String thread) {
        return thread.startsWith("RMI ") || thread.startsWith("JMX ") || thread.equals("Attach Listener");
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
