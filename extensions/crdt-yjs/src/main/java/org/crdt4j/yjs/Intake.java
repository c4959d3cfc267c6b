// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies remote updates. Items whose dependencies are missing wait, but are already forwarded to other peers. */
final class Intake {

    private final Store store;

    /** Deletes of elements that have not arrived. */
    final Map<ClientItems, Ranges> waitingDeletes = new LinkedHashMap<>();

    Intake(Store store) {
        this.store = store;
    }

    /**
     * Applies an update, within a transaction. This cannot fail, since every update that can be decoded can be stored.
     *
     * @return false if some of it may have to wait
     */
    boolean take(UpdateContent content) {
        store.adopt(content);
        store.transaction.isRemote = true;
        Deque<ClientItems> work = new ArrayDeque<>();
        content.items().forEach((client, items) -> {
            client.await(items);
            work.add(client);
        });
        while (!work.isEmpty()) {
            placeWaiting(work.remove(), work);
        }
        content.deleted().forEach(this::delete);
        if (!waitingDeletes.isEmpty()) {
            for (ClientItems client : List.copyOf(store.transaction.changed)) {
                Ranges ranges = waitingDeletes.remove(client);
                if (ranges != null) {
                    delete(client, ranges);
                }
            }
        }
        boolean isPlaced = true;
        for (ClientItems client : content.items().keySet()) {
            isPlaced &= !client.isWaiting();
        }
        if (!content.newClients().isEmpty() || !content.newRoots().isEmpty()) {
            dropUnused(content);
        }
        return isPlaced && waitingDeletes.isEmpty();
    }

    /* An update can name clients and roots without giving them anything. They would take memory that no limit counts. */
    private void dropUnused(UpdateContent content) {
        Set<@Nullable Object> awaited = Collections.newSetFromMap(new IdentityHashMap<>());
        for (ClientItems client : content.items().keySet()) {
            for (Item item : client.stillWaiting()) {
                Collections.addAll(awaited, Objects.requireNonNull(item).origin, item.rightOrigin, item.parent);
            }
        }
        for (ClientItems client : content.newClients().values()) {
            if (client.isUnused() && !awaited.contains(client) && !waitingDeletes.containsKey(client)) {
                store.clients.remove(client.id);
            }
        }
        content.newRoots().forEach((name, root) -> {
            if (root.start == null && root.map.isEmpty() && !awaited.contains(root)) {
                store.roots.remove(name);
            }
        });
    }

    boolean isWaiting() {
        return !waitingDeletes.isEmpty() || store.clients.values().stream().anyMatch(ClientItems::isWaiting);
    }

    /* If a dependency of a client's next item is missing, the client waits for exactly that element, and continues when it has arrived. */
    private void placeWaiting(ClientItems client, Deque<ClientItems> work) {
        int before = client.end();
        while (client.isWaiting()) {
            Item item = client.nextWaiting();
            if (item.clock > client.end()) {
                break; // an update with the missing items must arrive first
            }
            if (item.end() > client.end()) {
                if (lacks(client, item.origin, item.originClock) || lacks(client, item.rightOrigin, item.rightClock)) {
                    break;
                }
                store.placing.integrate(item);
            }
            client.passWaiting();
        }
        if (client.end() > before && !client.waiters.isEmpty()) {
            wake(client, work);
        }
    }

    private static void wake(ClientItems client, Deque<ClientItems> work) {
        List<ClientItems> waiters = List.copyOf(client.waiters);
        client.waiters.clear();
        for (ClientItems waiter : waiters) {
            if (waiter.awaitedClock < client.end()) {
                waiter.awaited = null;
                work.add(waiter);
            } else {
                client.waiters.add(waiter);
            }
        }
    }

    private static boolean lacks(ClientItems client, @Nullable ClientItems other, int clock) {
        if (other == null || other == client || clock < other.end()) {
            return false;
        }
        if (client.awaited != other || client.awaitedClock != clock) {
            if (client.awaited != null) {
                client.awaited.waiters.remove(client);
            }
            client.awaited = other;
            client.awaitedClock = clock;
            other.waiters.add(client);
        }
        return true;
    }

    private void delete(ClientItems client, Ranges ranges) {
        int known = client.end();
        for (int r = 0; r < ranges.size(); r++) {
            int clock = ranges.clock(r);
            int end = ranges.end(r);
            if (end > known) {
                waitingDeletes.computeIfAbsent(client, key -> new Ranges()).add(Math.max(clock, known), end);
            }
            if (clock < known) {
                store.delete(client, clock, end);
            }
        }
    }

    /* how far a client would get with an update */
    private static final class Reach {
        int end;
        int placed;
    }

    /** Returns whether an update could be applied completely now, in whatever order of its parts. */
    boolean isComplete(UpdateContent content) {
        Map<ClientItems, Reach> reached = new LinkedHashMap<>();
        content.items()
                .keySet()
                .forEach(client -> reached.computeIfAbsent(client, key -> new Reach()).end = client.end());
        boolean grew = true;
        while (grew) {
            grew = false;
            for (Map.Entry<ClientItems, List<Item>> entry : content.items().entrySet()) {
                Reach reach = Objects.requireNonNull(reached.get(entry.getKey()));
                List<Item> items = entry.getValue();
                while (reach.placed < items.size() && isReady(items.get(reach.placed), reached)) {
                    reach.end = Math.max(reach.end, items.get(reach.placed++).end());
                    grew = true;
                }
            }
        }
        return content.items().entrySet().stream()
                        .allMatch(entry -> Objects.requireNonNull(reached.get(entry.getKey())).placed
                                == entry.getValue().size())
                && content.deleted().entrySet().stream()
                        .allMatch(entry ->
                                isKnown(entry.getKey(), entry.getValue().unite().last() - 1, reached));
    }

    private static boolean isReady(Item item, Map<ClientItems, Reach> reached) {
        return isKnown(item.client, item.clock - 1, reached)
                && isKnown(item.origin, item.originClock, reached)
                && isKnown(item.rightOrigin, item.rightClock, reached);
    }

    private static boolean isKnown(@Nullable ClientItems client, int clock, Map<ClientItems, Reach> reached) {
        if (client == null) {
            return true;
        }
        Reach reach = reached.get(client);
        return clock < (reach == null ? client.end() : reach.end);
    }
}
