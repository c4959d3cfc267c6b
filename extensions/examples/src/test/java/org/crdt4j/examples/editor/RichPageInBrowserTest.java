// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.crdt4j.browser.Chromium;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** ProseMirror in two windows of headless Chromium, each connected to a Java node of its own. */
@Tag("browser")
@Timeout(600)
class RichPageInBrowserTest {

    private static final Path PICTURES = Path.of("target", "screenshots");
    private static final String PAGE = "document.querySelector('.ProseMirror')";

    /* Without the names at the cursors of others. */
    private static final String TEXT = "(() => { const copy = " + PAGE + ".cloneNode(true);"
            + " copy.querySelectorAll('.cursor').forEach(cursor => cursor.remove()); return copy.textContent; })()";

    /* Chromium's helpers may still write into it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path profiles;

    private Editors editors;
    private Chromium ann;
    private Chromium bob;

    @BeforeEach
    void open() throws Exception {
        editors = Editors.start(0);
        ann = window("ann", 2);
        bob = window("bob", 1);
    }

    private Chromium window(String name, int node) throws Exception {
        Chromium window = new Chromium(profiles.resolve(name));
        window.size(800, 500, false);
        window.before("sessionStorage.setItem('name', '" + name + "');");
        window.open(editors.urls().get(node) + "page.html");
        window.await(TEXT + ".startsWith('Type here')");
        return window;
    }

    @AfterEach
    void close() {
        ann.close();
        bob.close();
        editors.close();
    }

    private static void cursorAt(Chromium window, boolean start) throws Exception {
        window.evaluate(PAGE + ".focus(); getSelection().selectAllChildren(" + PAGE + "); getSelection().collapseTo"
                + (start ? "Start()" : "End()"));
    }

    private void awaitBoth(String expression) throws Exception {
        ann.await(expression);
        bob.await(expression);
    }

    @Test
    void nodeThatIsStoppedWhileBothType_losesNothing() throws Exception {
        ann.await("document.body.dataset.node === 'oslo'");
        ann.await("document.getElementById('writers').textContent.includes('bob')");
        cursorAt(ann, true);
        cursorAt(bob, false);
        for (int word = 0; word < 30; word++) {
            ann.press("a" + word + " ");
            bob.press("b" + word + " ");
            if (word == 10) {
                ann.evaluate("document.getElementById('stop').click()");
            }
        }
        awaitBoth(TEXT + ".includes('a29 ') && " + TEXT + ".includes('b29')");
        String text = ann.evaluate(TEXT);
        for (int word = 0; word < 30; word++) {
            assertTrue(text.contains("a" + word + " ") && text.contains("b" + word), text);
        }
        ann.await("['dublin', 'madrid'].includes(document.body.dataset.node)");
        assertEquals(2, editors.urls().size());
        ann.await("document.querySelector('.cursor')?.textContent === 'bob'");
        assertEquals(text, bob.evaluate(TEXT));
        ann.screenshot(PICTURES.resolve("page.png"));
    }

    @Test
    void formatsAndEditsOfJavaCode_areSeenInBothWindows() throws Exception {
        cursorAt(ann, true);
        ann.evaluate("document.querySelector('[data-command=heading]').click()");
        awaitBoth("document.querySelector('.ProseMirror h2') !== null");
        cursorAt(bob, false);
        bob.press(" here -> there");
        awaitBoth(TEXT + ".includes('here \u2192 there')");
        bob.evaluate("document.querySelector('[data-command=undo]').click()");
        awaitBoth("!" + TEXT + ".includes('there')");
    }
}
