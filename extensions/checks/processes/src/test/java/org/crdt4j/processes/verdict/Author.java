// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.verdict;

/**
 * One start of a process.
 *
 * @param member the server or the device, which outlasts the process
 */
public record Author(String name, String member, boolean isServer) {}
