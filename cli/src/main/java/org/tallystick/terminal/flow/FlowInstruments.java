package org.tallystick.terminal.flow;

import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.flow.InstrumentsFile;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The instruments file of a command that runs a flow; a {@link picocli.CommandLine.Mixin}. */
public final class FlowInstruments {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--instruments",
            paramLabel = "FILE",
            description =
                    "Its instruments; default: X.instruments.csv beside X.csv or X.csv.gz, or instruments.csv there.")
    private Path named;

    /** The file that was named, or else the one beside the flow. */
    public Path of(Path flow) throws IOException {
        try {
            return named == null ? InstrumentsFile.find(flow) : named;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), e.getMessage() + ": name its instruments with --instruments", e);
        }
    }
}
