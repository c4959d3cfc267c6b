// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.FutureTask;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class ObjectLockTest {

    /** Waking the readers can run out of heap after the lock was released. */
    @Test
    void readerThatIsNotWoken_goesOn_andStaysInterrupted() throws Exception {
        ObjectLock lock = new ObjectLock() {};
        assertTrue(lock.close());
        FutureTask<Boolean> read = new FutureTask<>(() -> {
            Thread.currentThread().interrupt();
            lock.awaitLeave();
            return Thread.interrupted() && lock.enter();
        });
        Thread reader = new Thread(read);
        reader.setDaemon(true);
        reader.start();
        Await.until("the reader waits", () -> reader.getState() == Thread.State.TIMED_WAITING);

        assertTrue(lock.release());

        assertTrue(read.get());
    }
}
