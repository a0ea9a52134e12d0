/**
 * Verifies the checkpoints and proofs of an exchange's seal, without a connection. The seal is a signed Merkle tree
 * over all events (a transparency log, as in RFC 6962). The text formats follow the C2SP specifications signed-note,
 * tlog-checkpoint and tlog-proof.
 */
package org.tallystick.client.seal;
