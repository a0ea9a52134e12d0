package org.tallystick.archive.segment;

/** What a segment notes about the file of one table. The checksum is the CRC-32C of the whole file. */
public record TableFile(long rows, long checksum, TableIndex index) {}
