// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import static org.crdt4j.testing.Await.until;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.net.http.HttpClient;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class SharedHttpClientTest {

    @Test
    void aClientWhoseThreadHasEndedIsReplaced() {
        HttpClient first = SharedHttpClient.get();
        assertSame(first, SharedHttpClient.get());
        List<Thread> selectors = SharedHttpClient.selectors();
        assertFalse(selectors.isEmpty(), "this JDK names the thread of its HTTP client differently");

        selectors.forEach(Thread::interrupt);
        until("the thread has ended", () -> selectors.stream().noneMatch(Thread::isAlive));

        HttpClient second = SharedHttpClient.get();
        assertNotSame(first, second);
        assertSame(second, SharedHttpClient.get());
    }
}
