// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.Article;
import org.crdt4j.replica.objects.ObjectContext;
import org.jspecify.annotations.Nullable;

/** What replicas say to each other. Transport-free: each message can be lost, doubled, late or out of order. */
public sealed interface Message {

    /**
     * "This is what I have."
     *
     * @param version all events up to here, on every object
     * @param fingerprint of what is visible there
     * @param settled whether the sender has nothing beyond its version
     * @param reply whether it answers a digest, so that it does not provoke another
     */
    record Digest(VersionVector version, Fingerprint fingerprint, boolean settled, boolean reply) implements Message {}

    /**
     * "Have you got what I have?" Takes the place of a digest of which the version would be long; who has something else answers with its own
     * digest. The sender has nothing beyond its version.
     *
     * @param fingerprint of the version, and of what is visible there
     */
    record Check(Fingerprint fingerprint) implements Message {}

    /**
     * "Tell me what I lack."
     *
     * @param version all events that the sender has
     * @param scan whether to compare everything, whatever the versions say
     * @param list whether dots that are left out have to be listed, because a summary of them did not do
     * @param beyond what the sender has {@link EventsAhead} its version; then it wants the few events in between as they were pushed, if they are
     *     still kept. Null if it wants rows
     */
    record Pull(
            VersionVector version,
            boolean scan,
            boolean list,
            @Nullable CausalContext beyond) implements Message {

        public Pull(VersionVector version, boolean scan, boolean list) {
            this(version, scan, list, null);
        }

        public Pull(VersionVector version, boolean scan) {
            this(version, scan, false);
        }
    }

    /**
     * One object, as it is where the row comes from.
     *
     * @param name the object
     * @param type the name of its type
     * @param clock up to which event of each origin it reflects everything
     * @param leftOut what the receiver may keep though it is not in the content: all live dots that it has; dots that are not live any more may
     *     be among them if the receiver has seen their removal
     * @param content the encoded content
     * @param summary of the live dots that are not in the content, if they are too many to be listed
     * @param floor up to where all events are reflected on the object as well, though neither the clock nor the header may say so, see {@link
     *     ObjectContext}; empty if the receiver knows it
     */
    @SuppressWarnings("ArrayRecordComponent") // rows are carriers; nobody compares them
    record Row(
            String name,
            String type,
            VersionVector clock,
            CausalContext leftOut,
            byte[] content,
            @Nullable DotSummary summary,
            VersionVector floor) {

        public Row(String name, String type, VersionVector clock, CausalContext leftOut, byte[] content) {
            this(name, type, clock, leftOut, content, null, VersionVector.empty());
        }

        public Row with(DotSummary leftOutInShort) {
            return new Row(name, type, clock, leftOut, content, leftOutInShort, floor);
        }

        /** The same with the dots that are left out listed. */
        public Row listing(CausalContext leftOutDots) {
            return new Row(name, type, clock, leftOutDots, content, null, floor);
        }

        /** The same with a floor. */
        public Row above(VersionVector newFloor) {
            return new Row(name, type, clock, leftOut, content, summary, newFloor);
        }

        /** The refusal, if the object is of another type here. */
        public IncompatibleTypeException incompatible(CrdtType<?, ?, ?> present) {
            return new IncompatibleTypeException("'" + name + "' is " + Article.with(present.name()) + " here, and "
                    + Article.with(type) + " at the peer: give one of them another name");
        }

        /** The row of a push, which has a delta as content. */
        public static Row fresh(String name, CrdtType<?, ?, ?> type, byte[] content) {
            return new Row(name, type.name(), VersionVector.empty(), CausalContext.empty(), content);
        }
    }

    /** Names one answer to a pull. */
    record AnswerId(ReplicaId sender, long number) {}

    /**
     * "This will be a long answer." Nothing depends on it: it is for people who wait.
     *
     * @param answer which answer, or scan
     * @param header the sender's version when it began
     * @param objects how many objects it is about, at least one
     */
    record Outline(AnswerId answer, VersionVector header, int objects) implements Message {}

    /**
     * Some rows of an answer.
     *
     * @param answer which answer
     * @param index which of its messages, from 0
     * @param header the sender's version when the answer began
     * @param rows the rows
     * @param links which of them were changed together, null if the sender knows of none
     */
    record Rows(
            AnswerId answer,
            int index,
            VersionVector header,
            List<Row> rows,
            @Nullable AtomicGroups links) implements Message {

        public Rows(AnswerId answer, int index, VersionVector header, List<Row> rows) {
            this(answer, index, header, rows, null);
        }

        /** The same message with other rows. */
        public Rows with(List<Row> others) {
            return new Rows(answer, index, header, others, links);
        }
    }

    /**
     * A piece of a row that is too large for one message. What the pieces of a row leave out, and what they contain, is united; then it is
     * a row like any other. A piece changes nothing before all of them are there.
     *
     * @param whole names the row
     * @param index which of its pieces, from 0
     * @param total of how many pieces the row consists; 0 in all but the last one
     * @param header the sender's version when the row was made
     * @param row the piece: its clock covers the dots in it, that of the last piece is the object's
     * @param closing of the last piece: the row's place in an answer, which it takes when all pieces are joined. That is {@link Rows}, or the
     *     {@link RangeRows} of a range with this one name, without rows; null if it has none
     */
    record Piece(
            AnswerId whole,
            int index,
            int total,
            VersionVector header,
            Row row,
            @Nullable Message closing) implements Message {

        public Piece(AnswerId whole, int index, VersionVector header, Row row) {
            this(whole, index, 0, header, row, null);
        }

        public boolean isLast() {
            return total > 0;
        }
    }

    /**
     * Which rows of a message were changed together, from a sender that knows of any such events.
     *
     * @param since the version for which the rows were chosen: to whoever has not seen that, they may be a part only
     * @param events the events that the rows have in common
     */
    record AtomicGroups(VersionVector since, List<AtomicEvents.Event> events) {}

    /**
     * The end of an answer: whoever has joined all of it, and had seen at least what it was made for, has everything up to the header.
     *
     * @param answer which answer
     * @param total of how many {@link Rows} it consists
     * @param since the version for which it was made
     * @param header the sender's version when the answer began
     * @param beyond the events beyond that version for which it was made: objects on which the receiver had everything were left out
     * @param isRepeatable whether messages of it that were lost can be asked for {@link Again}
     */
    record Advance(
            AnswerId answer,
            int total,
            VersionVector since,
            VersionVector header,
            CausalContext beyond,
            boolean isRepeatable)
            implements Message {

        public Advance(AnswerId answer, int total, VersionVector since, VersionVector header) {
            this(answer, total, since, header, CausalContext.empty(), false);
        }

        /** Whether the first release can read it. */
        boolean isPlain() {
            return beyond.isEmpty() && !isRepeatable;
        }
    }

    /**
     * "These messages of your answer have not come."
     *
     * @param answer which answer
     * @param indexes the places of the messages in it, from 0
     */
    record Again(AnswerId answer, List<Integer> indexes) implements Message {}

    /** A fresh event. */
    sealed interface Fresh extends Message, FreshEvent {

        @Override
        default Fresh written() {
            return this;
        }

        /** What it is on each object. */
        List<Part> parts();

        @Override
        default long length() {
            return parts().stream()
                    .mapToLong(part -> part.row().content().length)
                    .sum();
        }
    }

    /**
     * Fresh events once more, for whoever has missed them.
     *
     * @param events the events, at least one
     */
    record Events(List<Fresh> events) implements Message {}

    /**
     * A fresh event on one object.
     *
     * @param origin whose event
     * @param first its first number
     * @param last its last number
     * @param previous the origin's event on this object before
     * @param row the object's name and type, and the delta as content; the clock is empty
     */
    record Push(ReplicaId origin, long first, long last, long previous, Row row) implements Fresh {

        @Override
        public List<Part> parts() {
            return List.of(new Part(previous, last, row));
        }

        @Override
        public long length() {
            return row.content().length;
        }
    }

    /**
     * A fresh event on several objects, for which it is one or none.
     *
     * @param origin whose event
     * @param first its first number
     * @param last its last number
     * @param parts what it is on each object, at least two
     */
    record AtomicPush(ReplicaId origin, long first, long last, List<Part> parts) implements Fresh {

        public AtomicEvents.Event event() {
            return new AtomicEvents.Event(
                    origin, last, parts.stream().map(part -> part.row.name()).toList());
        }
    }

    /**
     * What an event is on one object.
     *
     * @param previous the origin's event on this object before
     * @param last the last of its numbers that is for this object
     * @param row as in a {@link Push}
     */
    record Part(long previous, long last, Row row) {}

    /**
     * A part of a scan: names from {@code low} up to, and without, {@code high}.
     *
     * @param answer which scan
     * @param low the first name
     * @param high the name after the last, empty for the end
     * @param header the sender's version when the scan began
     * @param round 0 for a scan; else the objects are compared by content, of replicas that differ and should not, see {@link
     *     Reconciliation}
     */
    record Range(AnswerId answer, String low, String high, VersionVector header, int round) {

        public Range(AnswerId answer, String low, String high, VersionVector header) {
            this(answer, low, high, header, 0);
        }

        public boolean isComparison() {
            return round > 0;
        }
    }

    /**
     * "Of this range I have this."
     *
     * @param range the range
     * @param floor up to where events may have left the sender's index
     * @param fingerprint of all objects in the range
     */
    record RangeDigest(Range range, VersionVector floor, Fingerprint fingerprint) implements Message {}

    /**
     * "Of this range I have something else: send it."
     *
     * @param range the range
     */
    record RangePull(Range range) implements Message {}

    /**
     * All objects of a range: what is not listed is empty as far as the sender has seen.
     *
     * @param range the range
     * @param floor up to where events may have left the sender's index
     * @param seen the sender's version when it made this message
     * @param rows the rows; some of them may be of objects outside of the range, which were changed together with others inside
     * @param links which of them were changed together, null if the sender knows of none
     */
    record RangeRows(
            Range range,
            VersionVector floor,
            VersionVector seen,
            List<Row> rows,
            @Nullable AtomicGroups links) implements Message {

        public RangeRows(Range range, VersionVector floor, VersionVector seen, List<Row> rows) {
            this(range, floor, seen, rows, null);
        }

        /** The rows, each with the floor of all; the receiver's version may cover that anyway. */
        public List<Row> rowsAbove(VersionVector version) {
            return version.covers(floor)
                    ? rows
                    : rows.stream().map(row -> row.above(floor.join(row.floor))).toList();
        }
    }

    /**
     * What a replica keeps beside objects and messages; never sent.
     *
     * @param openings how often it was opened before
     * @param lastEvent the number of its last event
     * @param received all events that are reflected on every object
     * @param floor up to where events may have left the index
     */
    record Mark(long openings, long lastEvent, CausalContext received, VersionVector floor) implements Message {

        /** The same for a later incarnation, which has made no event yet. */
        public Mark ofPredecessor() {
            return new Mark(openings, 0, received, floor);
        }
    }
}
