// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
 * record.
 */
final class Corrections {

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
        arguments = valuesOf(edited);
    }

    /**
     * Returns the rebased edit of each component, or null for one that is written as usual.
     *
     * @param documents those that store the record
     */
    static List<@Nullable Rebased> of(
            Policy<?> policy, List<Document> documents, int depth, Object shown, Object edited) {
        List<@Nullable Rebased> edits =
                Arrays.asList(new @Nullable Rebased[policy.components().size()]);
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

    private @Nullable Rebased ofComponent(int index, Object present) {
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
        Rebased least = null;
        for (Rebase.Extent extent : Rebase.Extent.values()) {
            Rebased edit = new Rebase(extent, isCurrent).of(component.field(), stored, before, after, viewOf(index));
            if (!isCurrent || givesEdited(index, component.valueWith(edit.result()))) {
                return edit;
            }
            least = least == null ? edit : least;
        }
        return least;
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
        List<@Nullable Object> values = valuesOf(shown);
        return content -> {
            values.set(index, component.valueWith(content));
            return policy.construct(values).map(component::contentIn).orElse(null);
        };
    }

    private List<@Nullable Object> valuesOf(Object record) {
        List<@Nullable Object> values = new ArrayList<>();
        policy.components().forEach(component -> values.add(component.get(record)));
        return values;
    }
}
