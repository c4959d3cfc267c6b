// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.util.List;
import org.crdt4j.examples.console.Captured;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EditorCommandTest {

    private final Captured out = new Captured();
    private final Captured err = new Captured();

    private int run(String... arguments) {
        return EditorCommand.demo(List.of(arguments), new ByteArrayInputStream(new byte[] {'\n'}), out, err);
    }

    @Test
    @Tag("long")
    void pages_areServedUntilTheInputEnds() {
        assertEquals(0, run("--port", "0"), err::toString);
        assertEquals(6, out.toString().split("http://127", -1).length - 1, out.toString());
        assertEquals("", err.toString());
    }

    @Test
    void otherOptions_areRefused() {
        assertEquals(2, run("--out", "x"));
        assertTrue(err.toString().contains("demo editor [--port PORT] [--serve]"), err.toString());
    }
}
