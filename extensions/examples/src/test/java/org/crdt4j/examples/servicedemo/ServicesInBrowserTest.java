// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.crdt4j.browser.Chromium;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The page in headless Chromium. The screenshot in {@code target/screenshots} is the source of {@code docs/pictures/services.png}. */
@Tag("browser")
@Timeout(600)
final class ServicesInBrowserTest {

    /* Chromium's processes may still write to it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path profile;

    private final Fixtures.SteppedClock clock = new Fixtures.SteppedClock();
    private Traffic traffic;
    private TwoNodes nodes;
    private Chromium window;

    @Test
    void aVisitorSeesParcelsDuringTheCutAndACorrectionAfterIt_withoutPolling_andMarkupStaysText() throws Exception {
        traffic = new Traffic(Fixtures.recordings(), ServicesCommand.SEED);
        try (TwoNodes started = new TwoNodes(clock);
                ServicesPage page = new ServicesPage(started, 0);
                Chromium opened = new Chromium(profile)) {
            nodes = started;
            window = opened;
            window.size(1240, 890, false);
            window.before("window.asked = []; const ask = fetch;"
                    + " window.fetch = (path, options) => { asked.push(path); return ask(path, options); };");
            window.open(page.url());
            play(32);
            awaitSame("#feed", ".id");
            awaitSame("#checkout", ".id");
            awaitLetter("#refunds li", "sold out");
            awaitLetter("#parcels li", "teapot");

            click("#link");
            await("#link-state", "The link is cut");
            play(24);
            window.await(texts("#rides .east .state") + ".some(age => parseInt(age) >= 24)");
            window.await("!" + has("#rides .id", "bus 5014")); // it has been silent for too long
            window.await(texts("#feed .west .id") + ".join() !== " + texts("#feed .east .id") + ".join()");
            // The node that runs the actions ships its own order for the second teapot of the cut.
            awaitLetter(has("#parcels li", "order-21:") + " || " + has("#parcels li", "order-22:"));
            await("#checkout .state", "ready to ship");
            assertEquals("0", window.evaluate(texts("#corrections li") + ".length"));
            window.screenshot(Path.of("target", "screenshots", "services-cut.png"));

            click("#link");
            awaitSame("#rides", ".faint");
            awaitSame("#feed", ".id");
            await("#feed .west .state", "came late");
            awaitLetter("#corrections li", "teapot may be missing");
            // Of the two later buyers of these teapots, the one that had no parcel yet is refunded.
            awaitLetter("view.letters.some(({ kind, order }) => kind === 'REFUND' && /-(18|22)$/.test(order))");
            awaitSame("#checkout", ".available");
            awaitSame("#checkout", ".state");
            takeScreenshots();

            window.evaluate("document.querySelector('#feed .west input').focus()");
            window.press("<img src=x>", "Enter");
            await("#feed .east .what", "<img src=x>");
            assertEquals("0", window.evaluate("document.images.length"));
            assertEquals(
                    "do,do,do", window.evaluate("asked.join()"), "the page asks only for its two clicks and the post");
        }
    }

    private void takeScreenshots() throws Exception {
        window.screenshot(Path.of("target", "screenshots", "services.png"));
        for (int width : new int[] {360, 760}) {
            window.size(width, 1500, width == 760);
            window.await("innerWidth === " + width + " && document.documentElement.scrollWidth <= innerWidth");
            window.screenshot(Path.of("target", "screenshots", "services-" + width + ".png"));
        }
        window.size(1240, 890, false);
    }

    private void play(int seconds) throws InterruptedException {
        for (int second = 0; second < seconds; second++) {
            clock.advance(1);
            nodes.play(traffic);
            Fixtures.awaitEmpty(nodes.queue(0));
            Fixtures.awaitEmpty(nodes.queue(1));
        }
    }

    private void click(String selector) throws Exception {
        window.evaluate("document.querySelector('" + selector + "').click()");
    }

    private void awaitLetter(String selector, String text) throws Exception {
        awaitLetter(has(selector, text));
    }

    private void awaitLetter(String condition) throws Exception {
        Fixtures.awaitEqual(
                "true",
                () -> {
                    nodes.sendLetters();
                    return window.evaluate(condition);
                },
                condition);
    }

    private void await(String selector, String text) throws Exception {
        window.await(has(selector, text));
    }

    private void awaitSame(String section, String part) throws Exception {
        String west = texts(section + " .west " + part);
        window.await(west + ".length > 0 && " + west + ".join() === " + texts(section + " .east " + part) + ".join()");
    }

    private static String has(String selector, String text) {
        return texts(selector) + ".some(each => each.includes('" + text + "'))";
    }

    private static String texts(String selector) {
        return "[...document.querySelectorAll('" + selector + "')].map(each => each.textContent)";
    }
}
