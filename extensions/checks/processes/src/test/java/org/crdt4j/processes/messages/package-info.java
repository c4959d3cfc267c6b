// SPDX-License-Identifier: Apache-2.0
/** What the controller of a round and the processes under test tell each other, through arguments and the standard streams. */
package org.crdt4j.processes.messages;
