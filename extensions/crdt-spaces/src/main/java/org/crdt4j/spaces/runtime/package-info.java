// SPDX-License-Identifier: Apache-2.0
/**
 * What the parts of open spaces share: their options ({@code Settings}), and their counters and warnings ({@code Diagnostics}).
 */
@NullMarked
package org.crdt4j.spaces.runtime;

import org.jspecify.annotations.NullMarked;
