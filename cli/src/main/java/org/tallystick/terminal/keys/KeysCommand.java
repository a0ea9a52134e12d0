package org.tallystick.terminal.keys;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally keys}: key files, and the keys that an exchange knows. */
@Command(
        name = "keys",
        subcommands = {
            KeyFileCommands.New.class,
            KeyFileCommands.Show.class,
            KeyRegistryCommands.Register.class,
            KeyRegistryCommands.Revoke.class,
            KeyRegistryCommands.ListKeys.class
        },
        description = {
            "Creates, registers and revokes the keys of clients.",
            "Each client has an Ed25519 key pair; the exchange learns only the public half. See docs/operating/keys.md."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tally keys new alice.key --participant ALICE",
            "  tally keys register alice.key --roles trade --cluster target/c3",
            "  tally keys list --cluster target/c3"
        })
public final class KeysCommand extends CommandGroup {}
