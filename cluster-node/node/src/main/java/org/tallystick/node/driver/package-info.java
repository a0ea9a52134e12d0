/** The media driver of a node on its machine: shared memory, sockets, host names, threads. Access to private parts of Aeron. */
package org.tallystick.node.driver;
