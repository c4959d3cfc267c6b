// SPDX-License-Identifier: Apache-2.0
/** Labels for the API of the library. */
@NullMarked
package org.crdt4j.annotation;

import org.jspecify.annotations.NullMarked;
