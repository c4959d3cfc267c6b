// SPDX-License-Identifier: Apache-2.0
/** Starts and controls the processes, the databases and the connections between them. All listen on free ports of the loopback interface. */
package org.crdt4j.processes.cluster;
