// SPDX-License-Identifier: Apache-2.0
/**
 * A {@link org.crdt4j.replica.Replica} and its {@link org.crdt4j.net.node.GossipNode}, {@link org.crdt4j.spaces.Spaces} and a cache as beans of a Spring Boot application.
 * The properties {@code crdt4j.*} configure them; a bean that implements one of the interfaces here sets what the properties do not have.
 */
@NullMarked
package org.crdt4j.spring;

import org.jspecify.annotations.NullMarked;
