/** One gateway over several shards: which of them a request goes to, and how their responses are merged. */
package org.tallystick.gateway.shard;
