// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.replica.message.Message;
import org.jspecify.annotations.Nullable;

/** One object while the queue is issued again. It gets all its edits in their order. Not thread-safe. */
sealed interface ObjectReplay permits StoreReplay, OperationsReplay, UnchangedReplay {

    /** Takes the next edit as its user has made it, given the events of its entry. */
    Edit take(CausalContext events, Message.Part part);

    /** Empties the present state, for the entries of the next piece of work that is set aside. */
    void beginPiece();

    /** Records that the following edits were made on an empty object, as those of the next part of {@link JoinedWork} are. */
    default void endPart() {}

    /** What one entry does to the object. */
    interface Edit {

        /** Returns the edit as it would be on the present state. That state does not change before the result is kept. */
        Issued issue(Lane lane);

        /** Records that the waiting entries go on without this edit. */
        void leaveOut(boolean isHeldBack);

        /** Returns an event of each later edit that removes content of this one, which is held back. */
        default List<Dot> removers() {
            return List.of();
        }

        /** Whether this edit keeps its time if it is issued after those that a lane has. */
        default boolean canFollow(Lane lane) {
            return true;
        }

        /** Lets this edit keep the content that its removers remove, because they follow it. */
        default void keepWhole() {}

        /** Records that this edit belongs to work that has returned, and so is older than the other edits before it. */
        default void markAsReturned() {}
    }

    /**
     * An edit on the present state.
     *
     * @param part null if nothing is left of it
     * @param needed events of the entries without which it has no meaning
     * @param isPossible false if its type cannot give it new numbers. The part then has the edit as it was made
     * @param hasLostContent whether later edits have removed some of its content
     * @param keep joins it into the present state
     */
    record Issued(
            Message.@Nullable Part part, List<Dot> needed, boolean isPossible, boolean hasLostContent, Runnable keep) {

        /** Returns an edit with the content that it had, and with a number of a lane. */
        static Issued asMade(Message.Part part, Lane lane, List<Dot> needed, boolean isPossible, Runnable keep) {
            Message.Part numbered = new Message.Part(part.previous(), lane.endOf(part, lane.last()), part.row());
            return new Issued(numbered, needed, isPossible || lane.keepsNumbers, false, keep);
        }
    }
}
