/** The benchmark of shards. */
package org.tallystick.perf.shard;
