// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The JavaScript on the pages about editors is part of the scripts that the tests run in Chromium. */
final class PageScriptsTest {

    @Test
    void eachBlock_isInAScript() throws IOException {
        String scripts = Files.readString(Path.of("src/test/js/editor.js"))
                + Files.readString(Path.of("src/test/js/tiptap.js"))
                + Files.readString(Path.of("src/test/js/tiptap-websocket.js"));
        List<String> blocks = Pattern.compile("```js\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs/yjs/README.md"))
                        + Files.readString(Path.of("../docs/yjs/deleting.md"))
                        + Files.readString(Path.of("../docs/yjs/limits.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertEquals(5, blocks.size());
        blocks.forEach(block -> assertTrue(scripts.contains(block), block));
    }
}
