// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;
import org.crdt4j.yjs.wire.UpdateWriter;
import org.jspecify.annotations.Nullable;

/** Encodes state vectors and updates: the changes of a transaction, or everything that a peer lacks. */
final class StateWriter {

    private static final Comparator<ClientItems> HIGH_FIRST =
            Comparator.<ClientItems>comparingLong(client -> client.id).reversed();

    private final Store store;
    private final Intake intake;

    /* an item without its first elements, or a gap if there is no item */
    private record Piece(@Nullable Item item, int skipped) {}

    StateWriter(Store store, Intake intake) {
        this.store = store;
        this.intake = intake;
    }

    /** Returns the state vector: the clock of the next element of each client. */
    byte[] stateVector() {
        List<ClientItems> all = new ArrayList<>();
        for (ClientItems client : store.clients.values()) {
            if (client.size() > 0) {
                all.add(client);
            }
        }
        all.sort(HIGH_FIRST);
        ByteOutput out = new ByteOutput().number(all.size());
        all.forEach(client -> out.number(client.id).number(client.end()));
        return out.toBytes();
    }

    static Map<Long, Integer> readVector(ByteInput in) {
        return readVector(in, client -> true);
    }

    private static Map<Long, Integer> readVector(ByteInput in, Predicate<Long> isWanted) {
        Map<Long, Integer> seen = new HashMap<>();
        for (int left = in.size(); left > 0; left--) {
            long client = in.number();
            int clock = in.count();
            if (isWanted.test(client)) {
                seen.put(client, clock);
            }
        }
        return seen;
    }

    /** Returns the changes of the transaction. */
    byte[] changes(int version) {
        Transaction transaction = store.transaction;
        List<ClientItems> grown = new ArrayList<>(transaction.changed.size());
        for (ClientItems client : transaction.changed) {
            if (client.end() > client.before) {
                grown.add(client);
            }
        }
        UpdateWriter out = UpdateWriter.of(version);
        out.rest.number(grown.size());
        grown.sort(HIGH_FIRST);
        for (ClientItems client : grown) {
            write(out, client, client.before, List.of());
        }
        writeDeletes(out, transaction.deleted);
        return out.toBytes();
    }

    /** Returns everything that a peer with this state vector lacks, including waiting items. */
    byte[] since(byte @Nullable [] vector, int version) {
        Map<Long, Integer> seen =
                vector == null ? Map.of() : readVector(new ByteInput(vector), store.clients::containsKey);
        List<ClientItems> grown = new ArrayList<>();
        Map<ClientItems, Ranges> deleted = new HashMap<>();
        for (ClientItems client : store.clients.values()) {
            int clock = seen.getOrDefault(client.id, 0);
            if (client.end() > clock || !waitingPieces(client, clock).isEmpty()) { // Yjs 14 refuses an empty section
                grown.add(client);
            }
            Ranges ranges = deletedOf(client);
            if (ranges.size() > 0) {
                deleted.put(client, ranges);
            }
        }
        UpdateWriter out = UpdateWriter.of(version);
        grown.sort(HIGH_FIRST);
        List<List<Piece>> waiting = new ArrayList<>();
        for (ClientItems client : grown) {
            waiting.add(waitingPieces(client, seen.getOrDefault(client.id, 0)));
        }
        out.rest.number(grown.size());
        for (int i = 0; i < grown.size(); i++) {
            ClientItems client = grown.get(i);
            write(out, client, seen.getOrDefault(client.id, 0), waiting.get(i));
        }
        writeDeletes(out, deleted);
        return out.toBytes();
    }

    /** Returns the state vector and the deletes that have taken effect. Nothing that waits is included. */
    byte[] snapshot() {
        Map<ClientItems, Ranges> deleted = new HashMap<>();
        for (ClientItems client : store.clients.values()) {
            Ranges ranges = appliedDeletesOf(client);
            if (ranges.size() > 0) {
                deleted.put(client, ranges);
            }
        }
        UpdateWriter out = UpdateWriter.of(1);
        writeDeletes(out, deleted);
        return new ByteOutput().octets(stateVector()).octets(out.toBytes()).toBytes();
    }

    private static Ranges appliedDeletesOf(ClientItems client) {
        Ranges ranges = new Ranges();
        for (int i = 0; i < client.size(); i++) {
            Item item = client.get(i);
            if (item.deleted) {
                ranges.add(item.clock, item.end());
            }
        }
        return ranges;
    }

    private Ranges deletedOf(ClientItems client) {
        Ranges ranges = appliedDeletesOf(client);
        Ranges later = intake.waitingDeletes.get(client);
        if (later != null) {
            ranges.addAll(later);
        }
        return ranges.unite();
    }

    /* the waiting items, with the gaps before them */
    private static List<Piece> waitingPieces(ClientItems client, int clock) {
        if (!client.isWaiting()) {
            return List.of();
        }
        boolean isStored = clock < client.end();
        int end = Math.max(client.end(), clock);
        List<Piece> pieces = new ArrayList<>();
        for (Item waiting : client.stillWaiting()) {
            Item item = Objects.requireNonNull(waiting);
            if (item.end() > end) {
                if (item.clock > end && (isStored || !pieces.isEmpty())) {
                    pieces.add(new Piece(null, item.clock - end));
                }
                pieces.add(new Piece(item, Math.max(end - item.clock, 0)));
                end = item.end();
            }
        }
        return pieces;
    }

    /** Returns the encoded size of everything that waits, including parts that are repeated or known. */
    int waitingBytes() {
        UpdateWriter out = UpdateWriter.of(1);
        for (ClientItems client : store.clients.values()) {
            if (client.isWaiting()) {
                out.client(client.id);
                client.stillWaiting().forEach(item -> ContentWriter.write(Objects.requireNonNull(item), 0, out));
            }
        }
        writeDeletes(out, intake.waitingDeletes);
        return out.rest.size();
    }

    private static void write(UpdateWriter out, ClientItems client, int clock, List<Piece> waiting) {
        boolean isStored = clock < client.end();
        int first = isStored ? client.indexOf(clock) : client.size();
        out.rest.number(client.size() - first + waiting.size());
        out.client(client.id);
        int start = clock;
        if (!isStored && !waiting.isEmpty()) {
            Piece piece = waiting.get(0);
            start = Objects.requireNonNull(piece.item).clock + piece.skipped;
        }
        out.rest.number(start);
        for (int i = first; i < client.size(); i++) {
            Item item = client.get(i);
            ContentWriter.write(item, i == first ? start - item.clock : 0, out);
        }
        for (Piece piece : waiting) {
            if (piece.item == null) {
                out.info(Item.SKIP);
                out.rest.number(piece.skipped);
            } else {
                ContentWriter.write(piece.item, piece.skipped, out);
            }
        }
    }

    private static void writeDeletes(UpdateWriter out, Map<ClientItems, Ranges> deleted) {
        out.rest.number(deleted.size());
        List<ClientItems> order = new ArrayList<>(deleted.keySet());
        order.sort(HIGH_FIRST);
        for (ClientItems client : order) {
            Ranges ranges = Objects.requireNonNull(deleted.get(client));
            out.beginDeletes();
            out.rest.number(client.id).number(ranges.size());
            for (int i = 0; i < ranges.size(); i++) {
                out.delete(ranges.clock(i), ranges.end(i) - ranges.clock(i));
            }
        }
    }
}
