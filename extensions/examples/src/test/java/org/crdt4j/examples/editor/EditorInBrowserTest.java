// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.crdt4j.browser.Chromium;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two users type in two windows of headless Chromium. Screenshots are stored in {@code target/screenshots}. */
@Tag("browser")
@Timeout(600)
class EditorInBrowserTest {

    private static final Path PICTURES = Path.of("target", "screenshots");
    private static final String TEXT = "document.getElementById('text')";

    /* Chromium's processes may still write to it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path profiles;

    private Editors editors;
    private Chromium ann;
    private Chromium bob;

    @BeforeEach
    void open() throws Exception {
        editors = Editors.start(0);
        ann = window("ann", 0);
        bob = window("bob", 2);
    }

    private Chromium window(String name, int node) throws Exception {
        Chromium window = new Chromium(profiles.resolve(name));
        window.size(800, 500, false);
        window.before("sessionStorage.setItem('name', '" + name + "');");
        window.open(editors.urls().get(node));
        window.await(TEXT + ".value.startsWith('Type here')");
        return window;
    }

    @AfterEach
    void close() {
        ann.close();
        bob.close();
        editors.close();
    }

    private void cursorAt(Chromium window, String place) throws Exception {
        window.evaluate(TEXT + ".focus(); " + TEXT + ".setSelectionRange(" + place + ", " + place + ")");
    }

    @Test
    void bothTypeAtOnce_andSeeTheSame() throws Exception {
        cursorAt(ann, "0");
        cursorAt(bob, TEXT + ".value.length");
        for (int word = 0; word < 20; word++) {
            ann.press("a" + word + " ");
            bob.press("b" + word + " ");
        }
        String all = TEXT + ".value.includes('a19 ') && " + TEXT + ".value.includes('b19 ')";
        ann.await(all);
        bob.await(all);
        String text = ann.evaluate(TEXT + ".value");
        assertEquals(text, bob.evaluate(TEXT + ".value"));
        assertTrue(text.startsWith("a0 a1 a2 ") && text.endsWith("b17 b18 b19 "), text);
        ann.await("document.querySelector('.cursor').dataset.name === 'bob'");
        ann.screenshot(PICTURES.resolve("editor.png"));
    }

    @Test
    void bothTypeLettersAtOnePlace_andEachSentenceStaysWhole() throws Exception {
        cursorAt(ann, "0");
        cursorAt(bob, "0");
        ann.press("(");
        bob.press("[");
        bob.await(TEXT + ".value.includes('(')");
        String anns = "ann is typing a sentence)";
        String bobs = "BOB WRITES ANOTHER ONE 😀]";
        for (int letter = 0; letter < anns.length(); letter++) {
            ann.press(anns.substring(letter, letter + 1));
            bob.press(Character.toString(bobs.codePoints().toArray()[letter]));
        }
        ann.await(TEXT + ".value.includes(']')");
        bob.await(TEXT + ".value.includes(')')");
        String text = ann.evaluate(TEXT + ".value");
        assertTrue(text.contains("(" + anns) && text.contains("[" + bobs), text);
    }

    @Test
    void caret_keepsItsPlace_whenTextArrivesOnBothSides() throws Exception {
        cursorAt(ann, "5");
        ann.press("X");
        bob.await(TEXT + ".value.includes('X')");
        bob.evaluate(TEXT + ".value = '> ' + " + TEXT + ".value");
        cursorAt(bob, "2");
        bob.evaluate(TEXT + ".dispatchEvent(new Event('input'))");
        cursorAt(bob, TEXT + ".value.length");
        bob.press("end");
        ann.await(TEXT + ".value.endsWith('end')");
        ann.press("Y");
        assertTrue(ann.evaluate(TEXT + ".value").startsWith("> Type XYhere"), ann.evaluate(TEXT + ".value"));
    }

    @Test
    void editWhoseAnswerIsLost_isInTheTextOnce() throws Exception {
        cursorAt(ann, "0");
        ann.evaluate("""
                {
                  const real = fetch;
                  fetch = async (path, request) => {
                    const answer = await real(path, request);
                    if (!path.includes('number=1')) return answer;
                    fetch = real;
                    throw new Error('lost');
                  };
                }""");
        ann.press("x");
        bob.await(TEXT + ".value.startsWith('x')");
        ann.press("y");
        bob.await(TEXT + ".value.includes('y' + 'Type')");
        assertTrue(bob.evaluate(TEXT + ".value").startsWith("xyType"), bob.evaluate(TEXT + ".value"));
    }

    @Test
    void wordThatIsComposedWhileAnotherUserTypes_arrivesAlone() throws Exception {
        cursorAt(ann, "0");
        ann.compose("n");
        cursorAt(bob, TEXT + ".value.length");
        bob.press("end");
        ann.await("latest.get('text').endsWith('end')");
        ann.compose("にほん");
        ann.press("日本");
        for (Chromium window : List.of(ann, bob)) {
            window.await(TEXT + ".value.includes('日本') && " + TEXT + ".value.endsWith('end')");
            assertEquals("日本Type here, and in the other windows.\nend", window.evaluate(TEXT + ".value"));
        }
    }

    @Test
    void nodeThatIsCutOff_isLinkedAgainByKeyboard() throws Exception {
        for (int tabs = 0;
                tabs < 5 && !bob.evaluate("document.activeElement.id").equals("link");
                tabs++) {
            bob.press("Tab");
        }
        bob.press("Enter");
        bob.await("document.body.className === 'cut'");
        cursorAt(bob, "0");
        bob.press("bob alone. ");
        cursorAt(ann, "0");
        ann.press("ann alone. ");
        ann.await("!" + TEXT + ".value.includes('bob') && document.getElementById('state').textContent === ''");
        bob.screenshot(PICTURES.resolve("editor-cut.png"));
        bob.evaluate("document.getElementById('link').focus()");
        bob.press("Enter");
        String both = TEXT + ".value.includes('bob alone. ') && " + TEXT + ".value.includes('ann alone. ')";
        ann.await(both);
        bob.await(both);
        assertEquals(ann.evaluate(TEXT + ".value"), bob.evaluate(TEXT + ".value"));
    }
}
