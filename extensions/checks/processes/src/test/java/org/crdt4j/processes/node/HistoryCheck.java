// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.List;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.history.Revision;
import org.crdt4j.spaces.history.SpaceHistory;

/** Checks the history of a space. */
final class HistoryCheck {
    private static final int SAMPLES = 4;

    private HistoryCheck() {}

    /** Names the present version after a confirmed change, and returns whether that version has it. */
    static boolean label(Space space, String id) {
        space.history().label(id);
        return Content.JOURNAL.ids(space.history().at(id)).contains(id);
    }

    /** The space must be at rest. */
    static void run(Space space) {
        SpaceHistory history = space.history();
        List<Revision> newestFirst = history.revisions(Integer.MAX_VALUE);
        for (int index = 0; index < newestFirst.size(); index++) {
            Revision revision = newestFirst.get(index);
            boolean isInOrder = revision.number() == newestFirst.size() - index
                    && (index == 0
                            || !revision.time()
                                    .isAfter(newestFirst.get(index - 1).time()));
            require(isInOrder, space, revision + " is out of order");
        }
        require(
                Content.of(history.latest()).equals(Content.ofLive(space)),
                space,
                "the latest version is not the content");
        if (!space.name().equals(SpaceName.IMPORTED.name())) { // an import may take several revisions
            for (int index = 0; index < newestFirst.size() - 1; index += 1 + newestFirst.size() / SAMPLES) {
                checkRevision(space, newestFirst.get(index));
            }
        }
    }

    private static void checkRevision(Space space, Revision revision) {
        Content before = Content.of(space.history().at(revision.number() - 1));
        Content after = Content.of(space.history().at(revision.number()));
        require(after.problems().isEmpty(), space, "after " + revision + ", " + after.problems());
        require(after.ids().containsAll(before.ids()), space, revision + " drops changes");
        require(
                after.ids().equals(before.ids()) || revision.objects().contains(Content.JOURNAL.name()),
                space,
                revision + " does not name the journal, which it has changed");
    }

    private static void require(boolean condition, Space space, String problem) {
        if (!condition) {
            Reports.violation(Promise.HISTORY, "in " + space.name() + ", " + problem);
        }
    }
}
