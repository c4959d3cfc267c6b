// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.faults.Choices;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Pace;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.verdict.Period;

/** Has one process confirm a change, and another look for it at once, again and again while faults happen. */
final class VisibilityProbe implements AutoCloseable {
    private static final Optional<String> NO = Optional.of("false");

    private final Cluster cluster;
    private final Choices choices;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final AtomicInteger completed = new AtomicInteger();
    private final Pace pace = new Pace(10, 250);
    private final Thread thread = new Thread(this::run, "visibility-probe");

    VisibilityProbe(Cluster cluster, Choices choices) {
        this.cluster = cluster;
        this.choices = choices;
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!stopped.isDone()) {
            probe(choices.of(SpaceName.SHARED), choices.of(cluster.members()), choices.of(cluster.members()));
            pace.pause(choices.random());
        }
    }

    private void probe(SpaceName space, Member writer, Member reader) {
        long start = System.nanoTime();
        Optional<String> written = ask(writer, Command.WRITE_AND_CONFIRM, space);
        if (written.isEmpty()) {
            return;
        }
        String[] idAndToken = written.orElseThrow().split(" ", 2);
        String id = idAndToken[0];
        Command command = chooseWayToLook(reader);
        Optional<String> found = ask(reader, command, space, id, idAndToken[1]);
        if (found.equals(NO)) {
            Promise promise = command == Command.HAS_AFTER_TOKEN ? Promise.READ_TOKEN : Promise.VISIBLE;
            cluster.ledger()
                    .violated(
                            promise,
                            reader.name() + " lacks " + id + " in " + space + " for " + command,
                            Period.since(start));
        }
        found.ifPresent(answer -> completed.incrementAndGet());
    }

    private Command chooseWayToLook(Member reader) {
        if (reader instanceof Server && cluster.setup().keepsHistory() && choices.flip()) {
            return Command.LABEL;
        }
        return choices.flip() ? Command.HAS_AFTER_TOKEN : Command.HAS_AFTER_CATCHING_UP;
    }

    private Optional<String> ask(Member member, Command command, Object... arguments) {
        CompletableFuture<Optional<String>> answer = member.process().send(command, arguments);
        CompletableFuture.anyOf(answer, stopped).join();
        return answer.getNow(Optional.empty());
    }

    void hurry() {
        pace.hurry();
    }

    /** Returns how many probes were answered. */
    int completed() {
        return completed.get();
    }

    @Override
    public void close() {
        stopped.complete(null);
        hurry();
        Waits.until("the probe ends", () -> !thread.isAlive());
    }
}
