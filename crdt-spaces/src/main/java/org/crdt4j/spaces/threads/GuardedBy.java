// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the lock that a thread must hold to use a field or call a method. Error Prone checks every annotation of this name. */
@Retention(RetentionPolicy.SOURCE)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface GuardedBy {

    /** Returns the expression of the lock, such as {@code "lock"}. */
    String value();
}
