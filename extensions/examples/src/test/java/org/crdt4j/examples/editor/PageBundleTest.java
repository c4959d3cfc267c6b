// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageBundleTest {

    @Test
    void bundle_isBuiltFromTheSources() throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        for (String source : List.of("build.js", "package-lock.json", "page.js")) {
            digest.update(Files.readAllBytes(Path.of("src/main/js", source)));
        }
        String hash = HexFormat.of().formatHex(digest.digest());
        String bundle = Files.readString(Path.of("src/main/resources/org/crdt4j/examples/editor/page.bundle.js"));
        assertTrue(
                bundle.startsWith("// Built from src/main/js " + hash),
                "run in extensions/examples/src/main/js: npm ci && npm run build");
    }
}
