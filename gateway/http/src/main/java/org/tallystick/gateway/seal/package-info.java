/** The routes that serve the checkpoints and proofs of the exchange's seal. */
package org.tallystick.gateway.seal;
