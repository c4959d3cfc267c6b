// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Sets the value of a record component while its field is absent; for registers of strings, numbers, booleans and enums. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin puts it on the field
public @interface OrElse {

    /** Returns the default, in the form that {@code valueOf} of the component's class accepts. */
    String value();
}
