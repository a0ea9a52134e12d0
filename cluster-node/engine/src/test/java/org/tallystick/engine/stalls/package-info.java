/** The search for stalls: what is the most that one trader can make an entry of the log cause? */
package org.tallystick.engine.stalls;
