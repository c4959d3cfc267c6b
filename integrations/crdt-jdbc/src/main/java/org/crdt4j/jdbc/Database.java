// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

/** The databases in which spaces can be kept. */
public enum Database {
    /** PostgreSQL, for any number of processes on any hosts. */
    POSTGRESQL,

    /** SQLite, for the processes of one host. */
    SQLITE
}
