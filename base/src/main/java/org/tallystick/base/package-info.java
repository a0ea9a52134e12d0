/** Threads, files, addresses and JVM flags, for all of Tallystick's modules. Not an API. */
package org.tallystick.base;
