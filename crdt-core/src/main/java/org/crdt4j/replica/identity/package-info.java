// SPDX-License-Identifier: Apache-2.0
@NullMarked
package org.crdt4j.replica.identity;

import org.jspecify.annotations.NullMarked;
