// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.change;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;

/** The operations of W13. It calls only methods of the last release, so it runs with those classes too. */
public final class LibraryChanges implements Changes {

    private static final String LINE = "The quick brown fox jumps over the lazy dog again\n";
    private static final int LINES_PER_MARK = 3;
    private static final int BURST = 64;

    private final SplittableRandom random = new SplittableRandom(13);
    private final Replica replica = open(1);
    private final Replica peer = open(2);
    private int observed;

    /** Removes a range of a text. */
    private interface Deletion {
        void delete(int start, int end);
    }

    private static Replica open(int number) {
        return Replica.builder("replica-" + number)
                .random(new Random(number))
                .listenerExecutor(Runnable::run)
                .open();
    }

    private static ReplicaContext context(int number) {
        return ReplicaContext.of(ReplicaId.of(number), new HybridClock(InstantSource.system()));
    }

    @Override
    public IntSupplier prepare(String benchmark, int size) {
        return switch (benchmark) {
            case "nestedAdd" -> nestedAdd(size);
            case "transaction" -> transaction(size);
            case "nestedPutPushed" -> nestedPutPushed(size);
            case "putAndDigest" -> put(size, () -> observed += replica.digest().length);
            case "putAndCatchUp" -> put(size, this::catchUp);
            case "keystrokeInTransaction" -> keystrokeInTransaction(size);
            case "keystrokeAmongMarks" -> keystrokeAmongMarks(size);
            case "increment" -> {
                ReplicatedCounter counter = replica.counter("counter");
                yield writing(size, unused -> counter.increment());
            }
            case "add" -> writing(size, set(size)::add);
            case "put" -> put(size, () -> {});
            case "contains" -> {
                ReplicatedSet<Integer> set = set(size);
                yield reading(size, element -> set.contains(element) ? 1 : 0);
            }
            case "get" -> {
                ReplicatedMap<Integer, Integer> map = map(size);
                yield reading(size, key -> map.get(key).orElseThrow());
            }
            case "keystroke" -> {
                ReplicatedText text = text(size);
                yield typing(size, index -> text.insert(index, "x"), text::delete);
            }
            default -> standAlone(benchmark, size);
        };
    }

    private IntSupplier standAlone(String benchmark, int size) {
        return switch (benchmark) {
            case "bareIncrement" -> {
                ResettableCounter counter = new ResettableCounter(context(1));
                yield writing(size, unused -> counter.increment());
            }
            case "bareAdd" -> writing(size, bareSet(1, 0, size)::add);
            case "barePut" -> {
                LastWriterWinsMap<Integer, Integer> map = bareMap(size);
                yield writing(size, key -> map.put(key, key));
            }
            case "bareContains" -> {
                AddWinsSet<Integer> set = bareSet(1, 0, size);
                yield reading(size, element -> set.contains(element) ? 1 : 0);
            }
            case "bareGet" -> {
                LastWriterWinsMap<Integer, Integer> map = bareMap(size);
                yield reading(size, key -> map.get(key).orElseThrow());
            }
            case "bareKeystroke" -> {
                Text text = new Text(context(1));
                times(size / LINE.length(), line -> text.append(LINE));
                yield typing(size, index -> text.insert(index, "x"), text::delete);
            }
            case "bareDeltaJoin" -> {
                AddWinsSet<Integer> writer = bareSet(1, 0, size);
                AddWinsSet<Integer> reader = new AddWinsSet<>(context(2));
                reader.join(writer.state());
                yield reading(size, element -> reader.join(writer.add(element)) ? 1 : 0);
            }
            case "bareStateJoin" -> {
                var one = bareSet(1, 0, size).state();
                var other = bareSet(2, size / 2, size).state();
                yield () -> one.join(other).store().size();
            }
            default -> throw new IllegalArgumentException("there is no benchmark " + benchmark);
        };
    }

    private IntSupplier nestedAdd(int size) {
        var sets = replica.mapOf("sets", AddWinsSet.<Integer>type());
        sets.update("large", set -> times(size, set::add));
        return writing(size, element -> sets.update("large", set -> set.add(element)));
    }

    private IntSupplier transaction(int size) {
        set(size);
        return writing(
                size,
                element -> replica.update(all -> {
                    all.counter("counter").increment();
                    all.<Integer>set("set").add(element);
                }));
    }

    private IntSupplier nestedPutPushed(int size) {
        var type = LastWriterWinsMap.<Integer, Integer>type();
        var maps = replica.mapOf("maps", type);
        maps.update("large", map -> times(size, key -> map.put(key, key)));
        catchUp();
        peer.mapOf("maps", type).onChange(change -> observed++);
        replica.onPush(peer::receive);
        return writing(size, key -> maps.update("large", map -> map.put(key, random.nextInt())));
    }

    private IntSupplier put(int size, Runnable afterwards) {
        ReplicatedMap<Integer, Integer> map = map(size);
        afterwards.run();
        return writing(size, key -> {
            map.put(key, random.nextInt());
            afterwards.run();
        });
    }

    private IntSupplier keystrokeInTransaction(int size) {
        text(size);
        return typing(
                size,
                index -> replica.update(all -> all.text("text").insert(index, "x")),
                (start, end) -> replica.update(all -> all.text("text").delete(start, end)));
    }

    private IntSupplier keystrokeAmongMarks(int size) {
        ReplicatedRichText text = replica.richText("rich");
        int lines = size / LINE.length();
        text.update(live -> {
            times(lines, line -> live.append(LINE));
            times(lines / LINES_PER_MARK, mark -> {
                int start = mark * LINES_PER_MARK * LINE.length();
                live.mark(start + 4, start + 9, "bold", true);
            });
        });
        text.onChange(change -> observed++);
        return typing(size, index -> text.insert(index, "x"), text::delete);
    }

    private IntSupplier writing(int size, IntConsumer write) {
        return () -> {
            write.accept(pick(size));
            return observed;
        };
    }

    private IntSupplier reading(int size, IntUnaryOperator read) {
        return () -> read.applyAsInt(pick(size));
    }

    private int pick(int size) {
        return (int) (((random.nextLong() >>> Integer.SIZE) * size) >>> Integer.SIZE);
    }

    /* Types a burst at a random place, deletes it in one go, and moves on. */
    private IntSupplier typing(int size, IntConsumer insert, Deletion deletion) {
        return new IntSupplier() {
            private int start = pick(size);
            private int typed;

            @Override
            public int getAsInt() {
                if (typed == BURST) {
                    deletion.delete(start, start + typed);
                    start = pick(size);
                    typed = 0;
                } else {
                    insert.accept(start + typed++);
                }
                return observed;
            }
        };
    }

    private ReplicatedSet<Integer> set(int size) {
        ReplicatedSet<Integer> set = replica.set("set");
        times(size, set::add);
        return set;
    }

    private ReplicatedMap<Integer, Integer> map(int size) {
        ReplicatedMap<Integer, Integer> map = replica.map("map");
        times(size, key -> map.put(key, key));
        return map;
    }

    private ReplicatedText text(int size) {
        ReplicatedText text = replica.text("text");
        times(size / LINE.length(), line -> text.append(LINE));
        return text;
    }

    private static AddWinsSet<Integer> bareSet(int writer, int first, int size) {
        AddWinsSet<Integer> set = new AddWinsSet<>(context(writer));
        times(size, element -> set.add(first + element));
        return set;
    }

    private static LastWriterWinsMap<Integer, Integer> bareMap(int size) {
        LastWriterWinsMap<Integer, Integer> map = new LastWriterWinsMap<>(context(1));
        times(size, key -> map.put(key, key));
        return map;
    }

    private static void times(int count, IntConsumer action) {
        for (int number = 0; number < count; number++) {
            action.accept(number);
        }
    }

    @Override
    public long bytesOfKeystroke(int characters) {
        ReplicatedText text = replica.text("text");
        while (text.length() < characters) {
            text.append(LINE + "x");
            text.delete(text.length() - 10, text.length() - 9);
        }
        catchUp();
        text.insert(characters / 2, "x");
        return catchUp();
    }

    @Override
    public long bytesForNewcomer(int orders, boolean inTransactions) {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
        Replica shop =
                Replica.builder("shop").random(new Random(1)).time(now::get).open();
        Replica newcomer =
                Replica.builder("new").random(new Random(2)).time(now::get).open();
        // Once a deleted object has been dropped, a newcomer is served by a scan of all objects.
        shop.set("offers").add("tea");
        shop.set("offers").delete();
        shop.digest();
        now.set(now.get().plus(Duration.ofDays(1)));
        shop.digest();
        times(orders, number -> {
            Consumer<ReplicaObjects> order = all -> {
                all.map("order/" + number).put("item", "tea");
                all.counter("orders").increment();
            };
            if (inTransactions) {
                shop.update(order);
            } else {
                order.accept(shop);
            }
        });
        return bytesOfExchange(shop, newcomer);
    }

    private static long bytesOfExchange(Replica sender, Replica receiver) {
        long bytes = 0;
        Deque<byte[]> requests = new ArrayDeque<>(List.of(receiver.digest()));
        while (!requests.isEmpty()) {
            Iterator<byte[]> replies = sender.receive(requests.remove()).replies();
            while (replies.hasNext()) {
                byte[] reply = replies.next();
                bytes += reply.length;
                receiver.receive(reply).replies().forEachRemaining(requests::add);
            }
        }
        if (!receiver.version().equals(sender.version())) {
            throw new IllegalStateException("the exchange ended before the receiver had everything");
        }
        return bytes;
    }

    private long catchUp() {
        List<byte[]> messages = replica.deltasSince(peer.version());
        long bytes = 0;
        for (byte[] message : messages) {
            peer.receive(message);
            bytes += message.length;
        }
        return bytes;
    }
}
