// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

/** A version of a table with its index. */
record Indexed<I>(TableVersion version, I index) {}
