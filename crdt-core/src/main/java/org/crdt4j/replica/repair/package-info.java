// SPDX-License-Identifier: Apache-2.0
@NullMarked
package org.crdt4j.replica.repair;

import org.jspecify.annotations.NullMarked;
