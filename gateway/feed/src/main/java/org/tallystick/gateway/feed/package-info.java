/** The feed process. It reads the event stream, and gives each reader what its key may see. It has no truth of its own. */
package org.tallystick.gateway.feed;
