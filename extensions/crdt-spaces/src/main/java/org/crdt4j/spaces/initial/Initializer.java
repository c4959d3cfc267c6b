// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.initial;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.loaded.Caller;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.replica.host.InitialContent;
import org.crdt4j.spaces.replica.host.InitialContent.Event;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.runtime.Settings;

/** Runs the application's call that gives objects their initial content. Thread-safe. */
public record Initializer(Settings settings, LoadedSpaces spaces) {

    /** Returns whether the space has got events. */
    public boolean initialize(String space, Consumer<? super Transaction> content) {
        return initialize(space, _ -> true, content);
    }

    /** Does the same, but stores nothing if the space has been replaced by a copy for which the content is not meant. */
    public boolean initialize(String space, Predicate<LoadedSpace> isMeant, Consumer<? super Transaction> content) {
        Caller.checkOutside("initialize");
        List<Event> events = spaces.use(
                space,
                loaded -> ReplicaHost.of(loaded.replica())
                        .initial()
                        .prepare(() -> settings.replica(space), content, settings.isClient()));
        if (events.isEmpty()) {
            return false;
        }
        spaces.reader.refresh(space); // another process may have written the objects a moment ago
        return spaces.use(space, loaded -> isMeant.test(loaded) && add(loaded, claimed(loaded, events)));
    }

    /* If other content has the claim and no message, the log or the upload of a client brings that content. */
    private List<Event> claimed(LoadedSpace loaded, List<Event> events) {
        Claims claims = new Claims(spaces.openStore(), loaded.name());
        Set<Long> done = InitialContent.objectsOf(loaded.replica().version());
        List<Event> winners = new ArrayList<>();
        for (Event event : events) {
            if (done.contains(InitialContent.objectOf(event.replicaId()))) {
                continue;
            }
            Event first = InitialContent.isContent(event.replicaId())
                    ? claims.claim(loaded.generation().number(), event)
                    : event;
            if (first.replicaId().equals(event.replicaId())) {
                winners.add(event);
            } else if (first.message().length > 0) {
                winners.add(first);
            }
        }
        return winners;
    }

    private static boolean add(LoadedSpace loaded, List<Event> events) {
        InitialContent initial = ReplicaHost.of(loaded.replica()).initial();
        return loaded.addMessages(log -> {
            for (Event event : events) {
                if (initial.add(event)) {
                    log.add(event.message());
                    long last = loaded.replica().version().get(event.replicaId());
                    loaded.made(CausalContext.of(VersionVector.of(event.replicaId(), last)));
                }
            }
        });
    }
}
