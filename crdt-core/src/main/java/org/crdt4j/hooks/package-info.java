// SPDX-License-Identifier: Apache-2.0
/**
 * What a replica or a codec passes to the types through their internal methods: what compaction may drop, how leases go on, who may hold
 * rights, and the histories of classes. The contracts in {@code crdt} name these, so they lie below them. This package is not exported.
 */
@NullMarked
package org.crdt4j.hooks;

import org.jspecify.annotations.NullMarked;
