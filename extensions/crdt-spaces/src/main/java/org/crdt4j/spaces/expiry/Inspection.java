// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.store.Store;

/**
 * Follows the feed, and finds the spaces whose last commit has stored no deadline for our settings. An earlier release has written them, or
 * a process with other settings. They become due only if the application has named their prefix. It loads no space.
 */
final class Inspection {

    /** How many spaces become due in one step. */
    static final int SPACES = 50;

    static final long STEP_PAUSE_MILLIS = TimeUnit.SECONDS.toMillis(1);

    /* Reading the feed costs a write for each space that has changed since, so this is rare where little is expected to expire. */
    private static final long PAUSE_MILLIS = TimeUnit.SECONDS.toMillis(10);
    private static final long PAUSE_WITHOUT_TIMES_TO_LIVE_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private static final int PAGE = 1_000;
    private static final int PAGES = 5;

    private final Store store;
    private final DeadlineMarks marks;
    private final TakeOverAdvice advice;

    Inspection(Store store, DeadlineMarks marks, TakeOverAdvice advice) {
        this.advice = advice;
        this.store = store;
        this.marks = marks;
    }

    /** Goes on from the position of a turn, and notes there how far it has come and when to go on. */
    void step(Turn turn, long now) {
        turn.inspectAt = now + STEP_PAUSE_MILLIS;
        int left = SPACES;
        for (int pages = 0; pages < PAGES; pages++) {
            List<Store.Changed> page = store.feed(turn.feedPosition, PAGE);
            for (Store.Changed changed : page) {
                if (changed.head().position() > 0 && !changed.head().hasStamp(marks.stamp)) {
                    if (!marks.isTakenOver(changed.space())) {
                        advice.reportUnstamped(changed.space());
                    } else if (left-- == 0) {
                        return;
                    } else {
                        marks.add(store, changed.space(), changed.head().generation(), marks.now());
                    }
                }
                turn.feedPosition = changed.position();
            }
            if (page.size() < PAGE) {
                turn.inspectAt = now + pauseMillis(marks);
                return;
            }
        }
    }

    static long pauseMillis(DeadlineMarks marks) {
        return marks.hasTimesToLive ? PAUSE_MILLIS : PAUSE_WITHOUT_TIMES_TO_LIVE_MILLIS;
    }
}
