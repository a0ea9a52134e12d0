package io.aeron;

/** Stand-in: the stream from the consensus module to its service. */
public abstract class ConcurrentPublication extends Publication {}
