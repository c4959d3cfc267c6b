// SPDX-License-Identifier: Apache-2.0
/** Texts and trees beside those of Loro and Yjs, which run in Node.js. */
@NullMarked
package org.crdt4j.benchmarks.documents;

import org.jspecify.annotations.NullMarked;
