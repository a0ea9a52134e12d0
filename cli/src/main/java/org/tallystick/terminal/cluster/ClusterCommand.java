package org.tallystick.terminal.cluster;

import org.tallystick.terminal.backup.LostCommand;
import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally cluster}: a cluster whose nodes are processes of this machine. */
@Command(
        name = "cluster",
        subcommands = {
            ClusterCommands.Start.class,
            GenesisCommand.class,
            ClusterViewCommands.Status.class,
            ClusterCommands.Stop.class,
            ClusterCommands.Kill.class,
            ClusterCommands.Restart.class,
            ResizeCommands.Resize.class,
            ClusterCommands.Snapshot.class,
            ClusterUpgradeCommand.class,
            OpenCommand.class,
            ClusterViewCommands.Logs.class,
            ReseedCommand.class,
            PurgeCommand.class,
            LostCommand.class,
            ClusterViewCommands.Verify.class,
            ClusterTrialCommands.Torture.class,
            ClusterTrialCommands.Soak.class,
            SiteDrillCommand.class,
            UpgradeTrialCommand.class
        },
        description = {
            "Runs a cluster on this machine, each node a process of its own.",
            "All of it is in one folder: the settings of the cluster, and for each node its settings, data and log.",
            "genesis, status, snapshot, upgrade, open, reseed, purge and verify also work on any cluster, by --members."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tally cluster start --nodes 3 --dir target/c3",
            "  tally cluster status --dir target/c3",
            "  tally cluster kill --leader --dir target/c3",
            "  tally cluster start --dir target/c3",
            "  tally cluster stop --dir target/c3"
        })
public final class ClusterCommand extends CommandGroup {}
