// SPDX-License-Identifier: Apache-2.0
/**
 * The demo of {@link org.crdt4j.examples.service.Service}: two nodes, their queues, the traffic and the page. None of this has to be copied.
 *
 * <p>Both nodes run in one process and gossip over sockets. Their directories and the outbox are deleted at the end. Only browsers on the
 * same machine can open the page.
 */
@NullMarked
package org.crdt4j.examples.servicedemo;

import org.jspecify.annotations.NullMarked;
