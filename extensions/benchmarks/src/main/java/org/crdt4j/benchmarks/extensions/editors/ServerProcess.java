// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** A running server. Its answers are the lines that begin with an equals sign. */
final class ServerProcess implements AutoCloseable {

    /* One thread for all clients, which leaves the other processors to the server. */
    private final HttpClient http =
            HttpClient.newBuilder().executor(Runnable::run).build();
    private final Contender contender;
    private final Process process;
    private final BufferedReader output;
    private final long port;

    ServerProcess(Contender contender, Process process) throws IOException {
        this.contender = contender;
        this.process = process;
        output = process.inputReader(StandardCharsets.UTF_8);
        port = answer();
    }

    private long answer() throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("= ")) {
                return Long.parseLong(line.substring(2));
            }
        }
        throw new IOException(contender + " has ended");
    }

    /** Returns a client when it is synchronised. Only Hocuspocus needs its own protocol. */
    CompletableFuture<Client> connect(int id, String document, LongConsumer arrived) {
        Client client = new Client(id, contender == Contender.HOCUSPOCUS ? document : null, arrived);
        return http.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + port + "/" + document), client)
                .thenCompose(socket -> client.synced)
                .orTimeout(2, TimeUnit.MINUTES);
    }

    /** Returns the bytes of heap in use after a full collection. */
    long heap() throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        return answer();
    }

    /** Returns the processor time of all its threads so far, with those of compiler and collector. */
    long processorNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
