// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.Differences;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.spaces.SpaceChange;
import org.crdt4j.spaces.Spaces;

/** Follows {@code Spaces.changes} as an application does that keeps an index. At rest, the index must have every change. Thread-safe. */
final class FeedReader {
    private static final int PAGE = 4;
    private static final int MAX_PAGES = 50;

    private final Map<String, Set<String>> index = new HashMap<>();
    private long position;

    synchronized void read(Spaces spaces) {
        for (int page = 0; page < MAX_PAGES; page++) {
            List<SpaceChange> changes = spaces.changes(position, PAGE);
            for (SpaceChange change : changes) {
                if (change.position() <= position) {
                    Reports.violation(Promise.FEED, change + " came after position " + position);
                }
                if (!AbandonedCarts.isOne(change.space())) {
                    index.put(change.space(), Content.JOURNAL.ids(spaces.space(change.space())));
                }
                position = change.position();
            }
            if (changes.size() < PAGE) {
                return;
            }
        }
    }

    synchronized Optional<String> missed(SpaceName space, Content content) {
        List<String> missed = Differences.firstNotIn(content.ids(), index.getOrDefault(space.name(), Set.of()));
        return missed.isEmpty() ? Optional.empty() : Optional.of("the feed has not reported " + missed);
    }
}
