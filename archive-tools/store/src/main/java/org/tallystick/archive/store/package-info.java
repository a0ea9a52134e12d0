/** Databases that keep the rows, each row once: DuckDB and PostgreSQL. */
package org.tallystick.archive.store;
