// SPDX-License-Identifier: Apache-2.0
/** Replacements for the parts of the JDK that Android lacks at API 26. The package is exported only to {@code crdt-spaces}. */
@NullMarked
package org.crdt4j.platform;

import org.jspecify.annotations.NullMarked;
