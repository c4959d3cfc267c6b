// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The requests that the pages of the editor send to their nodes. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class EditorServerTest {

    private final HttpClient client = HttpClient.newHttpClient();
    private Editors editors;
    private String dublin;
    private String oslo;

    private int pages;

    @BeforeEach
    void start() throws Exception {
        editors = Editors.start(0);
        dublin = editors.urls().get(0);
        oslo = editors.urls().get(2);
    }

    @AfterEach
    void close() {
        editors.close();
    }

    private HttpResponse<String> post(String address, String body, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(address)).POST(BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** Replaces a range of a copy, as the first edit of a new page. */
    private String edit(String node, String copy, int start, int end, String typed) throws Exception {
        return edit(node, "page=" + ++pages + "&number=1&name=Ann+%26+Bob&at=0", copy, start, end, typed);
    }

    private String edit(String node, String page, String copy, int start, int end, String typed) throws Exception {
        String query = "edit?" + page + "&copy=" + copy.length() + "&start=" + start + "&end=" + end;
        HttpResponse<String> answer = post(node + query, copy + typed);
        assertEquals(200, answer.statusCode(), answer::body);
        return Form.parse(answer.body()).text("text");
    }

    /** Waits until a page receives this text. */
    private void await(String node, String text) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(node + "events")).build();
        try (var lines = new BufferedReader(new InputStreamReader(
                client.send(request, BodyHandlers.ofInputStream()).body(), StandardCharsets.UTF_8))) {
            String shown = "";
            while (!shown.equals(text)) {
                String line = lines.readLine();
                shown = line.startsWith("data: ")
                        ? Form.parse(line.substring(6)).text("text")
                        : shown;
            }
        }
    }

    @Test
    void whatIsTypedAtOneNode_isShownAtTheOthers() throws Exception {
        String first = "Type here, and in the other windows.\n";
        await(oslo, first);
        assertEquals("Grüße & <b>\n", edit(dublin, first, 0, first.length(), "Grüße & <b>\n"));
        await(oslo, "Grüße & <b>\n");
    }

    @Test
    void copiesThatBothWereChanged_areBothInTheText() throws Exception {
        String first = "Type here, and in the other windows.\n";
        await(oslo, first);
        edit(dublin, first, first.length(), first.length(), "one\n");
        assertEquals("Now: " + first + "one\n", edit(dublin, first, 0, 0, "Now: "));
    }

    @Test
    void editThatIsSentAgain_isAppliedOnce() throws Exception {
        String first = "Type here, and in the other windows.\n";
        edit(dublin, "page=ann&number=1&name=Ann&at=1", first, 0, 0, "x");
        assertEquals("x" + first, edit(dublin, "page=ann&number=1&name=Ann&at=1", first, 0, 0, "x"));
        assertEquals("xx" + first, edit(dublin, "page=ann&number=2&name=Ann&at=2", "x" + first, 1, 1, "x"));
    }

    @Test
    void twoLineBreaksAtOnePlace_areBothInTheText() throws Exception {
        String first = "Type here, and in the other windows.\n";
        edit(dublin, first, 10, 10, "\n");
        assertEquals("Type here,\n\n and in the other windows.\n", edit(dublin, first, 10, 10, "\n"));
    }

    @Test
    void nodeThatIsCutOff_goesOnAndCatchesUp() throws Exception {
        String first = "Type here, and in the other windows.\n";
        await(oslo, first);
        assertEquals(
                "false", Form.parse(post(oslo + "link?on=false", "").body()).text("linked"));
        assertEquals(first + "alone", edit(oslo, first, first.length(), first.length(), "alone"));
        edit(dublin, first, 0, 0, "Meanwhile. ");
        assertEquals("true", Form.parse(post(oslo + "link?on=true", "").body()).text("linked"));
        await(oslo, "Meanwhile. " + first + "alone");
        await(dublin, "Meanwhile. " + first + "alone");
    }

    @Test
    void cursors_areShownWhereTheyAreMeanwhile() throws Exception {
        String first = "Type here, and in the other windows.\n";
        await(oslo, first);
        edit(dublin, "page=ann&number=0&name=Ann+B&at=4", first, 0, 0, "");
        edit(dublin, first, 0, 0, "Now: ");
        String state = post(dublin + "link?on=true", "").body();
        assertTrue(state.contains("writer=ann+9+Ann+B"), state);
    }

    @Test
    void badRequests_areRefused_andChangeNothing() throws Exception {
        for (String query : List.of(
                "edit",
                "edit?copy=9&start=0&end=0&number=1&at=0&page=p&name=n",
                "edit?copy=1&start=1&end=0&number=1&at=0&page=p&name=n")) {
            assertEquals(400, post(dublin + query, "x").statusCode(), query);
        }
        assertEquals(404, post(dublin + "other", "").statusCode());
        assertEquals(
                403,
                post(dublin + "link?on=false", "", "Origin", "http://shop.example")
                        .statusCode());
        assertTrue(edit(dublin, "", 0, 0, "").startsWith("Type here"));
    }
}
