// SPDX-License-Identifier: Apache-2.0
/**
 * What the processes write, and how a copy of it is checked. Each change is one transaction that also adds its own description to a
 * journal in the same space. The right value of every other object follows from that journal, in any copy and at any time.
 */
package org.crdt4j.processes.model;
