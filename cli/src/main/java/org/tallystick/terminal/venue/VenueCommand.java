package org.tallystick.terminal.venue;

import org.tallystick.terminal.backup.LostCommand;
import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally venue}. */
@Command(
        name = "venue",
        description = "Runs a whole exchange on one machine or several, from one file.",
        subcommands = {
            VenueInitCommand.class,
            VenueUpCommand.class,
            VenueCustomerCommand.class,
            VenueStatusCommand.class,
            VenueDownCommand.class,
            VenueRestoreCommand.class,
            LostCommand.class,
            VenueOpenCommand.class,
            VenueUnitsCommand.class,
            VenueTargetsCommand.class,
            VenueSecretsCommand.class,
            VenueFirewallCommand.class
        })
public final class VenueCommand extends CommandGroup {}
