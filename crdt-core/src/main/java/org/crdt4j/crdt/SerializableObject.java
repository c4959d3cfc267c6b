// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import com.fasterxml.jackson.annotation.JsonValue;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.serial.SerialForm;
import org.jspecify.annotations.Nullable;

/** A live object of a built-in type. Java serialization writes its {@link SerialForm}, and Jackson writes its value. */
@InternalApi
public interface SerializableObject extends Serializable {

    /** Returns the value that an application sees. */
    Object value();

    /** Returns the value for Jackson. The content of a register replaces its {@code Optional}, for which Jackson 2 would need a module. */
    @InternalApi
    @JsonValue
    default @Nullable Object jsonValue() {
        return withoutOptionals(value());
    }

    /** Returns what the creator for Jackson throws. Each class needs one, or Jackson would call a constructor and return an empty object. */
    static UnsupportedOperationException refusalOfJson() {
        return new UnsupportedOperationException(
                "JSON has only the value of this object, without the history that a merge needs."
                        + " Declare the property as byte[] and use codec.save and codec.load, or the snapshot of an OpReplica."
                        + " To read only the value, declare a Map, a Set or a number");
    }

    /** Returns a value in which the content of each {@code Optional} replaces it. */
    static @Nullable Object withoutOptionals(@Nullable Object value) {
        if (value instanceof Lattice.Both<?, ?> pair) {
            return withoutOptionals(new TreeMap<>(Map.of("first", pair.first(), "second", pair.second())));
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> plain = new LinkedHashMap<>();
            map.forEach((key, child) -> plain.put(key, withoutOptionals(child)));
            return plain;
        }
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }
}
