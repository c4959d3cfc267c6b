// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.logging.Level
import java.util.logging.Logger

private val LOG = Logger.getLogger("org.crdt4j.kotlin")

/** Returns a receiver for the failures that no caller waits for. */
@JvmSynthetic
internal fun logging(message: String): (Throwable) -> Unit = { failure -> LOG.log(Level.WARNING, message, failure) }
