// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(300)
final class OfflineCommandTest {

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void printsItsAddress_andEndsWithItsInput() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        assertEquals(0, OfflineCommand.demo(List.of("--port", "0"), new ByteArrayInputStream(new byte[1]), out, out));
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("http://127.0.0.1:"));
        assertEquals(2, OfflineCommand.demo(List.of("--port", "many"), out, out));
    }

    @Test
    void busyPort_isNamedWithTheOption() throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(busy.getLocalPort());
            assertEquals(1, OfflineCommand.demo(List.of("--port", port), out, out));
            String message = printed.toString(StandardCharsets.UTF_8);
            assertTrue(message.contains("port " + port) && message.contains("--port"), message);
        }
    }

    @Test
    void foreignPagesAndBadRequests_areRefused() throws Exception {
        try (Family family = new Family();
                FamilyPage page = new FamilyPage(family, 0)) {
            String own = page.url().replaceFirst("/$", "");
            String add = "{'action':'add','user':'Ann','list':'family','item':'Tea'}";
            assertEquals(403, post(page, "https://example.com", add).statusCode());
            for (String bad : List.of(
                    "",
                    "{",
                    add.replace("Ann", "Eve"),
                    add.replace("family", "other"),
                    add.replace("Tea", " "),
                    add.replace("Tea", "Tea".repeat(40)),
                    add.replace("Tea", "Tea".repeat(2_000)),
                    "{'action':'remove','user':'Ann','list':'family','shown':['Milk'],'index':1}",
                    "{'action':'restore','revision':99}")) {
                assertEquals(400, post(page, own, bad).statusCode(), bad);
            }
            assertFalse(family.view().toString().contains("Tea"));
            assertTrue(post(page, own, add).body().contains("Tea"));
        }
    }

    @Test
    @Tag("long")
    void aRefusedItem_isSetAside_andTheNextOneIsStored() throws Exception {
        try (Family family = new Family()) {
            family.switchNetwork("Ann", false);
            family.add("Ann", "family", "Sweets");
            family.add("Ann", "family", "Tea");
            family.switchNetwork("Ann", true);
            family.list("Ann", "family").sync().synced().get();

            Family.View view = family.view();
            Family.DeviceView ann = view.devices().get(0);
            assertEquals(List.of("Milk", "Tea"), view.stored());
            assertEquals(view.stored(), ann.family().items());
            assertEquals(List.of("Sweets"), ann.setAside().get(0).items());
            assertEquals(
                    "The server has refused it: sweets belong on your own list",
                    ann.setAside().get(0).reason());
            assertFalse(view.history().toString().contains("Sweets"));
        }
    }

    private HttpResponse<String> post(FamilyPage page, String origin, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(page.url() + "do"))
                .header("Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
