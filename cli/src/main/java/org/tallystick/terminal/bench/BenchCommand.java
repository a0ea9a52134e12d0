package org.tallystick.terminal.bench;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally bench}: what can be measured. */
@Command(
        name = "bench",
        subcommands = {
            SuiteCommands.Quick.class,
            SuiteCommands.Full.class,
            MachineBenchCommand.class,
            EngineCommands.Engine.class,
            EngineCommands.Memory.class,
            EngineCommands.Steps.class,
            RunsCommand.class,
            EngineCommands.Jmh.class,
            DefaultsBenchCommand.class,
            VenueBenchCommand.class,
            RigCommands.Rtt.class,
            RigCommands.Throughput.class,
            RigCommands.Knee.class,
            RigCommands.Sessions.class,
            RigCommands.Soak.class,
            RigCommands.Idle.class,
            ClusterBenchCommands.Failover.class,
            ColdBenchCommand.class,
            ClusterBenchCommands.Snapshot.class,
            ClusterBenchCommands.Recovery.class,
            EngineCommands.Replay.class,
            SealBenchCommand.class,
            ClusterBenchCommands.SlowClient.class,
            ClusterBenchCommands.Flood.class,
            StallBenchCommand.class,
            ClusterBenchCommands.GatewayLoad.class,
            FixBenchCommand.class,
            BinaryBenchCommand.class,
            QuotesBenchCommand.class,
            ShardsBenchCommand.class,
            ReaderBenchCommands.Feed.class,
            ReaderBenchCommands.Age.class,
            StartBenchCommand.class,
            SuiteCommands.Report.class,
            SuiteCommands.Compare.class
        },
        description = {
            "Measures the engine, alone and beside another one, and whole clusters on this machine.",
            "Prints the figures, with their range and confidence interval."
        })
public final class BenchCommand extends CommandGroup {}
