/** How the threads of nodes, clients and gateways sleep until there is work, and wake each other. */
package org.tallystick.codecs.wake;
