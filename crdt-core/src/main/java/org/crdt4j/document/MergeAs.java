// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Sets how concurrent changes of a record component are joined, if the default does not fit; see {@link Policy}. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin puts it on the field
public @interface MergeAs {

    /** Returns the kind of the field. */
    Kind value();
}
