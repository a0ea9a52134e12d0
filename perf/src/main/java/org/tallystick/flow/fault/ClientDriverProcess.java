package org.tallystick.flow.fault;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;
import org.tallystick.node.local.NodeHost;
import org.tallystick.perf.rig.ChildProcess;

/**
 * The media driver of a client as a process of its own, which may be in another network than the client. It ends when its
 * standard input does, so also when whoever started it is killed.
 */
public record ClientDriverProcess(ChildProcess child, String folder) implements AutoCloseable {
    /** Is that process: says where its shared memory is, and waits for the end of its input. */
    public static void main(String[] arguments) throws IOException {
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO)) {
            System.out.write((driver.folder() + "\n").getBytes(StandardCharsets.UTF_8));
            System.out.flush();
            while (System.in.read() >= 0) {
                // Nothing is said to it.
            }
        }
    }

    /** Starts it and waits until it can be used. */
    public static ClientDriverProcess start(NodeHost host, Path in) throws IOException {
        File log = in.resolve("client.log").toFile();
        ChildProcess child = new ChildProcess(ChildProcess.command(host.command(ClientDriverProcess.class))
                .directory(in.toFile())
                .redirectError(log));
        String folder = child.process().inputReader(StandardCharsets.UTF_8).readLine();
        if (folder == null) {
            throw new IOException("the client's media driver does not start: see " + log);
        }
        return new ClientDriverProcess(child, folder);
    }

    @Override
    public void close() {
        try {
            child.process().getOutputStream().close();
            child.await(Duration.ofSeconds(10));
        } catch (IOException e) {
            // It has ended already, or is killed now.
        } finally {
            child.kill();
        }
    }
}
