/** Shared by Tallystick's own servers and tools. It may change in any release. */
package org.tallystick.client.internal;
