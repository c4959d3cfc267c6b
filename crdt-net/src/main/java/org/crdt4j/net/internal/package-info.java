// SPDX-License-Identifier: Apache-2.0
/** Collections that the packages of this module share. Not exported. */
@NullMarked
package org.crdt4j.net.internal;

import org.jspecify.annotations.NullMarked;
