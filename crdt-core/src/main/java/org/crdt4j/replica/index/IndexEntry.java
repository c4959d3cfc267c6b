// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record in an index. It is removed by the keys that it had, so a function that gives others the next time cannot leave it behind.
 *
 * @param record what the order compares; null if the index has none, or the record is unreadable
 * @param keys empty if the record is unreadable
 */
record IndexEntry<I, R>(
        I id, RecordVersion version, @Nullable R record, List<?> keys) {}
