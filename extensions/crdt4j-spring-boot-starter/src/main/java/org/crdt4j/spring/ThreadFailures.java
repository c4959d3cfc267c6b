// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects {@code threadFailure()} of the parts that have no health entry of their own. The entries of the replica and of the spaces show
 * them, and each has a gauge. Thread-safe.
 */
final class ThreadFailures {

    /** Its text stands for it in the name of its gauge and in the health entry. */
    enum Part {
        CLIENTS,
        EDITORS,
        CACHE,
        ACTUATOR;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Source(Part part, Supplier<Optional<String>> failure) {}

    private final List<Source> sources = new CopyOnWriteArrayList<>();
    private final List<Consumer<Part>> observers = new CopyOnWriteArrayList<>();

    /** Adds the method of an object to a part, which may have several. */
    synchronized void watch(Part part, Supplier<Optional<String>> failure) {
        boolean isNew = sources.stream().noneMatch(source -> source.part == part);
        sources.add(new Source(part, failure));
        if (isNew) {
            observers.forEach(observer -> observer.accept(part));
        }
    }

    /** Gives an observer the parts that the application has, and then each later one. */
    synchronized void observe(Consumer<Part> observer) {
        observers.add(observer);
        sources.stream().map(Source::part).distinct().forEach(observer);
    }

    /** Returns what a part has reported. */
    Stream<String> of(Part part) {
        return sources.stream()
                .filter(source -> source.part == part)
                .flatMap(source -> source.failure.get().stream())
                .distinct();
    }
}
