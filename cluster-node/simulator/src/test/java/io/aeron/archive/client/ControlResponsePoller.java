package io.aeron.archive.client;

import io.aeron.Subscription;

/** Stand-in: names the stream of the archive's answers. */
public record ControlResponsePoller(Subscription subscription) {}
