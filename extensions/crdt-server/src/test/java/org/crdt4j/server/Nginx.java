// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An nginx of its own on a free port of this machine, with only the settings that a WebSocket needs. It replaces the header Host. */
final class Nginx implements AutoCloseable {

    private static final int ATTEMPTS = 5;
    private static final String CONFIGURATION = """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log error.log;
            events {}
            http {
                access_log off;
                client_body_temp_path temp;
                fastcgi_temp_path temp;
                proxy_temp_path temp;
                scgi_temp_path temp;
                uwsgi_temp_path temp;
                server {
                    listen 127.0.0.1:PORT;
                    location / {
                        proxy_pass http://127.0.0.1:SERVER;
                        proxy_http_version 1.1;
                        proxy_set_header Upgrade $http_upgrade;
                        proxy_set_header Connection "upgrade";
                    }
                }
            }
            """;

    final int port;
    private final Process process;

    private Nginx(int port, Process process) {
        this.port = port;
        this.process = process;
    }

    /** Starts a proxy for a server on this machine, or skips the test if the program is missing. */
    static Nginx before(int server, Path folder) throws IOException, InterruptedException {
        Path program = Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "nginx"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(() -> abort("There is no nginx here: editors were NOT tested behind a proxy."));
        Path output = folder.resolve("output.log");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) { // another process may take the port first
            int port = freePort();
            Files.writeString(
                    folder.resolve("nginx.conf"),
                    CONFIGURATION.replace("PORT", String.valueOf(port)).replace("SERVER", String.valueOf(server)));
            Process process = new ProcessBuilder(program.toString(), "-p", folder + "/", "-c", "nginx.conf")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            while (!process.waitFor(10, TimeUnit.MILLISECONDS)) {
                if (Files.exists(folder.resolve("nginx.pid"))) { // it is written when the server listens
                    return new Nginx(port, process);
                }
            }
        }
        throw new IOException("nginx does not start: " + Files.readString(output));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
