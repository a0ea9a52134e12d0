/** Faults of processes, network, names and disks, made in a cluster on this machine while a flow runs through it. */
package org.tallystick.flow.fault;
