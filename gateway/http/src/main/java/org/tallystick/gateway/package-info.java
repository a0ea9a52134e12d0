/** The exchange over HTTP and WebSocket. A gateway has no truth of its own, so any number run beside each other. */
package org.tallystick.gateway;
