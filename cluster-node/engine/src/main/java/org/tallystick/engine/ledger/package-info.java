/** Money as {@code docs/reference/clearing.md} specifies it: balances, holds, positions, margin, fees and settlement. */
package org.tallystick.engine.ledger;
