// SPDX-License-Identifier: Apache-2.0
/**
 * The indexes of tables, their live pages, and the listing of a table. Nothing here is stored or sent. docs/guide/indexes.md says what
 * applications can rely on, and docs/internals/design/replica.md gives the reasons.
 *
 * <p>A change takes this path:
 *
 * <ol>
 *   <li>The writer only notes a name in the {@code TableImage}. The store reports each name before its object is added, changed, replaced or
 *       removed, so merges, expiry and the rewind of a device need no code here.
 *   <li>The next reader freezes the noted documents, a portion for each hold of the lock, in {@code TableImages}. The last portion gives a
 *       version of the table at one moment: an immutable tree of {@code RecordVersion}s by name.
 *   <li>An {@code IndexState} is an immutable function of such a tree and an {@code IndexDefinition}. An {@code IndexEdit} leads from one state
 *       to that of any other version, without the lock. So the state that {@code TableIndexes} keeps is only a cache. A transaction is one more
 *       version, in {@code TransactionTables}, and a rollback needs no code.
 *   <li>The {@code LivePages} of an index have one call in the queue of the listeners, which reads the index like any other reader.
 * </ol>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The functions of the application run on the thread of a reader. They run under the replica's lock only if that reader holds it already.
 *   <li>A thread that holds the replica's lock never waits for one that runs such a function.
 *   <li>No state refers to its definition, or to the functions of the application. The replica holds a definition weakly, and frees the state
 *       with it.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.index;

import org.jspecify.annotations.NullMarked;
