/** The WebSocket: subscriptions, resuming, and what keeps one reader from harming the others. */
package org.tallystick.gateway.socket;
