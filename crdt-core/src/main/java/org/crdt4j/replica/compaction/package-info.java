// SPDX-License-Identifier: Apache-2.0
@NullMarked
package org.crdt4j.replica.compaction;

import org.jspecify.annotations.NullMarked;
