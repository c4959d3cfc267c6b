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

    private String edit(String node, String before, String after) throws Exception {
        String query = "edit?page=" + node.hashCode() + "&name=Ann+%26+Bob&at=0&before=" + before.length();
        HttpResponse<String> answer = post(node + query, before + after);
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
        assertEquals("Grüße & <b>\n", edit(dublin, first, "Grüße & <b>\n"));
        await(oslo, "Grüße & <b>\n");
    }

    @Test
    void copiesThatBothWereChanged_areBothInTheText() throws Exception {
        String first = "Type here, and in the other windows.\n";
        await(oslo, first);
        edit(dublin, first, first + "one\n");
        assertEquals("Now: " + first + "one\n", edit(dublin, first, "Now: " + first));
    }

    @Test
    void nodeThatIsCutOff_goesOnAndCatchesUp() throws Exception {
        String first = "Type here, and in the other windows.\n";
        await(oslo, first);
        assertEquals(
                "false", Form.parse(post(oslo + "link?on=false", "").body()).text("linked"));
        assertEquals(first + "alone", edit(oslo, first, first + "alone"));
        edit(dublin, first, "Meanwhile. " + first);
        assertEquals("true", Form.parse(post(oslo + "link?on=true", "").body()).text("linked"));
        await(oslo, "Meanwhile. " + first + "alone");
        await(dublin, "Meanwhile. " + first + "alone");
    }

    @Test
    void cursors_areShownWhereTheyAreMeanwhile() throws Exception {
        String first = "Type here, and in the other windows.\n";
        await(oslo, first);
        post(dublin + "edit?page=ann&name=Ann+B&at=4&before=" + first.length(), first + first);
        edit(dublin, first, "Now: " + first);
        String state = post(dublin + "link?on=true", "").body();
        assertTrue(state.contains("writer=ann+9+Ann+B"), state);
    }

    @Test
    void badRequests_areRefused_andChangeNothing() throws Exception {
        for (String query : List.of("edit", "edit?before=9&at=0&page=p&name=n", "edit?before=-1&at=0&page=p&name=n")) {
            assertEquals(400, post(dublin + query, "x").statusCode(), query);
        }
        assertEquals(404, post(dublin + "other", "").statusCode());
        assertEquals(
                403,
                post(dublin + "link?on=false", "", "Origin", "http://shop.example")
                        .statusCode());
        assertTrue(edit(dublin, "", "").startsWith("Type here"));
    }
}
