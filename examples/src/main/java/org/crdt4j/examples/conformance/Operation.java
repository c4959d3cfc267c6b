// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import org.crdt4j.causality.HybridTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * An operation of a case.
 *
 * <p>Arguments are plain values: {@link String}, {@link Boolean}, {@link BigInteger}, {@link java.math.BigDecimal} for numbers that are not
 * whole, unmodifiable {@link List} and {@link java.util.Map}, and {@link Values#NULL}.
 *
 * @param name its name
 * @param arguments its arguments
 * @param time the explicit time, null if the case has none; the times of a case keep the order of its {@code ts}, not their distance
 */
public record Operation(
        String name, List<Object> arguments, @Nullable HybridTimestamp time) {

    /** Creates an operation with a copy of the arguments. */
    public Operation {
        Objects.requireNonNull(name, "name");
        arguments = List.copyOf(arguments);
    }

    /**
     * Returns an argument.
     *
     * @param index its index, from 0
     * @throws MalformedCaseException if it is missing
     */
    public Object value(int index) {
        if (index >= arguments.size()) {
            throw new MalformedCaseException(name + " needs an argument " + (index + 1) + ": " + this);
        }
        return arguments.get(index);
    }

    /**
     * Returns an argument as text.
     *
     * @param index its index, from 0
     * @throws MalformedCaseException if it is missing or not a text
     */
    public String text(int index) {
        if (value(index) instanceof String text) {
            return text;
        }
        throw new MalformedCaseException("argument " + (index + 1) + " must be a text: " + this);
    }

    /**
     * Returns an argument as the key of a map. The keys of JSON objects are texts, so other values are converted to their JSON text.
     *
     * @param index its index, from 0
     * @throws MalformedCaseException if it is missing
     */
    public String key(int index) {
        return value(index) instanceof String text ? text : Values.show(value(index));
    }

    /**
     * Returns an argument as a whole number of any size.
     *
     * @param index its index, from 0
     * @throws MalformedCaseException if it is missing or not a whole number
     */
    public BigInteger number(int index) {
        if (value(index) instanceof BigInteger number) {
            return number;
        }
        throw new MalformedCaseException("argument " + (index + 1) + " must be a whole number: " + this);
    }

    /**
     * Returns the only argument as an amount.
     *
     * @return the amount, 1 without an argument
     * @throws MalformedCaseException if it is not a whole number
     * @throws ArithmeticException if it does not fit into a {@code long}
     */
    public long amount() {
        return arguments.isEmpty() ? 1 : number(0).longValueExact();
    }

    /**
     * Returns an argument as an operation on a nested object, {@code {type, op, args}}, with the time of this operation.
     *
     * @param index its index, from 0
     * @throws MalformedCaseException if it is missing or malformed
     */
    public Nested nested(int index) {
        Fields fields = new Fields("argument " + (index + 1) + " of " + name, value(index));
        String type = fields.text("type");
        Operation operation = new Operation(fields.text("op"), fields.optionalList("args"), time);
        fields.allRead();
        return new Nested(type, operation);
    }

    @Override
    public String toString() {
        String stated = name + Values.show(arguments);
        return time == null ? stated : stated + " at " + time;
    }

    /** An operation on an object in a map. */
    public record Nested(String type, Operation operation) {}
}
