// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that changes nothing by itself, so that the change is lost if the caller ignores the result. Error Prone recognises the
 * annotation by its simple name, and reports such a call.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface CheckReturnValue {}
