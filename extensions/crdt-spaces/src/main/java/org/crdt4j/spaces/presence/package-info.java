// SPDX-License-Identifier: Apache-2.0
/** How servers tell each other who is present, for clients and for editors alike. It is exported only to {@code crdt-yjs}. */
@NullMarked
package org.crdt4j.spaces.presence;

import org.jspecify.annotations.NullMarked;
