/** Money between shards: the relay that delivers it, and the audit that adds it up. */
package org.tallystick.client.relay;
