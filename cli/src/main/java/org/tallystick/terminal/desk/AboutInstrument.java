package org.tallystick.terminal.desk;

import org.tallystick.client.trading.Tradable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** A command whose first parameter names an instrument. The command runs on that instrument's shard. */
@Command
public abstract class AboutInstrument extends DeskCommand {
    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument.")
    protected String symbol;

    @Override
    protected ShardScope scope() {
        return ShardScope.ofSymbol(symbol);
    }

    /** Reads the instrument from the exchange, with its present phase. An unknown symbol ends the command. */
    protected final Tradable instrument() {
        return directory().instrument(symbol);
    }
}
