// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a document in existence whose record has only nulls and empty parts, so that it is found.
 *
 * <p>Such a document gets an empty field of one of its components, which every release reads as that null or empty part. A write that clears
 * the last fields empties a register instead of removing it. That adds no event, so it does not outlast a concurrent deletion.
 *
 * @param policy maps the outermost record
 */
record Presence(Policy<?> policy) {

    /** The empty field for a record that has only optional records. Release 0.4.0 leaves this name out of JSON, as that of a note. */
    static final Field MARK = new Field(Copies.noteOf("@written"), Kind.MULTI_VALUE);

    /** Adds an empty field after a write, if the document has no field. */
    void ensureIn(Document root) {
        if (!root.isVacant()) {
            return;
        }
        policy.components().stream()
                .filter(Component::mayHaveEmptyField)
                .findFirst()
                .ifPresentOrElse(component -> touch(component, root), () -> root.updateField(MARK, empty -> {}));
    }

    /** Returns whether the register of a component has to stay when the write of a record clears it. */
    boolean dependsOn(Component component, Document root, Object record) {
        return component.equals(firstRegisterIn(root))
                && !hasLastingField(root)
                && Contents.areSame(policy.absent(1), record);
    }

    private boolean hasLastingField(Document root) {
        return policy.components().stream().anyMatch(component -> !component.mayBeCleared() && isIn(component, root));
    }

    private @Nullable Component firstRegisterIn(Document root) {
        return policy.components().stream()
                .filter(component -> component.field().kind() == Kind.REGISTER
                        && component.mayHaveEmptyField()
                        && isIn(component, root))
                .findFirst()
                .orElse(null);
    }

    private static boolean isIn(Component component, Document root) {
        return component.field().isIn(List.of(root), component.storedNames());
    }

    private static void touch(Component component, Document root) {
        Place place =
                Place.all(root, List.of(List.of()), component.storedNames()).get(0);
        if (component.field().compound() instanceof ListForm) {
            new StoredItems(place).touch();
        } else {
            place.touch(component.field().kind());
        }
    }
}
