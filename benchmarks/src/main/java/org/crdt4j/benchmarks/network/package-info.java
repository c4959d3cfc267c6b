// SPDX-License-Identifier: Apache-2.0
/** The rate and the latency of two nodes on real sockets, beside a bare socket. */
@NullMarked
package org.crdt4j.benchmarks.network;

import org.jspecify.annotations.NullMarked;
