// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds unresolved variables in the value of a property. Spring binds such a variable as ordinary text. */
final class Placeholders {

    /* A random secret may have a dollar sign and braces, so only the characters of a property's name count. */
    private static final Pattern OF_SPRING = Pattern.compile("\\$\\{[\\w ./@\\[\\]-]+}");
    private static final Pattern OF_OTHER_TOOLS =
            Pattern.compile("\\$\\([A-Z][A-Z0-9_]+\\)|(?<=^|/)\\$[A-Z][A-Z0-9_]+(?=$|[/:])");

    private Placeholders() {}

    /** Returns the first placeholder of Spring in a text. */
    static Optional<String> firstIn(String text) {
        return OF_SPRING.matcher(text).results().map(MatchResult::group).findFirst();
    }

    /** Returns whether a text has a variable in the syntax of Kubernetes or of a shell. */
    static boolean hasForeignVariable(String text) {
        return OF_OTHER_TOOLS.matcher(text).find();
    }

    /** Throws an {@link IllegalStateException} if a value has a placeholder. The message shows no other part of the value. */
    static void requireResolved(String property, String value) {
        firstIn(value).ifPresent(placeholder -> {
            throw new SettingException(
                    "The placeholder " + placeholder + " in " + property + " has no value",
                    "Set that variable, or override " + property,
                    null);
        });
    }
}
