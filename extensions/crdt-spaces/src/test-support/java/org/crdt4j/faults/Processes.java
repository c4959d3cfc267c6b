// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.Store;

/** Processes on one store, each with a line of its own. Nothing happens by a timer unless a test sets one. */
public final class Processes implements AutoCloseable {

    public static final Duration LONG = Duration.ofMinutes(2);

    /** One process. */
    public record Running(Spaces spaces, Line line, List<LostChangesException> losses) {

        public Space space(String name) {
            return spaces.space(name);
        }
    }

    public final Store store;
    private final List<Running> all = new ArrayList<>();

    public Processes(Store store) {
        this.store = store;
    }

    public Running start() {
        return start(builder -> builder);
    }

    public Running start(UnaryOperator<SpacesBuilder> settings) {
        return start(new Line(store), settings);
    }

    public Running start(Line line, UnaryOperator<SpacesBuilder> settings) {
        List<LostChangesException> losses = new CopyOnWriteArrayList<>();
        SpacesBuilder builder = Spaces.builder("process-" + all.size())
                .store(line.store())
                .lease(Duration.ofDays(1))
                .pollEvery(Duration.ofDays(1))
                .patience(LONG)
                .onLost(losses::add);
        Running started = new Running(settings.apply(builder).open(), line, losses);
        all.add(started);
        return started;
    }

    /** Returns the processes that were started. */
    public List<Running> started() {
        return List.copyOf(all);
    }

    /** Makes changes and waits until they are stored. */
    public static void stored(Space space, Runnable changes) {
        done(space.confirm(changes));
    }

    public static <T> T done(CompletableFuture<T> future) {
        boolean isDone = future.handle((result, failure) -> true)
                .completeOnTimeout(false, LONG.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (!isDone) {
            throw Line.gaveUp("the future did not complete");
        }
        return future.join();
    }

    @Override
    public void close() {
        try (store) {
            for (Running each : all) {
                each.line.mend();
                each.spaces.close();
            }
        }
    }
}
