// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sketch;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * An estimate of the number of different elements that were added (distinct count, HyperLogLog, UltraLogLog): visitors, addresses, articles
 * sold.
 *
 * <p>An element counts once, regardless of how often and at which replicas it is added, also concurrently. Elements cannot be removed; if
 * you need that, use a set. Up to {@code max(32, 2^precision / 64)} different elements are counted exactly, except for hash collisions,
 * which affect one pair in a hundred million. Beyond that, the standard error is {@code 0.79 / sqrt(2^precision)}: 1.2 % for 12, the
 * default, and 0.31 % for 16. About two of three estimates are within one standard error, and nearly all within three. The estimate may
 * decrease a little while elements are added, especially where the exact count ends. It is valid for up to 10^18 elements.
 *
 * <p>Deltas may arrive in any order, late and repeatedly. Adding, and joining a delta of one element, take O(1). Joining a state takes
 * O(2^precision), and so does an estimate after a change; with an observer, each change needs one. The state takes {@code 2^precision}
 * bytes, 4 KiB for 12, and less at first; a delta of one element takes a few bytes. The elements that a peer lacks cannot be determined, so
 * it gets the whole state. Needs the library hash4j, see the package. Not thread-safe.
 *
 * <p>Flajolet, Fusy, Gandouet, Meunier, "HyperLogLog", 2007; Ertl, "UltraLogLog: A Practical and More Space-Efficient Alternative to
 * HyperLogLog for Approximate Distinct Counting", 2024.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class DistinctCount extends Sketch implements Mergeable<DistinctCount>, SerializableObject {

    /* A register holds the greatest value of the elements assigned to it, and two bits for the two values below it. Both only grow, and the
     * join combines each register. An element always has the same value, so it does not count twice. */

    static final String NAME = "distinct-count";

    private static final Pattern FULL_NAME = Pattern.compile(NAME + "\\(([1-9]\\d?)\\)");
    private static final int DEFAULT_PRECISION = 12;
    private static final double ERROR_OF_ONE_REGISTER = 0.79;

    private DistinctCount(LogLogShape shape) {
        super(shape);
    }

    /** Creates an empty sketch with the precision of {@link #type()}. */
    public DistinctCount() {
        this(DEFAULT_PRECISION);
    }

    /**
     * Creates an empty count.
     *
     * @param precision see {@link #type(int)}
     * @throws org.crdt4j.error.IncompatibleTypeException if the library hash4j is missing
     */
    @JsonIgnore // Jackson would pass the count that it has written
    public DistinctCount(int precision) {
        this(shapeFor(precision));
    }

    /** Returns the type with a precision of 12: 4 KiB, and a standard error of 1.2 %. */
    public static LatticeType<DistinctCount, Marks, ValueChange<Long>> type() {
        return type(DEFAULT_PRECISION);
    }

    /**
     * Returns a type. Counts of different precision have different types and cannot be joined.
     *
     * @param precision from 4 to 18; each additional unit halves the square of the error and doubles the memory
     */
    public static LatticeType<DistinctCount, Marks, ValueChange<Long>> type(int precision) {
        return type(shapeFor(precision));
    }

    private static LatticeType<DistinctCount, Marks, ValueChange<Long>> type(LogLogShape shape) {
        return new LatticeType<>(
                shape.typeName(), Marks.none(shape), replicaContext -> new DistinctCount(shape), Marks.format(shape));
    }

    @Override
    public CrdtType<DistinctCount, ?, ?> crdtType() {
        return type((LogLogShape) shape());
    }

    @Override
    public DistinctCount merge(DistinctCount other) {
        return Mergeable.super.merge(other);
    }

    private static LogLogShape shapeFor(int precision) {
        if (!isPossible(precision)) {
            throw new IllegalArgumentException("the precision must be from " + LogLogShape.MIN_PRECISION + " to "
                    + LogLogShape.MAX_PRECISION + ", not " + precision);
        }
        return new LogLogShape(precision);
    }

    private static boolean isPossible(int precision) {
        return LogLogShape.MIN_PRECISION <= precision && precision <= LogLogShape.MAX_PRECISION;
    }

    /**
     * Returns the type with a given name, as used in messages.
     *
     * @param name the name, for instance {@code distinct-count(12)}
     * @return the type, empty if the name has another form or its precision is out of range
     */
    public static Optional<LatticeType<DistinctCount, Marks, ValueChange<Long>>> named(String name) {
        Matcher matcher = FULL_NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int precision = Integer.parseInt(matcher.group(1));
        return isPossible(precision) ? Optional.of(type(precision)) : Optional.empty();
    }

    /**
     * Returns the relative standard error; about two of three estimates are closer to the true number.
     *
     * @return the standard error, for instance 0.012
     */
    public double standardError() {
        return ERROR_OF_ONE_REGISTER / Math.sqrt(shape().bytes());
    }

    @Override
    Sketch emptyCopy() {
        return new DistinctCount((LogLogShape) shape());
    }

    @JsonCreator
    private static DistinctCount fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
