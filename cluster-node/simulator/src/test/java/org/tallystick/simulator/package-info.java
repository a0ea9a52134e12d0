/**
 * A simulator of elections. One seed decides the faults, the network's delays and the order in which members run.
 *
 * <p>Real: Aeron's {@code ConsensusModuleAgent} and {@code Election} with their adapters and publishers, {@code LogReplay}, {@code
 * RecordingReplication}, {@code RecordingLog} and {@code NodeStateFile} on real files, and the node's guard, clock and {@code
 * TermBases}.
 *
 * <p>Played: the media driver with its streams, the archive, and the service, which applies what the module has committed.
 * There are no clients and no snapshots. A disk keeps all that was recorded.
 */
package org.tallystick.simulator;
