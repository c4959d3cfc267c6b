// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

public record Order(String id, String item, int amount) {}
