// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.crdt4j.replica.LateChange;
import org.springframework.context.ApplicationEventPublisher;

/** Publishes each {@link LateChange} as an application event, and counts them. Thread-safe. */
final class LateChangeEvents implements Consumer<LateChange> {

    private final ApplicationEventPublisher publisher;
    private final LongAdder count = new LongAdder();

    LateChangeEvents(ApplicationEventPublisher publisher) {
        this.publisher = publisher;
    }

    @Override
    public void accept(LateChange change) {
        count.increment();
        publisher.publishEvent(change);
    }

    long count() {
        return count.sum();
    }
}
