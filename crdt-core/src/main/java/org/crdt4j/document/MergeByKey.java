// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Merges a {@code Map} component of a record key by key. Changes of different keys are independent, and a change of a key wins over its
 * concurrent removal. A map that is meant as one value has {@code @MergeAs(Kind.REGISTER)} instead.
 *
 * <pre>{@code
 * record Cart(UUID id, @MergeByKey(MapKind.QUANTITIES) Map<String, Integer> items, @MergeByKey Map<String, String> notes) {}
 * }</pre>
 *
 * <p>The keys are strings, integers, enums, {@code UUID}s, {@code LocalDate}s, {@code Instant}s or {@code Duration}s, and the map is read in their order. It is stored as a {@link
 * Kind#DOCUMENT} with a field for each key, so {@code at("items", "milk").increment(1)} changes one entry without reading the others.
 *
 * <p>Two entries are refused, because the library stores lists of its own like them: a movable list under the key <code>&#64;order</code>, and
 * certain lists of strings under a key that begins with {@code #copy:}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin puts it on the field
public @interface MergeByKey {

    /** {@return how the values are joined} */
    MapKind value() default MapKind.VALUES;

    /**
     * Sets one kind for the values: {@link Kind#LIST} or {@link Kind#MOVABLE_LIST} for lists, {@link Kind#TEXT} or {@link Kind#RICH_TEXT}
     * for strings, {@link Kind#DOCUMENT} for records, or {@link Kind#REGISTER}. For lists of records, add {@link MergeById} instead. In a map of maps, it applies to the
     * innermost values. A value that was stored as a register is still read, and stays a register until its key is removed.
     *
     * @return the kind, or none for the default of {@link MapKind#VALUES}
     */
    Kind[] valuesAs() default {};
}
