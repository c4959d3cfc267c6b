// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sketch;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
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
 * A set that can tell whether an element was possibly added (Bloom filter): addresses seen before, keys worth looking up in a store.
 *
 * <p>An added element, also one added concurrently at another replica, is always found once its delta has arrived. Other elements are
 * rarely found: with the {@linkplain #type expected number of elements}, at the rate for which the filter was created, and more often
 * beyond that number. {@link #falsePositiveRate} returns the current rate. Elements cannot be removed; if you need that, use a set. {@link
 * #value} estimates the number of different elements, within a few hundredths unless the filter is overfull.
 *
 * <p>Deltas may arrive in any order, late and repeatedly. Adding, lookups, and joining a delta of one element take O(hashes), regardless of
 * the size; joining a state takes O(bits). The state takes as much memory as its bits, about 1.2 bytes for each expected element at a rate
 * of 1 %, half as much again at 0.1 %, and less at first; a delta of one element takes a few bytes for each hash. The elements that a peer
 * lacks cannot be determined, so it gets the whole state. Needs the library hash4j, see the package. Not thread-safe.
 *
 * <p>Bloom, "Space/Time Trade-offs in Hash Coding with Allowable Errors", 1970; Kirsch, Mitzenmacher, "Less Hashing, Same Performance:
 * Building a Better Bloom Filter", 2006; Swamidass, Baldi, "Mathematical Correction for Fingerprint Similarity Measures to Improve Chemical
 * Retrieval", 2007, for the number of elements.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class BloomFilter extends Sketch implements Mergeable<BloomFilter>, SerializableObject {

    /* The state is a set of bits, and the join is their union. */

    static final String NAME = "bloom-filter";

    private static final Pattern FULL_NAME = Pattern.compile(NAME + "\\(([1-9]\\d{1,8}),([1-9]\\d?)\\)");
    private static final double MIN_RATE = 1e-9;
    private static final double GREATEST_RATE = 0.5;
    private static final double LN_2 = Math.log(2);

    private final BloomShape filter;

    private BloomFilter(BloomShape filter) {
        super(filter);
        this.filter = filter;
    }

    /**
     * Creates an empty filter.
     *
     * @param expectedInsertions see {@link #type}
     * @param falsePositiveRate see {@link #type}
     * @throws org.crdt4j.error.IncompatibleTypeException if the library hash4j is missing
     */
    public BloomFilter(long expectedInsertions, double falsePositiveRate) {
        this(shapeFor(expectedInsertions, falsePositiveRate));
    }

    /**
     * Returns a type. Filters with different numbers of bits or hashes have different types and cannot be joined; the name of the type
     * contains both numbers.
     *
     * @param expectedInsertions the expected number of different elements, from 1; limited by the maximum size of 2^28 bits, which is 28
     * million elements at 1 %
     * @param falsePositiveRate the proportion of other elements that are then found too, from 0.000000001 to 0.5
     */
    public static LatticeType<BloomFilter, Marks, ValueChange<Long>> type(
            long expectedInsertions, double falsePositiveRate) {
        return type(shapeFor(expectedInsertions, falsePositiveRate));
    }

    private static LatticeType<BloomFilter, Marks, ValueChange<Long>> type(BloomShape shape) {
        return new LatticeType<>(
                shape.typeName(), Marks.none(shape), replicaContext -> new BloomFilter(shape), Marks.format(shape));
    }

    @Override
    public CrdtType<BloomFilter, ?, ?> crdtType() {
        return type(filter);
    }

    @Override
    public BloomFilter merge(BloomFilter other) {
        return Mergeable.super.merge(other);
    }

    private static BloomShape shapeFor(long expectedInsertions, double falsePositiveRate) {
        if (expectedInsertions < 1) {
            throw new IllegalArgumentException("at least 1 insertion must be expected, not " + expectedInsertions);
        }
        if (!(MIN_RATE <= falsePositiveRate && falsePositiveRate <= GREATEST_RATE)) {
            throw new IllegalArgumentException("the false-positive rate must be from " + MIN_RATE + " to "
                    + GREATEST_RATE + ", not " + falsePositiveRate);
        }
        double words = Math.ceil(-Math.log(falsePositiveRate) * expectedInsertions / (LN_2 * LN_2) / Long.SIZE);
        if (words * Long.SIZE > BloomShape.MAX_BITS) {
            throw new IllegalArgumentException("a filter for " + expectedInsertions + " elements at a rate of "
                    + falsePositiveRate + " would take more than " + BloomShape.MAX_BITS
                    + " bits: expect fewer elements or allow a higher rate");
        }
        int hashes = Math.max(1, (int) Math.round(-Math.log(falsePositiveRate) / LN_2));
        return new BloomShape((int) (words * Long.SIZE), hashes);
    }

    /**
     * Returns the type with a given name, as used in messages.
     *
     * @param name the name, for instance {@code bloom-filter(9600,7)}: 9,600 bits, 7 of which are set for each element
     * @return the type, empty if the name has another form or its parameters are out of range
     */
    public static Optional<LatticeType<BloomFilter, Marks, ValueChange<Long>>> named(String name) {
        Matcher matcher = FULL_NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int bits = Integer.parseInt(matcher.group(1));
        int hashes = Integer.parseInt(matcher.group(2));
        return bits % Long.SIZE != 0 || bits > BloomShape.MAX_BITS || hashes > BloomShape.MAX_HASHES
                ? Optional.empty()
                : Optional.of(type(new BloomShape(bits, hashes)));
    }

    /**
     * Returns whether a text was possibly added.
     *
     * @param element the text
     * @return false if it was certainly not added, as far as it is known here
     */
    public boolean mightContain(String element) {
        return hasAllMarks(ElementHash.of(Objects.requireNonNull(element, "element")));
    }

    /**
     * Returns whether a number was possibly added.
     *
     * @param element the number
     * @return false if it was certainly not added, as far as it is known here
     */
    public boolean mightContain(long element) {
        return hasAllMarks(ElementHash.of(element));
    }

    /**
     * Returns whether an identifier was possibly added.
     *
     * @param element the identifier
     * @return false if it was certainly not added, as far as it is known here
     */
    public boolean mightContain(UUID element) {
        return hasAllMarks(ElementHash.of(Objects.requireNonNull(element, "element")));
    }

    /**
     * Returns whether a byte array was possibly added.
     *
     * @return false if it was certainly not added, as far as it is known here
     */
    public boolean mightContain(byte[] element) {
        return hasAllMarks(ElementHash.of(Objects.requireNonNull(element, "element")));
    }

    /**
     * Returns the proportion of absent elements that are found nevertheless, with the current number of elements.
     *
     * @return the expected rate, from 0 to 1
     */
    public double falsePositiveRate() {
        double filled = -Math.expm1(-(double) value() * filter.hashes() / filter.bits());
        return Math.pow(filled, filter.hashes());
    }

    @Override
    Sketch emptyCopy() {
        return new BloomFilter((BloomShape) shape());
    }

    @JsonCreator
    private static BloomFilter fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
