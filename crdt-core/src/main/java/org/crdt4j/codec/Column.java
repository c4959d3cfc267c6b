// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.crdt4j.annotation.CheckReturnValue;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Clashes;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.StandaloneMerge;
import org.jspecify.annotations.Nullable;

/**
 * Keeps objects of one type in a binary column, or in the values of a key-value store. Get it from {@link Codec#column}.
 *
 * <pre>{@code
 * var carts = codec.column(AddWinsSet.<String>type(), "eu-database");
 * byte[] next = carts.update(row, cart -> cart.add("tea"));
 * byte[] both = carts.merge(next, sameCartInUs); // the row of the other region
 * Set<String> items = carts.read(both).value();
 * }</pre>
 *
 * <p>The bytes of a row hold a random replica ID for this object at this <b>place</b>, which is the database or job that writes. So a row does
 * not grow with each request, and it can be merged with the rows of other places. Bytes from another place get a new replica ID here. <b>A merge can lose
 * changes unless these conditions hold:</b>
 *
 * <ul>
 *   <li>A row has one writer at a time, and the result of {@link #update} or {@link #merge} replaces that row or is discarded. A second row
 *       at the same place is made with {@link #copy}.
 *   <li>Bytes and deltas are passed on only after their commit.
 *   <li>Each place has its own name, and gets a new one after a backup is restored or a failover has lost commits.
 * </ul>
 *
 * <p>Each method takes null for a row that is still empty, and also takes the bytes of {@link Codec#save}. {@link Codec#load} and {@link
 * Codec#mergeInto} read a row too. A row has a checksum and describes the registered classes in it. A damaged row is refused with a {@link
 * org.crdt4j.error.CorruptDataException}. One of another type, or whose classes would be read wrongly, is refused with an {@link
 * org.crdt4j.error.IncompatibleTypeException}. The {@link Limits} of the codec apply to the state. The entries of an {@code ExpiringMap}
 * whose lease has ended are not shown.
 *
 * <p>No method changes the arrays that it is given. Immutable and thread-safe.
 *
 * <p>Renaming a place loses no change, but each switch between two names adds a replica ID to a row. A lost change that you repeat under
 * the new name counts twice wherever the earlier rows were merged.
 *
 * @param <T> the class of the objects
 */
public final class Column<T extends Crdt<?, ?>> {

    private final Codec codec;
    private final CrdtType<T, ?, ?> type;
    private final String placeName;
    private final long place;

    Column(Codec codec, CrdtType<T, ?, ?> type, String place) {
        if (Objects.requireNonNull(place, "place").trim().isEmpty()) {
            throw new IllegalArgumentException("the place needs a name, such as that of the database");
        }
        this.codec = codec;
        this.type = Objects.requireNonNull(type, "type");
        this.placeName = place;
        this.place = Row.hashOfPlace(place);
    }

    /**
     * Changes the object of a row, and returns the bytes that replace the row.
     *
     * @param change calls methods of the object, and must not keep it
     * @throws IllegalArgumentException if the class of an application value is not registered
     */
    @CheckReturnValue
    public byte[] update(byte @Nullable [] row, Consumer<? super T> change) {
        Objects.requireNonNull(change, "change");
        Row stored = parse(row);
        Row.Writer writer = stored.writerAt(place);
        if (writer == null) {
            writer = new Row.Writer(place, ReplicaContext.forOneObject().replica());
        }
        T object = open(stored, writer.replicaId());
        change.accept(object);
        Delta<?> state = object.state();
        /* An application may put the same empty bytes into many rows, so they have no replica ID yet. */
        return codec.encodeRow(type, state, state.isBottom() ? null : writer, stored.isFromSave(), stored.classes());
    }

    /** Returns the object of a row, or an empty one for null. It is an independent copy, whose changes do not reach the row. */
    @CheckReturnValue
    public T read(byte @Nullable [] row) {
        return open(parse(row), null);
    }

    /**
     * Adds the changes of other bytes to a row, and returns the bytes that replace that row.
     *
     * <p>Removals are changes too, so merge only copies of the same object. To move the content of another object here, such as a guest's
     * cart, add its values with {@link #update}.
     *
     * <p>If the other bytes have changes that this row has made and no longer has, the log warns once for each place and type. The merge
     * brings them back, unless the row has used their numbers again.
     *
     * @param row the row that is being written, which keeps its replica ID
     * @param other another row of any place, or the bytes of {@link Codec#save}, {@link Codec#saveSince} or an encoded delta
     * @throws org.crdt4j.error.DuplicateReplicaException if the two are found to have different changes under one replica ID; {@link
     *     org.crdt4j.crdt.Mergeable#merge} says when that can be seen
     */
    @CheckReturnValue
    public byte[] merge(byte @Nullable [] row, byte @Nullable [] other) {
        Row mine = parse(row);
        Row theirs = parse(other);
        Crdt<?, ?> object = codec.load(type, mine, null);
        Delta<?> arriving = codec.stateOf(type, theirs);
        if (mine.mayClashWith(theirs)) {
            Clashes.check(object.state(), arriving);
        }
        Row.Writer writer = mine.writerAt(place);
        if (writer != null
                && !writer.equals(theirs.writer())
                && LostCommits.areIn(arriving, object, writer.replicaId())) {
            LostCommits.warnOnce(placeName, type.name());
        }
        StandaloneMerge.join(object, arriving);
        return codec.encodeRow(
                type,
                object.state(),
                writer,
                mine.isFromSave() || theirs.isFromSave(),
                mine.classes().with(theirs.classes()));
    }

    /**
     * Returns the bytes for further rows with the same content. Each of these gets its own replica ID with its first update. They share
     * their history with the original, as a fork does: a later merge counts that history once, and applies the removals of both.
     */
    @CheckReturnValue
    public byte[] copy(byte @Nullable [] row) {
        Row stored = parse(row);
        return codec.encodeRow(type, codec.stateOf(type, stored), null, stored.isFromSave(), stored.classes());
    }

    /**
     * Returns the replica ID of a row at the place that wrote it, to which a {@code BoundedCounter} can transfer rights.
     *
     * @return the replica ID; empty until {@link #update} has returned the row with some content
     */
    public Optional<ReplicaId> identityOf(byte @Nullable [] row) {
        return Optional.ofNullable(parse(row).writer()).map(Row.Writer::replicaId);
    }

    private T open(Row row, @Nullable ReplicaId replicaId) {
        return codec.load(type, row, replicaId);
    }

    private Row parse(byte @Nullable [] row) {
        return row == null
                ? new Row(null, false, codec.rowClasses().none(), codec.encodeAs(type, type.bottom()))
                : Row.parse(row, codec.rowClasses());
    }
}
