// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client of all networks that have none of their own. It has threads and cannot be closed, so there is only one. A lack of heap can
 * end its selector thread, and it then neither connects nor says so. In that case it is replaced. Thread-safe.
 */
final class SharedHttpClient {

    private static @Nullable HttpClient client;

    /* empty if the JDK names that thread differently */
    private static List<Thread> selectors = List.of();

    private SharedHttpClient() {}

    static synchronized HttpClient get() {
        if (client == null || !selectors.stream().allMatch(Thread::isAlive)) {
            List<Thread> before = allSelectors();
            HttpClient created = HttpClient.newHttpClient();
            selectors = allSelectors().stream()
                    .filter(thread -> !before.contains(thread))
                    .toList();
            client = created;
        }
        return client;
    }

    static synchronized List<Thread> selectors() {
        return selectors;
    }

    /* A new thread joins the group of the thread that creates it. */
    private static List<Thread> allSelectors() {
        Thread[] threads = new Thread[2 * Thread.activeCount() + 16];
        return Arrays.stream(threads, 0, Thread.enumerate(threads))
                .filter(thread -> thread.getName().matches("HttpClient-\\d+-SelectorManager"))
                .toList();
    }
}
