// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * Reports invalid YAML below the key {@code crdt4j} by its line alone, since the message of the parser quotes that line. A secret that begins
 * with {@code @} or {@code *} is enough for that, and its key may be mistyped or wrongly indented. This class is loaded only if SnakeYAML has
 * failed.
 */
final class SecretInYaml {

    private SecretInYaml() {}

    /** Returns null for any other failure, which Spring then reports in full. */
    static @Nullable FailureAnalysis analyze(Throwable failure) {
        if (!(failure instanceof MarkedYAMLException invalid)) {
            return null;
        }
        Mark problem = invalid.getProblemMark();
        if (problem == null || !(mayShowSecret(problem) || mayShowSecret(invalid.getContextMark()))) {
            return null;
        }
        return new SettingException(
                        "A YAML file of the application is invalid at line " + (problem.getLine() + 1) + ", column "
                                + (problem.getColumn() + 1) + ". That line is not shown, since it may contain a secret",
                        "Correct that line. If it sets crdt4j.node.secrets, write that key only once, and put each secret in single quotes",
                        null)
                .analysis();
    }

    /* Looks at the marked line and goes up to its key at the top level. The parser keeps only a part of the file, so that key may be unknown. */
    private static boolean mayShowSecret(@Nullable Mark mark) {
        if (mark == null) {
            return false;
        }
        int[] kept = mark.getBuffer();
        int end = mark.getPointer();
        while (end < kept.length && kept[end] != '\n') {
            end++;
        }
        String[] lines = new String(kept, 0, end).split("\n", -1);
        boolean lacksStart = mark.getIndex() > mark.getPointer();
        for (int index = lines.length - 1; index >= (lacksStart ? 1 : 0); index--) {
            String line = lines[index].stripTrailing();
            if (line.contains("crdt4j") || line.contains("secret")) {
                return true;
            } else if (line.matches("\\w[\\w.-]*:(\\s.*)?")) {
                return false;
            }
        }
        return lacksStart;
    }
}
