/** The sealer: reads the events of several nodes, adds them to one Merkle tree, and signs checkpoints of it. */
package org.tallystick.archive.seal;
