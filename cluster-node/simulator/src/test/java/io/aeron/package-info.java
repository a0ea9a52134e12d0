/**
 * Stand-ins for Aeron's client. Its classes are final and need a media driver, so these hide them on the simulator's class path.
 * Each declares only what the consensus module calls. {@code org.tallystick.simulator} implements them.
 */
package io.aeron;
