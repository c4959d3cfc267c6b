// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * The record that a write is being compared with. A part of it can differ from what is stored for two reasons: a change has arrived since
 * it was read, and has to stay, or a constructor has corrected the stored value, and the write has to start from that value. Not thread-safe.
 */
final class ComparedCopy {

    /** One component of one record of the copy. */
    private static final class Part {
        private final Policy<?> policy;
        private final List<List<String>> paths;
        private final Component component;
        private final @Nullable Object value;
        private @Nullable Boolean isCurrent;

        Part(Policy<?> policy, List<List<String>> paths, Component component, @Nullable Object value) {
            this.policy = policy;
            this.paths = paths;
            this.component = component;
            this.value = value;
        }
    }

    private final Document root;

    /* the component that is being compared, followed by those that enclose it */
    private final Deque<Part> parts = new ArrayDeque<>(4);

    ComparedCopy(Document root) {
        this.root = root;
    }

    /** Runs the comparison of a component that has a value in the copy, and whose record is stored under one of some paths. */
    void within(
            Policy<?> policy,
            List<List<String>> paths,
            Component component,
            @Nullable Object value,
            Runnable comparison) {
        parts.push(new Part(policy, paths, component, value));
        try {
            comparison.run();
        } finally {
            parts.pop();
        }
    }

    /** Returns whether a read would give the component that is being compared, or one around it, the same value as the copy has. */
    boolean isCurrent() {
        return parts.stream().anyMatch(this::isCurrent);
    }

    private boolean isCurrent(Part part) {
        if (part.isCurrent == null) {
            int depth = part.paths.get(0).size() + 1;
            Object present = ProtectedValue.orFault(() -> part.policy.valueOf(
                    part.component, part.policy.readOrRefusal(Place.documentsAt(root, part.paths), depth)));
            part.isCurrent = Contents.areSame(present, part.value);
        }
        return part.isCurrent;
    }
}
