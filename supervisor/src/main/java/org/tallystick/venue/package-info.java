/** A whole venue from one file: its plan, hosts, keys and processes. Not an API. */
package org.tallystick.venue;
