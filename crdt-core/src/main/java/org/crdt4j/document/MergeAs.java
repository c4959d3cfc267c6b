// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets how concurrent changes of a record component are joined, if the default does not fit; see {@link Policy}.
 *
 * <p>A component whose whole type is a parameter may be null. It is one register if its argument is a registered record, a {@code Set} or an
 * {@code Optional}, so that releases up to 0.4.0 can read it. Declare {@link Kind#DOCUMENT} or {@link Kind#SET} to merge its parts. A value that
 * is already stored as a register stays one until it is set to null. The outermost record and {@link Place#records} have no type arguments.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin puts it on the field
public @interface MergeAs {

    /** Returns the kind of the field. */
    Kind value();
}
