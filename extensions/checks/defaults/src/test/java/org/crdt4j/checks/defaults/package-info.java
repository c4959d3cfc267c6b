// SPDX-License-Identifier: Apache-2.0
/**
 * Faults of PostgreSQL in real time, in processes that set no timeout beyond those of the manual. A {@code Scene} has the database and its
 * {@code Address}. Each {@code Server} is a process that runs an {@code Application}, and prints its {@code Ledger}.
 */
package org.crdt4j.checks.defaults;
