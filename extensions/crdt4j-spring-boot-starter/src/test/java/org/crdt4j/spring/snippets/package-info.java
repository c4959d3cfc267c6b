// SPDX-License-Identifier: Apache-2.0
/** The code on docs/extensions/spring-boot.md. */
package org.crdt4j.spring.snippets;
