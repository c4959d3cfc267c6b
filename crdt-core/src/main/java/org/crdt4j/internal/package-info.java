// SPDX-License-Identifier: Apache-2.0
/**
 * What the other packages share below the level of CRDTs: collections, the reflection on Java records and Kotlin
 * classes, and the copying and tracking of mutable values such as beans and arrays. This package is not exported.
 */
@NullMarked
package org.crdt4j.internal;

import org.jspecify.annotations.NullMarked;
