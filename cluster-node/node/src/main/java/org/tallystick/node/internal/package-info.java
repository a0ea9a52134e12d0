/**
 * Typed access to the private parts of Aeron, Agrona and the JDK. No other package of the node uses reflection. See
 * {@code docs/internals/upgrading-aeron.md}.
 */
package org.tallystick.node.internal;
