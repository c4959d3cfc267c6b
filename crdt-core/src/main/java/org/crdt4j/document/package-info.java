// SPDX-License-Identifier: Apache-2.0
/**
 * Records that several replicas can edit. A {@link org.crdt4j.document.Document} is a tree of named fields, each with its own {@linkplain
 * org.crdt4j.document.Kind kind}, such as a register, a counter, a set, a text or a nested document. Changes of different fields are
 * independent.
 *
 * <p>Access single fields by path ({@link org.crdt4j.document.Place}), or all fields as a Java record. Its components can have annotations:
 * {@link org.crdt4j.document.MergeAs} sets how a component is joined, {@link org.crdt4j.document.OrElse} its value while the field is
 * absent. {@link org.crdt4j.document.MergeByKey} merges a map key by key, and {@link org.crdt4j.document.MergeById} a list of records item
 * by item.
 */
@NullMarked
package org.crdt4j.document;

import org.jspecify.annotations.NullMarked;
