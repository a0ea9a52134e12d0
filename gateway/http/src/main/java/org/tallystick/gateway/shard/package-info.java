/** One gateway over several shards: which of them a request goes to, and how their answers are united. */
package org.tallystick.gateway.shard;
