// SPDX-License-Identifier: Apache-2.0
/** The reads and writes that the request threads of a service make. */
@NullMarked
package org.crdt4j.benchmarks.service;

import org.jspecify.annotations.NullMarked;
