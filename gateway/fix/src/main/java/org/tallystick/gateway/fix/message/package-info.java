/** FIX messages, and their translation to and from the messages of the exchange. */
package org.tallystick.gateway.fix.message;
