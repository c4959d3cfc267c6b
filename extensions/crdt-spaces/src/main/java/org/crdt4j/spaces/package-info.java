// SPDX-License-Identifier: Apache-2.0
/**
 * Data by user, team or document, kept in a database and loaded on use. Start with {@link org.crdt4j.spaces.Spaces}.
 */
@NullMarked
package org.crdt4j.spaces;

import org.jspecify.annotations.NullMarked;
