// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;

/** A private Redis on a free port of loopback. It writes nothing to the disk. */
public final class RedisServer implements AutoCloseable {
    private static final String PROGRAM = "redis-server";
    private static final String HOST = "127.0.0.1";
    private static final Pattern USED_MEMORY = Pattern.compile("used_memory:(\\d+)");

    private final Process process;
    private final int port;

    private RedisServer(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /**
     * Returns the version of the installed Redis.
     *
     * @throws IOException if there is none; the message says what to install
     */
    public static String version() throws IOException {
        try {
            Process process = new ProcessBuilder(PROGRAM, "--version").start();
            return process.inputReader(StandardCharsets.UTF_8)
                    .readAllAsString()
                    .replaceFirst("(?s).* v=(\\S+).*", "$1");
        } catch (IOException missing) {
            throw new IOException(
                    "there is no " + PROGRAM + " on the PATH; install Debian's package of that name, as .ci/redis does",
                    missing);
        }
    }

    /** Starts the server, and waits until it listens. */
    static RedisServer start() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            port = free.getLocalPort();
        }
        List<String> command = List.of(PROGRAM, "--bind", HOST, "--port", "" + port, "--save", "");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        BufferedReader log = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder lines = new StringBuilder();
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            if (line.contains("Ready to accept connections")) {
                return new RedisServer(process, port);
            }
            lines.append('\n').append(line);
        }
        throw new IOException(PROGRAM + " has not started:" + lines);
    }

    String address() {
        return HOST + ":" + port;
    }

    /** Returns the bytes that the server has allocated. */
    long usedMemory() throws IOException {
        try (Jedis jedis = new Jedis(HOST, port)) {
            Matcher used = USED_MEMORY.matcher(jedis.info("memory"));
            if (!used.find()) {
                throw new IOException(PROGRAM + " does not report its memory");
            }
            return Long.parseLong(used.group(1));
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
