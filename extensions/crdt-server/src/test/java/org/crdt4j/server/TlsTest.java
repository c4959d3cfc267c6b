// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
final class TlsTest {

    private static final String PASSWORD = "only for this test";

    private static SSLContext tls;

    @BeforeAll
    static void createCertificate(@TempDir Path folder) throws Exception {
        tls = selfSigned(folder.resolve("keys.p12"));
    }

    @Test
    void socketOpensOverTls_alsoWithALonePercentSign() throws Exception {
        try (Replica replica = Replica.builder("dublin").open();
                YServer server = YServer.builder(replica).tls(tls).start();
                Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", server.port())) {
            String request = "GET /100% HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                    + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " + "B".repeat(21) + "A==\r\n"
                    + "Cookie: a=" + "x".repeat(20_000) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            assertEquals(
                    "HTTP/1.1 101 Switching Protocols",
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine());
        }
    }

    @Test
    void healthCheck_mayNameAHostThatTheCertificateLacks() throws Exception {
        try (Replica replica = Replica.builder("dublin").open();
                YServer server = YServer.builder(replica).tls(tls).start()) {
            for (String host : List.of("localhost", "127.0.0.1:" + server.port(), "proxy.example.test")) {
                try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", server.port())) {
                    socket.getOutputStream().write(("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
                    BufferedReader answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
                    assertEquals("HTTP/1.1 200 OK", answer.readLine(), host);
                }
            }
        }
    }

    static SSLContext selfSigned(Path file) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=localhost"));
        command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, keytool.waitFor(), output);

        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
