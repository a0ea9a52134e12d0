/** The TCP connections of FIX clients, on Apache MINA, and the log of their messages. */
package org.tallystick.gateway.fix.socket;
