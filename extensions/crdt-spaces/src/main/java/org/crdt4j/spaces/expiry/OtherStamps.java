// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.log.DeadlineMarks.Deadline;
import org.crdt4j.spaces.log.ExpirySettings;
import org.crdt4j.spaces.store.Store;

/** Finds the deadlines that were stored under other settings, and decides which of them this process serves. Used by one round at a time. */
final class OtherStamps {

    /** A process with the very settings of a deadline gets this long to serve it, before another one serves or reports it. */
    static final long GRACE_MILLIS = TimeUnit.SECONDS.toMillis(5);

    private final Store store;
    private final DeadlineMarks own;
    private final KnownSettings known;
    private final TakeOverAdvice advice;
    private List<DeadlineMarks> served = List.of();
    private long searchAt;

    OtherStamps(Store store, DeadlineMarks own, KnownSettings known, TakeOverAdvice advice) {
        this.store = store;
        this.own = own;
        this.known = known;
        this.advice = advice;
    }

    /** Returns the marks of the settings that share a time to live with ours, or have none. */
    List<DeadlineMarks> served() {
        return served;
    }

    /** Searches the store at the first call, and then as often as the feed is inspected. It takes two queries for each stamp. */
    void searchIfDue(long now) {
        if (!Turn.hasCome(searchAt, now)) {
            return;
        }
        known.add(own.settings); // a restore may have lost them
        List<DeadlineMarks> found = new ArrayList<>();
        for (Deadline earliest : DeadlineMarks.earliestOfEachStamp(store)) {
            if (earliest.stamp() != own.stamp) {
                Optional<ExpirySettings> settings = known.of(earliest.stamp()).filter(this::isServed);
                if (settings.isPresent()) {
                    found.add(own.under(settings.get()));
                } else {
                    advice.searchOverdue(earliest);
                }
            }
        }
        served = found;
        searchAt = now + Inspection.pauseMillis(own);
    }

    private boolean isServed(ExpirySettings settings) {
        return !settings.hasTimesToLive() || settings.sharedWith(own.settings).hasTimesToLive();
    }
}
