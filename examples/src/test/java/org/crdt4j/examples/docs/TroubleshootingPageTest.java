// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.error.CrdtException;
import org.junit.jupiter.api.Test;

/** docs/operate/troubleshooting.md lists every typed exception. */
final class TroubleshootingPageTest {

    @Test
    void everyRefusal_hasARemedy() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "operate", "troubleshooting.md"));
        List<String> missing = Arrays.stream(CrdtException.class.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .filter(name -> !page.contains("| `" + name + "` |"))
                .toList();
        assertEquals(List.of(), missing);
    }
}
