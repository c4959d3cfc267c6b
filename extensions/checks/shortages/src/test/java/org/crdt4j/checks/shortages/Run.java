// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.testing.Jvm;

/**
 * One child through its shortages, and the verdict. The child has to work fully and match the ledgers, or report a failure. If it reports one,
 * it is killed and started again, and then has to work fully and have all that was acknowledged.
 */
final class Run {

    /* A child that has reported a failure passes either way. This wait only decides whether it counts as working. */
    private static final Duration PATIENCE_AFTER_A_REPORT = Duration.ofSeconds(45);
    /* Starting a process and filling its heap need only the processor, and take a hundred times as long on a busy machine. */
    private static final Duration PATIENCE_WITH_THE_MACHINE = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 250;

    /* Only optimized code loses its finally blocks when the heap runs out. A run is short, so the library is compiled after few calls. */
    private static final String[] OPTIMIZING_COMPILER = {
        "-XX:TieredStopAtLevel=4",
        "-XX:CompileCommand=quiet",
        "-XX:CompileCommand=CompileThresholdScaling,org.crdt4j.*::*,0.02"
    };

    private final Subject subject;
    private final long seed;
    private final Settings settings;
    private final Path folder;
    private final SplittableRandom random;
    private final String collector;
    private final List<Side> peers = new ArrayList<>();
    private final List<Child> children = new ArrayList<>();
    private Scene scene;
    private boolean mayReport;
    private int dropped;

    Run(Subject subject, long seed, Settings settings, Path folder) {
        this.subject = subject;
        this.seed = seed;
        this.settings = settings;
        this.folder = folder;
        random = new SplittableRandom(31 * seed + subject.name().hashCode());
        collector = random.nextBoolean() ? "-XX:+UseG1GC" : "-XX:+UseSerialGC";
    }

    Outcome perform() throws IOException, InterruptedException {
        Files.createDirectories(folder);
        try {
            scene = subject.newScene(folder);
            startPeer();
            startChild();
            awaitNewWrites();
            causeShortages();
            return judge();
        } catch (AssertionError | RuntimeException failure) {
            String evidence = failure + "\n" + evidence();
            note(evidence);
            return new Outcome(subject, seed, dropped, Outcome.Kind.FAILED, evidence);
        } finally {
            children.forEach(Child::close);
            peers.forEach(Side::close);
        }
    }

    private void causeShortages() {
        writers().forEach(writer -> ask(writer, "write"));
        for (int done = 0; done < settings.shortages(); done++) {
            awaitWritesOfThePeer(random.nextInt(30));
            Shortage shortage =
                    settings.kinds().get(random.nextInt(settings.kinds().size()));
            boolean disconnects = random.nextInt(6) == 0;
            if (disconnects) {
                scene.disconnect(this);
            }
            note("shortage " + shortage + (disconnects ? " without a connection; " : "; ") + child().ledger);
            ask(child(), "shortage " + shortage, PATIENCE_WITH_THE_MACHINE);
            if (disconnects) {
                scene.reconnect(this);
            }
        }
    }

    private void awaitWritesOfThePeer(int count) {
        Ledger ledger = peer().ledger;
        int target = ledger.with(Event.BEGUN).size() + count;
        await(
                "the peer begins " + count + " writes",
                () -> ledger.with(Event.BEGUN).size() < target ? "it has not" : "");
    }

    private Outcome judge() throws IOException, InterruptedException {
        mayReport = true;
        String fault = faultOfChecks();
        mayReport = false;
        String report = ask(child(), "report");
        if (report.isEmpty() && !fault.isEmpty()) {
            throw new AssertionError("the child reports nothing, but " + fault);
        }
        scene.checkReport(this);
        if (report.isEmpty()) {
            endChild();
            return new Outcome(subject, seed, dropped, Outcome.Kind.REPAIRED, "");
        }
        note("the child reports " + report + (fault.isEmpty() ? "" : fault + "\n" + evidence()));
        restartChild(fault.isEmpty());
        Outcome.Kind kind = fault.isEmpty() ? Outcome.Kind.REPORTED_BUT_WORKING : Outcome.Kind.REPORTED;
        return new Outcome(
                subject, seed, dropped, report.contains(Reports.STOPPED) ? Outcome.Kind.STOPPED : kind, report + fault);
    }

    private String faultOfChecks() {
        try {
            checkExchange();
            scene.check(this);
            return "";
        } catch (AssertionError fault) {
            return fault.getMessage();
        }
    }

    private void endChild() {
        Set<String> missing = children.get(0).ledger.with(Event.RETURNED);
        missing.removeAll(contentOf(child()).elements());
        dropped = missing.size();
        scene.end(this);
        child().close();
        checkStored(required());
    }

    private void restartChild(boolean hasWorked) {
        child().close();
        checkStored(hasWorked ? required() : scene.durable(child().ledger));
        if (!peer().isRunning()) { // a check has failed between killing the peer and starting it again
            startPeer();
        }
        startChild();
        checkExchange();
        awaitAnswer(child(), "report", "");
        endChild();
    }

    private void checkStored(Set<String> required) {
        String faults = scene.stored()
                .map(content -> content.faults(required, written()))
                .orElse("");
        if (!faults.isEmpty()) {
            throw new AssertionError("the stored data " + faults);
        }
    }

    /** Checks that new writes cross in both directions and reach the listener. It then pauses the load, and compares the data with the ledgers. */
    void checkExchange() {
        String heard = ask(child(), "heard");
        awaitNewWrites();
        await("the listener of the child is called", () -> ask(child(), "heard").equals(heard) ? "it is not" : "");
        for (Side side : List.of(child(), peer())) {
            ask(side, "pause");
        }
        for (Side side : List.of(child(), peer())) {
            await("each write of " + side.name + " has an outcome", () -> {
                Set<String> open = side.ledger.open();
                return open.isEmpty()
                        ? ""
                        : open.size() + " have none, such as " + open.iterator().next();
            });
        }
        awaitAllWrites(child());
        awaitAllWrites(peer());
    }

    private void awaitNewWrites() {
        Set<String> older = written();
        writers().forEach(writer -> ask(writer, "write slowly"));
        for (Side writer : writers()) {
            Side other = writer == child() ? peer() : child();
            await("a new write of " + writer.name + " is acknowledged and reaches " + other.name, () -> {
                Set<String> acknowledged = writer.ledger.with(Event.ACKNOWLEDGED);
                acknowledged.removeAll(older);
                if (acknowledged.isEmpty()) {
                    return "none is acknowledged";
                }
                return contentOf(other).elements().stream().anyMatch(acknowledged::contains) ? "" : "none has arrived";
            });
        }
    }

    private List<Side> writers() {
        return scene.childWrites() ? List.of(child(), peer()) : List.of(peer());
    }

    /** Waits until a side has what the ledgers demand, and all else that the child and its peer have. */
    void awaitAllWrites(Side side) {
        await(side.name + " matches the ledgers", () -> {
            Set<String> required = required();
            required.addAll(contentOf(child()).elements());
            required.addAll(contentOf(peer()).elements());
            return contentOf(side).faults(required, written());
        });
    }

    private Set<String> required() {
        Set<String> required = new HashSet<>();
        peers.forEach(peer -> required.addAll(peer.ledger.with(Event.RETURNED)));
        children.forEach(
                each -> required.addAll(each == child() ? scene.kept(each.ledger) : scene.durable(each.ledger)));
        return required;
    }

    private Set<String> written() {
        Set<String> written = new HashSet<>();
        Stream.concat(peers.stream(), children.stream()).forEach(side -> written.addAll(side.ledger.with(Event.BEGUN)));
        return written;
    }

    private Content contentOf(Side side) {
        return Content.parse(ask(side, "content"));
    }

    Child child() {
        return children.get(children.size() - 1);
    }

    Side peer() {
        return peers.get(peers.size() - 1);
    }

    private void startChild() {
        String heap = scene.heapMegabytes() + "m";
        Jvm jvm = Jvm.of(ChildMain.class)
                .options("-Xms" + heap, "-Xmx" + heap, collector)
                .options("-XX:ParallelGCThreads=1", "-XX:-ClassUnloading") // a shortage has dozens of full collections
                .options("-Xss" + ThreadLimit.STACK_MEGABYTES + "m")
                .options(OPTIMIZING_COMPILER)
                .preferring(settings.jars());
        children.add(new Child("child" + children.size(), scene.child(), jvm, folder));
        note("started " + child().name + " with " + collector);
        ask(child(), "pause", PATIENCE_WITH_THE_MACHINE);
    }

    /** Starts the peer, or the successor of one that was killed. */
    void startPeer() {
        peers.add(scene.startPeer(this));
        ask(peer(), "pause", PATIENCE_WITH_THE_MACHINE);
    }

    Side healthyService(List<String> arguments) {
        return Side.here("peer" + peers.size(), arguments);
    }

    Side healthyProcess(List<String> arguments) {
        return new Child(
                "peer" + peers.size(),
                arguments,
                Jvm.of(ChildMain.class).options("-Xmx128m", "-XX:+UseSerialGC"),
                folder);
    }

    /** Returns the answer to a command. The check fails if the command fails or hangs. */
    String ask(Side side, String command) {
        return ask(side, command, settings.patience());
    }

    private static String ask(Side side, String command, Duration limit) {
        try {
            return side.send(command).get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException failure) {
            throw new AssertionError(side.name + " does not answer \"" + command + "\": " + failure, failure);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupt);
        }
    }

    /** Lets time pass, for damage that shows only when a timer is due. */
    void rest(Duration time) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < time.toNanos()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    void awaitYes(Side side, String question) {
        awaitAnswer(side, question, "true");
    }

    void awaitAnswer(Side side, String command, String expected) {
        await(side.name + " answers \"" + command + "\" with \"" + expected + "\"", () -> {
            String answer = ask(side, command);
            return answer.equals(expected) ? "" : "the answer is \"" + answer + "\"";
        });
    }

    /** Waits until a check returns an empty text in place of what is wrong. */
    private void await(String what, Supplier<String> check) {
        note("waiting until " + what);
        long start = System.nanoTime();
        for (String fault = attempt(check); !fault.isEmpty(); fault = attempt(check)) {
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            if (waited.compareTo(patience()) >= 0) {
                throw new AssertionError(
                        "it was expected for " + waited.toSeconds() + " s that " + what + ": " + fault);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    /* A read may fail for a while, as while a space is loaded again. */
    private static String attempt(Supplier<String> check) {
        try {
            return check.get();
        } catch (AssertionError failedCommand) {
            return failedCommand.getMessage();
        }
    }

    private Duration patience() {
        String report = mayReport ? ask(child(), "report") : "";
        if (report.contains(Reports.STOPPED)) {
            return Duration.ZERO;
        }
        return report.isEmpty() ? settings.patience() : PATIENCE_AFTER_A_REPORT;
    }

    private String evidence() throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder();
        for (Child child : children) {
            child.dumpThreads();
        }
        for (Side side : Stream.<Side>concat(children.stream(), peers.stream()).toList()) {
            String figures = side.send("figures")
                    .exceptionally(Throwable::toString)
                    .completeOnTimeout("no figures", 10, TimeUnit.SECONDS)
                    .join();
            text.append("    ").append(side.ledger).append("; ").append(figures).append('\n');
        }
        return text + "    the logs and the stacks of the threads are in " + folder;
    }

    private void note(String text) {
        try {
            Files.writeString(
                    folder.resolve("events.log"),
                    LocalTime.now(ZoneId.systemDefault()) + " " + text + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
