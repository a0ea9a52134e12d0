/** The parts of the protocol that nodes, gateways and the client library share. Not an API. */
package org.tallystick.codecs.internal;
