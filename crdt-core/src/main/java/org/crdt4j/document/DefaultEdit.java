// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;

/**
 * An edit that stores a default which the record already reads from an absent field.
 *
 * <p>Like every update, it outlasts a concurrent removal. So in a record that exists, it runs only beside another update of that record. A
 * write that changes nothing, or only removes something, then does not bring a removed record back.
 *
 * @param edit stores the default
 */
record DefaultEdit(Runnable edit) implements Runnable {

    @Override
    public void run() {
        edit.run();
    }

    /** Turns the edits from an index on into edits of defaults. */
    static void markAll(List<Runnable> edits, int first) {
        edits.subList(first, edits.size()).replaceAll(DefaultEdit::new);
    }

    /** Returns whether the edits from an index on only store defaults. */
    static boolean areAll(List<Runnable> edits, int first) {
        return edits.subList(first, edits.size()).stream().allMatch(DefaultEdit.class::isInstance);
    }

    /**
     * Lets the defaults of an existing record depend on its other edits. Those of a new record are left to the enclosing one.
     *
     * @param paths the paths under which the record can be stored
     * @param first the index of the first of its edits
     */
    static void tieToUpdates(Document root, List<List<String>> paths, List<Runnable> edits, int first) {
        List<Runnable> own = edits.subList(first, edits.size());
        List<Runnable> defaults =
                own.stream().filter(DefaultEdit.class::isInstance).toList();
        if (!defaults.isEmpty() && exists(root, paths)) {
            own.removeIf(DefaultEdit.class::isInstance);
            root.addAfterUpdates(edits, first, () -> defaults.forEach(Runnable::run));
        }
    }

    private static boolean exists(Document root, List<List<String>> paths) {
        return paths.get(0).isEmpty()
                ? !root.isVacant()
                : !Place.documentsAt(root, paths).isEmpty();
    }
}
