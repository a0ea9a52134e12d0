package org.tallystick.terminal.order;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally order}. */
@Command(
        name = "order",
        description = "Enters, changes and shows orders. They stay when the command ends.",
        subcommands = {
            NewOrderCommands.Buy.class,
            NewOrderCommands.Sell.class,
            NewOrderCommands.New.class,
            NewOrderCommands.Close.class,
            QuoteCommand.class,
            LiveOrderCommands.Replace.class,
            LiveOrderCommands.Reduce.class,
            LiveOrderCommands.Cancel.class,
            ManyOrdersCommands.CancelAll.class,
            LiveOrderCommands.ShowStatus.class,
            ManyOrdersCommands.Open.class
        },
        footer = {"  tally order buy 100 ABC at 10.05", "  tally order replace 1 at 10.06", "  tally order cancel 1"})
public final class OrderCommand extends CommandGroup {}
