/** Immutable directories of Parquet files, one file for each table: how they are written, read and chosen for a query. */
package org.tallystick.archive.segment;
