/** Shared by nodes, gateways and the client library: waking threads, urgency, and older schemas. Not an API. */
package org.tallystick.codecs.internal;
