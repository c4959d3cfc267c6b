// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.log.DeadlineMarks.Deadline;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.store.Store;

/** Logs once in each process that spaces wait for {@code takeOverExpiry}. Used by one round at a time. */
final class TakeOverAdvice {

    private static final int PAGE = 500;
    private static final int PAGES = 10;

    private final Store store;
    private final DeadlineMarks own;

    /* for each stamp, the time at which the search goes on */
    private final Map<Integer, Long> positions = new HashMap<>();

    private boolean hasReportedOverdue;
    private boolean hasReported;

    TakeOverAdvice(Store store, DeadlineMarks own) {
        this.store = store;
        this.own = own;
    }

    /** Takes the earliest deadline of a stamp that this process does not serve, and looks at a portion of those that have passed. */
    void searchOverdue(Deadline earliest) {
        long from = positions.getOrDefault(earliest.stamp(), earliest.dueMillis());
        long upTo = own.now() - OtherStamps.GRACE_MILLIS;
        for (int pages = 0; pages < PAGES && from <= upTo && !hasReportedOverdue && !own.isTakenOver(""); pages++) {
            List<Deadline> page = DeadlineMarks.between(store, earliest.stamp(), from, upTo, PAGE);
            reportWaiting(page);
            from = page.size() < PAGE
                    ? upTo + 1
                    : Math.max(from + 1, page.get(PAGE - 1).dueMillis());
            positions.put(earliest.stamp(), from);
        }
    }

    /* An old mark stays in a space that was taken over or written again, but that space has a deadline of ours too. */
    private void reportWaiting(List<Deadline> overdue) {
        List<String> spaces = overdue.stream()
                .map(each -> each.mark().space())
                .distinct()
                .filter(space -> !own.isTakenOver(space))
                .toList();
        Map<String, Store.Head> heads = spaces.isEmpty() ? Map.of() : store.heads(spaces);
        for (String space : spaces) {
            if (!heads.getOrDefault(space, Store.Head.NONE).hasStamp(own.stamp)) {
                hasReportedOverdue = true;
                log(
                        "data may be overdue in some spaces, such as ''{0}''. Its deadline was stored by an older release, or under a timeToLive"
                                + " that this process does not have, so the data stays until its space is opened.",
                        space);
                return;
            }
        }
    }

    /** Reports a space whose last commit has stored no deadline for our settings. */
    void reportUnstamped(String space) {
        if (!hasReported) {
            log(
                    "some spaces, such as ''{0}'', were written by an older release or with other settings."
                            + " A new or changed timeToLive or forgetAfter applies to them only when they are opened.",
                    space);
        }
    }

    private void log(String finding, String space) {
        hasReported = true;
        Diagnostics.LOGGER.log(
                own.hasTimesToLive ? Level.WARNING : Level.INFO,
                finding + " If these spaces belong to this service, name their prefix in takeOverExpiry(...)",
                space);
    }
}
