// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;

/**
 * Plays a story of events once without copies. It then plays the story again for each event, with a copy of that event after
 * each later step, and demands that the service shows the same at each point.
 *
 * @param <S> the service
 */
final class RepeatedStory<S extends RepeatedStory.Service> {

    static final Instant START = Instant.parse("2026-03-02T09:00:00Z");

    /* A decision and the actions that follow from it can take several upkeeps. */
    private static final int UPKEEPS_OF_A_STEP = 3;

    /** A service that follows the pages. */
    interface Service {
        void timer(Instant now) throws SQLException;

        /** Returns what the reads show, and all that the service has sent. */
        String shown();
    }

    /** What outlasts a restart, apart from the replica: the clock, and a table of the application. */
    record Surroundings(InstantSource clock, List<Object> outbox) {}

    /** Where a copy arrives. */
    enum Place {
        SAME_NODE,
        RESTARTED_NODE,
        PEER_WITHOUT_THE_EVENT
    }

    private record Step<S>(Instant time, String name, BiFunction<S, Instant, Consumer<S>> source) {}

    private final BiFunction<Replica, Surroundings, S> services;
    private final List<Step<S>> steps = new ArrayList<>();

    RepeatedStory(BiFunction<Replica, Surroundings, S> services) {
        this.services = services;
    }

    /** Adds an event some time after the previous step. Each copy gets the time of the first. */
    RepeatedStory<S> event(Duration pause, String name, BiConsumer<S, Instant> consumer) {
        return decided(pause, name, (source, time) -> service -> consumer.accept(service, time));
    }

    /** Adds an event whose source reads the service once, before the event enters the queue. */
    RepeatedStory<S> decided(Duration pause, String name, BiFunction<S, Instant, Consumer<S>> source) {
        Instant last = steps.isEmpty() ? START : steps.get(steps.size() - 1).time();
        steps.add(new Step<>(last.plus(pause), name, source));
        return this;
    }

    RepeatedStory<S> pass(Duration pause) {
        return event(pause, "nothing", (service, time) -> {});
    }

    /** Returns what the service shows in the end. Short of a full build, the events take turns with the places. */
    String check() throws SQLException {
        List<Place> all = List.of(Place.values());
        return check(step -> Scale.isFull() ? all : List.of(all.get(step % all.size())));
    }

    /** Repeats each event at each of these places. */
    String check(Place... places) throws SQLException {
        return check(_ -> List.of(places));
    }

    private String check(IntFunction<List<Place>> placesOfStep) throws SQLException {
        List<String> once = new ArrayList<>();
        try (Run run = new Run()) {
            for (Step<S> step : steps) {
                run.take(step);
                once.add(run.shown());
            }
        }
        for (int repeated = 0; repeated < steps.size(); repeated++) {
            for (Place place : placesOfStep.apply(repeated)) {
                compare(once, repeated, place);
            }
        }
        return once.get(once.size() - 1);
    }

    private void compare(List<String> once, int repeated, Place place) throws SQLException {
        try (Run run = new Run()) {
            List<Consumer<S>> events = new ArrayList<>();
            for (int index = 0; index < steps.size(); index++) {
                String where = "'" + steps.get(repeated).name() + "' again at the " + place + ", step " + index;
                events.add(run.take(steps.get(index)));
                assertEquals(once.get(index), run.shown(), where);
                if (index >= repeated) {
                    run.repeat(events.get(repeated), place);
                    assertEquals(once.get(index), run.shown(), where);
                }
            }
        }
    }

    private final class Run implements AutoCloseable {
        private Instant now = START;
        private final Surroundings surroundings = new Surroundings(() -> now, new ArrayList<>());
        private final InMemoryStorage storage = new InMemoryStorage();
        private Replica replica = open();
        private S service = services.apply(replica, surroundings);

        private Replica open() {
            return Replica.builder("eu")
                    .time(surroundings.clock())
                    .storage(storage)
                    .open();
        }

        Consumer<S> take(Step<S> step) {
            now = step.time();
            Consumer<S> event = step.source().apply(service, now);
            event.accept(service);
            return event;
        }

        void repeat(Consumer<S> event, Place place) {
            if (place == Place.PEER_WITHOUT_THE_EVENT) {
                try (Replica peer =
                        Replica.builder("us").time(surroundings.clock()).open()) {
                    event.accept(services.apply(peer, surroundings));
                    peer.deltasSince(replica.version()).forEach(replica::receive);
                }
                return;
            }
            if (place == Place.RESTARTED_NODE) {
                replica.close();
                replica = open();
                service = services.apply(replica, surroundings);
            }
            event.accept(service);
        }

        String shown() throws SQLException {
            for (int upkeep = 0; upkeep < UPKEEPS_OF_A_STEP; upkeep++) {
                service.timer(now);
            }
            return service.shown();
        }

        @Override
        public void close() {
            replica.close();
        }
    }
}
