// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

/** The value that the applications of these tests store. */
public record Order(String id, String item) {}
