// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.messages.Setup;

/** Opens a server or a client, and runs the commands of its standard input until that ends. */
public final class Main {
    private Main() {}

    /**
     * Runs a process.
     *
     * @param arguments "server", name, URL of the pool and direct URL; or "client", name, user, address of the endpoint and file; then the
     *     {@link Setup}
     */
    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> Reports.surprise(thread.getName(), failure));
        List<String> words = List.of(arguments);
        Node node = words.get(0).equals("server")
                ? new ServerNode(words.get(1), words.get(2), words.get(3), Setup.parse(words.subList(4, words.size())))
                : new ClientNode(
                        words.get(1),
                        words.get(2),
                        URI.create(words.get(3)),
                        Path.of(words.get(4)),
                        Setup.parse(words.subList(5, words.size())));
        Commands commands = new Commands(node);
        Reports.send(Report.Type.READY, node.port());
        ExecutorService threads = Executors.newCachedThreadPool();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        input.lines().forEach(line -> threads.execute(() -> answer(commands, List.of(line.split("\t")))));
        Runtime.getRuntime().halt(0); // the controller has ended
    }

    private static void answer(Commands commands, List<String> words) {
        Command command = Command.valueOf(words.get(1));
        try {
            Reports.send(Report.Type.ANSWER, words.get(0), commands.run(command, words.subList(2, words.size())));
        } catch (Throwable failure) {
            Reports.classify(command.name(), failure);
            Reports.send(Report.Type.FAILURE, words.get(0), failure);
        }
    }
}
