/** The traders and orders with which a node warms up. */
package org.tallystick.node.warmup;
