// SPDX-License-Identifier: Apache-2.0
/**
 * A client of spaces on Android, from API 26. {@link org.crdt4j.android.AndroidStore} keeps the spaces in Android's SQLite, {@link
 * org.crdt4j.android.OkHttpNetwork} reaches the server, and {@link org.crdt4j.android.AppSpaces} opens and loads them off the main thread.
 */
@NullMarked
package org.crdt4j.android;

import org.jspecify.annotations.NullMarked;
