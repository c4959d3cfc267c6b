// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.List;
import java.util.Map;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.error.LimitExceededException;
import org.jspecify.annotations.Nullable;

/** The changes of one transaction in a document. Immutable. */
public final class YChange {

    private static final RichTextChange NONE = new RichTextChange(new TextChange(List.of()), List.of());

    private static final byte[] EMPTY_UPDATE = {0, 0};

    private final byte[] update;
    private final boolean local;

    /* null if they exceed the ReportSize */
    private final @Nullable List<YTypeChange> types;

    private final Map<Long, Integer> clocks;
    private final boolean isDeletion;

    YChange(byte[] update, boolean local, @Nullable List<YTypeChange> types, Map<Long, Integer> clocks) {
        this(update, local, types, clocks, false);
    }

    private YChange(
            byte[] update,
            boolean local,
            @Nullable List<YTypeChange> types,
            Map<Long, Integer> clocks,
            boolean isDeletion) {
        this.isDeletion = isDeletion;
        this.clocks = Map.copyOf(clocks);
        this.update = update;
        this.local = local;
        this.types = types == null ? null : List.copyOf(types);
    }

    static YChange deletion(@Nullable List<YTypeChange> types) {
        return new YChange(EMPTY_UPDATE, false, types, Map.of(), true);
    }

    /**
     * Returns whether the whole document was {@linkplain ReplicatedYDocument#delete deleted}. Then {@link #types} has the removal of all
     * content and {@link #update} is empty; later updates belong to a new document.
     *
     * @return false for an edit
     */
    public boolean isDeletion() {
        return isDeletion;
    }

    /**
     * Returns the change for other peers.
     *
     * @return an update for {@link YDocument#apply} or {@code Y.applyUpdate}
     */
    public byte[] update() {
        return update.clone();
    }

    /**
     * Returns whether the change was made locally.
     *
     * @return false if it is an update of a peer, or a deletion
     */
    public boolean isLocal() {
        return local;
    }

    /**
     * Returns where the change begins. A peer whose state vector has at most this clock for one of the clients has not received the change.
     *
     * @return the clock of the first new element of each client with new elements, as in a state vector
     */
    public Map<Long, Integer> clocks() {
        return clocks;
    }

    /**
     * Returns the shared types whose value has changed.
     *
     * @return a change for each of them
     * @throws LimitExceededException if the change comes from a peer, and describing it would take more than a sixteenth of the heap; read the
     *     document instead
     */
    public List<YTypeChange> types() {
        if (types == null) {
            throw new LimitExceededException("describing this change takes more than " + ReportSize.LIMIT
                    + " bytes of heap: read the document instead");
        }
        return types;
    }

    /**
     * Returns the changes of a text.
     *
     * @param name the name of the text in the document
     * @return the change, empty if the text has not changed
     * @throws LimitExceededException as {@link #types} does
     */
    public RichTextChange text(String name) {
        return types().stream()
                .filter(type -> type.path().equals(List.of(name)))
                .map(YTypeChange::text)
                .findFirst()
                .orElse(NONE);
    }

    @Override
    public String toString() {
        return types == null ? "a change of " + update.length + " bytes" : types.toString();
    }
}
