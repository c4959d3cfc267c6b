// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks what is public only because another package or module of the library needs it. Applications and authors of types should
 * not call or implement it: it may change or disappear in any release.
 *
 * <p>On a type, it applies to all members and nested types. On a method, it applies to all overrides.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface InternalApi {}
