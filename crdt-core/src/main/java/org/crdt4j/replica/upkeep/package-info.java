// SPDX-License-Identifier: Apache-2.0
@NullMarked
package org.crdt4j.replica.upkeep;

import org.jspecify.annotations.NullMarked;
