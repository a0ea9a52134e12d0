/** Ways in which two accounts together take money from the pool. */
package org.tallystick.engine.collusion;
