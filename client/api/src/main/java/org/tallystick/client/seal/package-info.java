/**
 * Checks the checkpoints and proofs of an exchange's seal, without a connection. The tree is that of RFC 6962; the texts
 * follow the C2SP specifications signed-note, tlog-checkpoint and tlog-proof.
 */
package org.tallystick.client.seal;
