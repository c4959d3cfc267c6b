// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a write has to change if the constructor of its record shows other values than the stored ones.
 *
 * <p>A write compares the edited record with the one that was shown, and applies the difference to the stored fields. That goes wrong if a
 * constructor has sorted a list, lower-cased its items, or raised an end to its start. So the edit of such a component is {@linkplain Rebase
 * rebased} on its stored value. The corrections themselves are not stored, since they could beat a concurrent edit, and two replicas
 * would double the items that they both rewrite. The exception is a correction without which the constructor would not give the edited
 * record. A register then gets it with the time of the stored value, so that each concurrent assignment wins. A stored element, item or
 * character that the application has not changed is never written again, since that would undo a concurrent removal of it.
 */
final class Corrections {

    /**
     * The rebased edit of a component.
     *
     * @param whole what has to be written
     * @param withoutCorrections the part that the application has changed; null if no corrected value is stored beside it
     */
    record Edit(Rebased whole, @Nullable Rebased withoutCorrections) {}

    private final Policy<?> policy;
    private final List<Document> documents;
    private final int depth;
    private final Object shown;
    private final Object edited;

    /* The constructor makes the edited record of these. Each rebased component replaces its own. */
    private final List<@Nullable Object> arguments;

    private Corrections(Policy<?> policy, List<Document> documents, int depth, Object shown, Object edited) {
        this.policy = policy;
        this.documents = documents;
        this.depth = depth;
        this.shown = shown;
        this.edited = edited;
        arguments = policy.valuesIn(edited);
    }

    /**
     * Returns the rebased edit of each component, or null for one that is written as usual.
     *
     * @param documents those that store the record
     */
    static List<@Nullable Edit> of(Policy<?> policy, List<Document> documents, int depth, Object shown, Object edited) {
        List<@Nullable Edit> edits =
                Arrays.asList(new @Nullable Edit[policy.components().size()]);
        Object present = Contents.areSame(shown, edited) || documents.stream().allMatch(Document::isEmpty)
                ? null
                : ProtectedValue.orFault(() -> policy.read(documents, depth).orNull());
        if (present != null && policy.type().isInstance(present)) {
            Corrections corrections = new Corrections(policy, documents, depth, shown, edited);
            for (int index = 0; index < edits.size(); index++) {
                if (policy.components().get(index).isCorrected()) {
                    edits.set(index, corrections.ofComponent(index, present));
                }
            }
        }
        return edits;
    }

    private @Nullable Edit ofComponent(int index, Object present) {
        Component component = policy.components().get(index);
        if (!(component.read(documents, depth) instanceof Read.Value read) || read.is(component.get(present))) {
            return null;
        }
        Object before = component.contentIn(shown);
        Object after = component.contentIn(edited);
        boolean isCurrent = Contents.areSame(before, component.contentIn(present));
        boolean isUnchanged = Contents.areSame(before, after);
        if (isWrittenAsUsual(component, isUnchanged)
                || (isUnchanged && (!isCurrent || givesEdited(index, read.orNull())))) {
            return null;
        }
        Object stored = component.content(read.orNull());
        String subject = component + " of " + documents.get(0).description();
        Rebased least = null;
        for (Rebase.Extent extent : Rebase.Extent.values()) {
            Rebased edit =
                    new Rebase(extent, isCurrent, subject).of(component.field(), stored, before, after, viewOf(index));
            if (!isCurrent || givesEdited(index, component.valueWith(edit.result()))) {
                return new Edit(edit, extent == Rebase.Extent.VALUES ? least : null);
            }
            least = least == null ? edit : least;
        }
        return new Edit(Objects.requireNonNull(least), null);
    }

    /* A write stores what a constructor has supplied for an absent field, and it keeps a value that this version cannot show. */
    private boolean isWrittenAsUsual(Component component, boolean isUnchanged) {
        Kind kind = component.field().kind();
        if (kind == Kind.REGISTER && component.field().hasUnknownValueIn(documents, component.storedNames())) {
            return true;
        }
        return !component.hasContentIn(documents) && (!isUnchanged || kind == Kind.REGISTER);
    }

    /* Keeps the argument for the later components if the constructor still makes the edited record. */
    private boolean givesEdited(int index, @Nullable Object argument) {
        Object earlier = arguments.set(index, argument);
        boolean gives = Contents.areSame(policy.construct(arguments).orElse(null), edited);
        if (!gives) {
            arguments.set(index, earlier);
        }
        return gives;
    }

    private UnaryOperator<@Nullable Object> viewOf(int index) {
        Component component = policy.components().get(index);
        List<@Nullable Object> values = policy.valuesIn(shown);
        return content -> {
            values.set(index, component.valueWith(content));
            return policy.construct(values).map(component::contentIn).orElse(null);
        };
    }
}
