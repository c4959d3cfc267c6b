// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.crdt4j.browser.Chromium;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The page in headless Chromium. Screenshots are stored in {@code target/screenshots}. */
@Tag("browser")
@Timeout(600)
class PageInBrowserTest {

    private static final Path PICTURES = Path.of("target", "screenshots");

    /* Chromium's processes may still write to it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path profile;

    private final Replica eu = Replica.builder("eu").open();
    private final Replica us = Replica.builder("us").open();
    private GossipNode node;
    private GossipNode peer;
    private Inspector inspector;
    private Chromium page;

    @BeforeEach
    void open() throws Exception {
        node = GossipNode.builder(eu).listen("127.0.0.1", 0).start();
        peer = GossipNode.builder(us)
                .listen("127.0.0.1", 0)
                .seeds(node.address().toString())
                .start();
        assertTrue(node.awaitPeers(1, Duration.ofMinutes(2)));
        inspector = Inspector.attach(node).listen(0);
        page = new Chromium(profile);
        page.size(1200, 900, false);
    }

    @AfterEach
    void close() throws Exception {
        page.close();
        inspector.close();
        peer.close();
        node.close();
        us.close();
        eu.close();
    }

    private String text(String id) throws Exception {
        return page.evaluate("document.getElementById('" + id + "').innerText");
    }

    @Test
    void cluster_isShownLive() throws Exception {
        page.open(inspector.url());
        page.await("document.getElementById('name').innerText === 'eu'");
        page.await("document.getElementById('peers').innerText.includes('us')");
        assertTrue(text("members").contains("eu (this one)"), text("members"));
        eu.set("tags").add("x");
        page.await("document.getElementById('figures').innerText.includes('Objects\\n1')");
        page.screenshot(PICTURES.resolve("cluster.png"));
        peer.close();
        page.await("document.getElementById('members').innerText.includes('us\\tDEAD')"
                + " || document.getElementById('members').innerText.includes('us\\tSUSPECT')"
                + " || document.getElementById('members').innerText.includes('us\\tLEFT')");
        assertEquals("true", page.evaluate("String(document.getElementById('alarm').hidden)"));
    }

    @Test
    void objects_areFoundAndExplained() throws Exception {
        eu.counter("stock/lamp").increment(3);
        eu.counter("stock/mug").increment(4);
        eu.set("tags").add("<b>bold</b>");
        page.open(inspector.url() + "#tab=objects");
        page.await("document.querySelectorAll('#list tr').length === 3");
        assertTrue(text("list").contains("<b>bold</b>"), "text stays text");
        page.evaluate("document.getElementById('prefix').focus()");
        page.press("stock/m", "Enter");
        page.await("document.querySelectorAll('#list tr').length === 1");
        page.evaluate("document.querySelector('#list button').focus()");
        page.press("Enter");
        page.await("document.getElementById('explanation').innerText.startsWith('stock/mug')");
        page.screenshot(PICTURES.resolve("objects.png"));
    }

    @Test
    void listAndOpenObject_followTheirChanges() throws Exception {
        eu.set("tags").add("tea");
        page.open(inspector.url() + "#tab=objects");
        page.await(
                "document.getElementById('state').innerText === 'live' && document.querySelector('#list button') !== null");
        page.evaluate("document.querySelector('#list button').click()");
        page.await("document.getElementById('explanation').innerText.includes('tea')");
        us.set("tags").add("coffee");
        page.await("document.getElementById('explanation').innerText.includes('coffee')");
        page.await("document.getElementById('list').innerText.includes('coffee')");
    }

    @Test
    void linkToThePlayground_isFollowedInAnOpenPage() throws Exception {
        page.open(inspector.url() + "#tab=playground");
        page.await("location.hash.startsWith('#play=')");
        page.evaluate("location.hash += '&step=link+cut'");
        page.await("document.getElementById('link-state').innerText === 'cut'");
    }

    @Test
    void changes_areToldLive() throws Exception {
        page.open(inspector.url() + "#tab=changes");
        page.await("document.getElementById('state').innerText === 'live'");
        eu.set("tags").add("here");
        us.set("tags").add("there");
        page.await("document.querySelectorAll('#feed tr').length === 2");
        assertTrue(text("feed").contains("us\tadded there"), text("feed"));
        page.screenshot(PICTURES.resolve("changes.png"));
    }

    @Test
    void playground_isPlayedByKeyboardAlone() throws Exception {
        page.open(inspector.url());
        page.await("document.querySelectorAll('.verbs form').length > 0");
        page.evaluate("document.getElementById('tab-cluster').focus()");
        page.press("ArrowLeft");
        page.await("!document.getElementById('playground').hidden");
        // Skips Type, Show me and Start again (Undo is disabled), then enters text in the first field of A.
        page.press("Tab", "Tab", "Tab", "Tab", "x", "Enter");
        page.await("document.querySelector('[data-replica=b] .value').innerText === '[x]'");
        page.evaluate("document.getElementById('link').focus()");
        page.press("Enter");
        page.await("document.getElementById('link-state').innerText === 'cut'");
        page.evaluate("document.querySelector('[data-replica=b] .verbs input').focus()");
        page.press("y", "Enter");
        page.await("document.getElementById('verdict').innerText === 'The replicas have different changes.'");
        page.evaluate("document.getElementById('link').focus()");
        page.press("Enter");
        page.await("document.querySelector('[data-replica=a] .value').innerText === '[x, y]'");
        assertEquals("Both replicas have the same changes and the same value.", text("verdict"));
        assertEquals(0, eu.names().size());
    }

    @Test
    void textsAndLists_areShown_andPlayed() throws Exception {
        eu.text("notes").append("red door");
        eu.list("tasks").add("sand");
        eu.movableList("songs").add("Blue");
        page.open(inspector.url() + "#tab=objects");
        page.await("document.querySelectorAll('#list tr').length === 3");
        for (String shown : List.of("red door", "[sand]", "[Blue]")) {
            assertTrue(text("list").contains(shown), text("list"));
        }
        Map<String, String> stories = Map.of(
                "text", "reddish doors",
                "list", "[sand, dry, fill, paint]",
                "movable-list", "[paint, sell, fill]");
        for (Map.Entry<String, String> story : stories.entrySet()) {
            page.open("about:blank");
            page.open(inspector.url() + "#play=" + story.getKey());
            page.await("document.querySelectorAll('.verbs form').length > 0");
            page.evaluate("document.getElementById('story').click()");
            for (String replica : List.of("a", "b")) {
                page.await("document.querySelector('[data-replica=" + replica + "] .value').innerText === '"
                        + story.getValue() + "'");
            }
            page.screenshot(PICTURES.resolve("playground-" + story.getKey() + ".png"));
        }
    }

    @Test
    void lateAnswer_undoesNoLaterStep() throws Exception {
        page.before("const answer = window.fetch; let first = true;"
                + " window.fetch = async (path, request) => {"
                + " const late = first && request !== undefined; if (late) first = false;"
                + " const got = await answer(path, request);"
                + " if (late) await new Promise(done => setTimeout(done, 1000));"
                + " return got; };");
        page.open(inspector.url() + "#play=register");
        page.await("document.querySelectorAll('.verbs form').length > 0");
        page.evaluate("document.querySelector('[data-replica=a] .verbs input').focus()");
        page.press("x", "Enter", "y", "Enter");
        page.await("document.querySelectorAll('#steps tr').length === 2");
        assertEquals("y", page.evaluate("document.querySelector('[data-replica=b] .value').innerText"));
    }

    @Test
    void storyOfAType_isToldOnAPhoneInTheDark() throws Exception {
        page.size(390, 1100, true);
        page.open(inspector.url() + "#play=register");
        page.await("document.getElementById('rule').innerText.startsWith('The later write wins')");
        page.evaluate("document.getElementById('story').click()");
        page.await("document.querySelectorAll('#steps tr').length === 4");
        assertEquals("blue", page.evaluate("document.querySelector('[data-replica=a] .value').innerText"));
        assertEquals(
                "true",
                page.evaluate("String(document.documentElement.scrollWidth <= window.innerWidth)"),
                "nothing is cut off");
        page.await("document.getElementById('state').innerText === 'live'");
        page.screenshot(PICTURES.resolve("playground-phone-dark.png"));
        page.size(1200, 1000, false);
        page.screenshot(PICTURES.resolve("playground.png"));
        String address = page.evaluate("location.href");
        page.open(address);
        page.await("document.querySelectorAll('#steps tr').length === 4");
    }

    @Test
    void reload_keepsTheTab() throws Exception {
        page.open(inspector.url());
        page.await("document.querySelectorAll('.verbs form').length > 0");
        page.evaluate("document.getElementById('tab-changes').click()");
        page.await("location.hash === '#tab=changes'");
        page.reload();
        page.await("document.querySelectorAll('.verbs form').length > 0");
        page.await("!document.getElementById('changes').hidden");
    }

    /** Another program that follows the changes; waits until there is a place. */
    private InputStream visit() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(inspector.url() + "api/events"))
                .build();
        HttpResponse<InputStream> answer;
        do {
            answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofInputStream());
        } while (answer.statusCode() == 503);
        return answer.body();
    }

    @Test
    void pagesOfABrowser_shareOnePlace_andSayIfThereIsNone() throws Exception {
        List<InputStream> others = new ArrayList<>();
        for (int place = 1; place < ChangeFeed.MAX_VISITORS; place++) {
            others.add(visit());
        }
        page.open(inspector.url());
        page.await("document.getElementById('state').innerText === 'live'");
        page.evaluate("window.second = window.open(location.href); ''");
        page.await("window.second.document.getElementById('state').innerText === 'live'");
        page.evaluate("window.second.close()");

        page.open("about:blank");
        others.add(visit());
        page.open(inspector.url());
        page.await("document.getElementById('state').innerText.startsWith('No live changes: all places are taken')");
        assertTrue(text("members").contains("eu (this one)"), text("members"));
        page.screenshot(PICTURES.resolve("no-place.png"));
        others.get(0).close();
        page.await("document.getElementById('state').innerText === 'live'");
        for (InputStream other : others) {
            other.close();
        }
    }

    @Test
    void usedFields_areCleared_andEqualValuesAreClaimedOnlyIfTheyAre() throws Exception {
        page.open(inspector.url() + "#play=bounded-counter");
        page.await("document.querySelectorAll('.verbs form').length > 0");
        page.evaluate("document.querySelector('[data-replica=a] .verbs input').focus()");
        page.press("3", "Enter");
        page.await("document.getElementById('verdict').innerText === 'Both replicas have the same changes.'");
        assertEquals("", page.evaluate("document.querySelector('[data-replica=a] .verbs input').value"));
        page.press("many", "Enter");
        page.await("document.getElementById('verdict').innerText.startsWith('Refused')");
        page.await("document.querySelector('[data-replica=a] .verbs input').value === 'many'");
        page.screenshot(PICTURES.resolve("playground-bounded-counter.png"));
    }

    @Test
    void endOfTheNode_isSaid() throws Exception {
        page.open(inspector.url());
        page.await("document.getElementById('state').innerText === 'live'");
        node.close();
        page.await("document.getElementById('state').innerText.startsWith('The node is closed')");
        inspector.close();
        page.await("document.getElementById('state').innerText.startsWith('The node has stopped')");
        assertEquals("true", page.evaluate("String(document.body.classList.contains('old'))"));
        page.evaluate("document.getElementById('tab-objects').click()");
        page.await("document.getElementById('list').innerText.includes('cannot be loaded')");
    }

    @Test
    void selectedText_survivesARefresh() throws Exception {
        page.open(inspector.url());
        page.await("document.getElementById('state').innerText === 'live'");
        for (String part : List.of("#figures div:last-child dd", "#members td:last-child")) {
            page.evaluate("getSelection().selectAllChildren(document.querySelector('" + part + "'))");
            String selected = page.evaluate("getSelection().toString()");
            assertFalse(selected.isEmpty());
            eu.counter(part).increment();
            page.await("document.querySelector('#figures dd').innerText === '"
                    + eu.names().size() + "'");
            assertEquals(selected, page.evaluate("getSelection().toString()"));
        }
    }

    @Test
    void longNames_areCutUntilTheyAreWanted_andFitOnAPhone() throws Exception {
        String name = "cart/" + "0123456789".repeat(20);
        page.size(390, 1100, true);
        page.open(inspector.url() + "#tab=changes");
        page.await("document.getElementById('state').innerText === 'live'");
        us.<String>register(name).assign("hello");
        page.await("document.querySelectorAll('#feed tr').length === 1");
        assertTrue(text("feed").contains("hello") && !text("feed").contains("Optional"), text("feed"));
        assertTrue(!text("feed").contains(name), text("feed"));
        page.evaluate("document.querySelector('#feed button').click()");
        assertTrue(text("feed").contains(name), text("feed"));
        for (String tab : List.of("cluster", "objects", "changes")) {
            page.evaluate("document.getElementById('tab-" + tab + "').click()");
            page.await("document.querySelectorAll('#" + tab + " td').length > 1");
            assertEquals(
                    "true",
                    page.evaluate("String([...document.querySelectorAll('#" + tab
                            + " .scroll')].every(part => part.scrollWidth <= part.clientWidth))"),
                    tab);
            page.screenshot(PICTURES.resolve("phone-" + tab + ".png"));
        }
    }
}
