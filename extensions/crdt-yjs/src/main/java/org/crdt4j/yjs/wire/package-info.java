// SPDX-License-Identifier: Apache-2.0
/** The binary formats of Yjs: numbers, values, JSON, and the fields of an update in both versions. Not exported. */
@NullMarked
package org.crdt4j.yjs.wire;

import org.jspecify.annotations.NullMarked;
