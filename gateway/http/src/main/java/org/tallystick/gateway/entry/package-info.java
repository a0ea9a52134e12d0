/** Everything that goes into the exchange, and the answers that follow its commit. */
package org.tallystick.gateway.entry;
