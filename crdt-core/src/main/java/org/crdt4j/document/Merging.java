// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import org.jspecify.annotations.Nullable;

/**
 * What the annotations of a component, or a policy, declare about how it merges.
 *
 * @param byKey the kind of the map if the component merges by key; the other two then apply to its values
 * @param kind the declared kind
 * @param id the name of the id if it is a list that merges by id
 */
record Merging(
        @Nullable MapKind byKey,
        @Nullable Kind kind,
        @Nullable String id) {}
