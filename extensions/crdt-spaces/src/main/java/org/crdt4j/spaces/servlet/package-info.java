// SPDX-License-Identifier: Apache-2.0
/** Serves spaces and editors in a servlet container: Tomcat, Jetty, Undertow, Spring Boot. It needs Jakarta WebSocket 2.1 or newer. */
@NullMarked
package org.crdt4j.spaces.servlet;

import org.jspecify.annotations.NullMarked;
