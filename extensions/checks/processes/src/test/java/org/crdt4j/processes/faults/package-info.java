// SPDX-License-Identifier: Apache-2.0
/** The faults of a round. Each is a method that causes its trouble and ends it again, while the traffic goes on. */
package org.crdt4j.processes.faults;
