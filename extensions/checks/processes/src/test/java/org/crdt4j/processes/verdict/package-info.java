// SPDX-License-Identifier: Apache-2.0
/** Collects what the processes and the faults of a round have done, and judges the final content of the database by it. */
package org.crdt4j.processes.verdict;
