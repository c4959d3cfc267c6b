// SPDX-License-Identifier: Apache-2.0
/** What exists only for older nodes. Each class says for which versions. */
@NullMarked
package org.crdt4j.net.compat;

import org.jspecify.annotations.NullMarked;
