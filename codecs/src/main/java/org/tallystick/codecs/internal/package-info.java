/** Shared by nodes, gateways and the client library. Not an API. */
package org.tallystick.codecs.internal;
