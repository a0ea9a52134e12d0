package org.tallystick.terminal.view;

import java.io.IOError;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.NonBlockingReader;
import org.tallystick.terminal.console.PlainWriter;
import org.tallystick.terminal.desk.Wording;

/** The whole terminal for one view. It writes only the rows that changed, and leaves the terminal as it found it. */
public final class LiveScreen implements AutoCloseable {
    private static final String CSI = "\u001b[";
    private static final int ROWS = 24;

    private final Terminal terminal;
    private final PrintWriter out;
    private final Attributes before;
    private final Map<Terminal.Signal, Terminal.SignalHandler> handlers = new EnumMap<>(Terminal.Signal.class);
    private final AtomicBoolean isResized = new AtomicBoolean(true);
    private List<String> shown = List.of();
    private Size size;

    LiveScreen(Terminal terminal, PrintWriter out, Runnable onCtrlC) {
        this.terminal = terminal;
        this.out = PlainWriter.raw(out);
        handlers.put(Terminal.Signal.INT, terminal.handle(Terminal.Signal.INT, signal -> onCtrlC.run()));
        handlers.put(Terminal.Signal.QUIT, terminal.handle(Terminal.Signal.QUIT, signal -> onCtrlC.run()));
        handlers.put(Terminal.Signal.WINCH, terminal.handle(Terminal.Signal.WINCH, signal -> isResized.set(true)));
        before = terminal.getAttributes();
        Attributes keys = new Attributes(before);
        keys.setLocalFlag(Attributes.LocalFlag.ICANON, false);
        keys.setLocalFlag(Attributes.LocalFlag.ECHO, false);
        keys.setControlChar(Attributes.ControlChar.VMIN, 1);
        keys.setControlChar(Attributes.ControlChar.VTIME, 0);
        // Ctrl-Z would hand the shell a screen without a cursor.
        keys.setControlChar(Attributes.ControlChar.VSUSP, 0);
        terminal.setAttributes(keys);
        this.out.print(CSI + "?1049h" + CSI + "?25l");
    }

    /** The terminal of this process; null where standard input or output is none. The caller closes it. */
    public static Terminal systemTerminal() throws IOException {
        if (!Wording.isTerminal()) {
            return null;
        }
        return TerminalBuilder.builder()
                .system(true)
                .dumb(true)
                .ffm(false)
                .graphemeCluster(false)
                .build();
    }

    /** Begins a frame; after a resize, an empty one. */
    void begin() {
        if (isResized.getAndSet(false)) {
            size = terminal.getSize();
            shown = List.of();
            out.print(CSI + "2J");
        }
    }

    int width() {
        return size.getColumns() > 0 ? size.getColumns() : Wording.WIDTH;
    }

    int height() {
        return size.getRows() > 0 ? size.getRows() : ROWS;
    }

    void draw(List<String> lines) {
        for (int row = 0; row < Math.max(lines.size(), shown.size()); row++) {
            String line = row < lines.size() ? lines.get(row) : "";
            if (row >= shown.size() || !line.equals(shown.get(row))) {
                out.print(CSI + (row + 1) + ";1H" + CSI + "K" + line);
            }
        }
        out.flush();
        shown = lines;
    }

    /** Whether q was pressed, or the terminal has gone. */
    boolean isQuit() throws IOException {
        int key;
        do {
            key = terminal.reader().read(1);
        } while (key >= 0 && Character.toLowerCase(key) != 'q');
        return key != NonBlockingReader.READ_EXPIRED;
    }

    @Override
    public void close() {
        out.print(CSI + "?25h" + CSI + "?1049l");
        out.flush();
        try {
            terminal.setAttributes(before);
            handlers.forEach(terminal::handle);
        } catch (IllegalStateException | IOError e) {
            // The process is ending and JLine has restored the terminal, or its window was closed.
        }
    }
}
