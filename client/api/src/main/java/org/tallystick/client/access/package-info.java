/** Reaching an exchange, embedded or remote: its endpoint, keys, and names for sessions. */
package org.tallystick.client.access;
