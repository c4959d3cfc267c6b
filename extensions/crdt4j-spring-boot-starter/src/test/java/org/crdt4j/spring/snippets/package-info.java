// SPDX-License-Identifier: Apache-2.0
/** The code on extensions/docs/spring-boot.md. */
package org.crdt4j.spring.snippets;
