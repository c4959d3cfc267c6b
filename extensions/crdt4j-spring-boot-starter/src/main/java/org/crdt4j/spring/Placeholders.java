// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.springframework.core.env.ConfigurableEnvironment;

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

    /**
     * Returns the name of the first variable in a text that is empty although its placeholder has no default. It follows the values and the
     * defaults that apply. Spring must have resolved the text before, since that refuses a placeholder which refers to itself.
     */
    static Optional<String> firstEmptyIn(String text, ConfigurableEnvironment environment) {
        int start = text.indexOf("${");
        int end = start < 0 ? -1 : indexOutsideBraces(text, start + 2, '}');
        if (end < 0) {
            return Optional.empty();
        }
        String inner = text.substring(start + 2, end);
        int colon = indexOutsideBraces(inner, 0, ':');
        String name = environment.resolvePlaceholders(colon < 0 ? inner : inner.substring(0, colon));
        Optional<String> value = environment.getPropertySources().stream()
                .map(source -> source.getProperty(name))
                .filter(Objects::nonNull)
                .findFirst()
                .map(Object::toString);
        if (colon < 0 && value.filter(String::isBlank).isPresent()) {
            return Optional.of(name);
        }
        return firstEmptyIn(value.orElse(colon < 0 ? "" : inner.substring(colon + 1)), environment)
                .or(() -> firstEmptyIn(text.substring(end + 1), environment));
    }

    private static int indexOutsideBraces(String text, int from, char wanted) {
        int depth = 0;
        for (int index = from; index < text.length(); index++) {
            char next = text.charAt(index);
            if (next == wanted && depth == 0) {
                return index;
            } else if (next == '{') {
                depth++;
            } else if (next == '}') {
                depth--;
            }
        }
        return -1;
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
