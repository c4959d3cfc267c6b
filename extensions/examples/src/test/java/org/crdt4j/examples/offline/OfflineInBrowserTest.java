// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.crdt4j.browser.Chromium;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The page in headless Chromium. The screenshot in {@code target/screenshots} is the source of {@code docs/pictures/offline.png}. */
@Tag("browser")
@Timeout(600)
final class OfflineInBrowserTest {

    /* Chromium's processes may still write to it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path profile;

    private Chromium window;

    @Test
    void offlineEditsMerge_aVersionIsRestored_andMarkupStaysText() throws Exception {
        try (Family family = new Family();
                FamilyPage page = new FamilyPage(family, 0);
                Chromium opened = new Chromium(profile)) {
            window = opened;
            window.size(1000, 628, false);
            window.open(page.url());
            await("#Bob .family li span", "Milk");
            add("Bob", "Bread");
            await("#Ann .family li span", "Milk,Bread");
            add("Ann", "Apples");
            await("#Bob .family li span", "Milk,Bread,Apples");

            click("#Bob .network");
            await("#Bob .family .status", "offline");
            add("Bob", "Coffee");
            click("#Ann .family li button");
            await("#history del", "Milk");
            await("#Bob .status", "offline, changes wait,offline,no access");
            await("#Ann .status", "up to date,up to date,no access");
            await("#Bob li span", "Milk,Bread,Apples,Coffee,Guitar strings");
            await("#Ann li span", "Bread,Apples,A present for Bob");
            window.evaluate("document.activeElement.blur()");
            window.screenshot(Path.of("target", "screenshots", "offline.png"));

            click("#Bob .network");
            awaitEverywhere("Bread,Apples,Coffee");
            await("#history b", "Bob,Ann,Ann,Bob,Ann");
            click("#history li:nth-last-child(2) button");
            awaitEverywhere("Milk,Bread");

            add("Ann", "<img src=x>");
            awaitEverywhere("Milk,Bread,<img src=x>");
            await("#history li:first-child ins", "<img src=x>");
            assertEquals("0", window.evaluate("document.images.length"));
        }
    }

    @Test
    void revokedWork_isShownWithItsReason_andIsSentWhenAccessReturns() throws Exception {
        try (Family family = new Family();
                FamilyPage page = new FamilyPage(family, 0);
                Chromium opened = new Chromium(profile)) {
            window = opened;
            window.size(1000, 700, false);
            window.open(page.url());
            await("#Bob .family li span", "Milk");
            click("#Bob .network");
            await("#Bob .family .reason", "There is no network.");
            add("Bob", "Coffee");
            await("#Bob .family li span", "Milk,Coffee");
            click("#Bob .member");
            click("#Bob .network");
            await("#Bob .aside .work", "Coffee");
            await("#Bob .family li span", "");
            await("#Bob .family .reason", "The server does not let this user read the list.");
            window.screenshot(Path.of("target", "screenshots", "offline-set-aside.png"));

            click("#Bob .member");
            awaitEverywhere("Milk,Coffee");
            await("#Bob .aside .work", "");
        }
    }

    @Test
    void removal_hitsOnlyItsRow_andIsShownWhenItIsSetAside() throws Exception {
        try (Family family = new Family();
                FamilyPage page = new FamilyPage(family, 0);
                Chromium opened = new Chromium(profile)) {
            window = opened;
            window.open(page.url());
            await("#Bob .family li span", "Milk");
            for (String item : List.of("Bread", "Milk", "Tea")) {
                add("Bob", item);
            }
            awaitEverywhere("Milk,Bread,Milk,Tea");
            String third = "#Bob .family li:nth-child(3) button";
            click(third);
            awaitEverywhere("Milk,Bread,Tea");
            window.evaluate(
                    "document.querySelector('" + third + "').dispatchEvent(new MouseEvent('click', { detail: 2 }))");
            add("Bob", "Jam");
            awaitEverywhere("Milk,Bread,Tea,Jam");

            click("#Bob .network");
            await("#Bob .family .reason", "There is no network.");
            click(third);
            await("#Bob .family li span", "Milk,Bread,Jam");
            click("#Bob .member");
            click("#Bob .network");
            await("#Bob .aside .work", "Tea (removed)");
        }
    }

    private void add(String user, String item) throws Exception {
        window.evaluate("document.querySelector('#" + user + " .family input').focus()");
        window.press(item, "Enter");
    }

    private void click(String selector) throws Exception {
        window.evaluate("document.querySelector('" + selector + "').click()");
    }

    private void awaitEverywhere(String items) throws Exception {
        await("#Ann .family li span", items);
        await("#Bob .family li span", items);
        await("#stored", items.replace(",", ", "));
    }

    private void await(String selector, String texts) throws Exception {
        window.await("[...document.querySelectorAll('" + selector + "')].map(each => each.textContent).join() === '"
                + texts + "'");
    }
}
