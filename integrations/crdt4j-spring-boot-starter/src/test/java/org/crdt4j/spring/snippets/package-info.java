// SPDX-License-Identifier: Apache-2.0
/** The code on docs/integrations/spring-boot.md. */
package org.crdt4j.spring.snippets;
