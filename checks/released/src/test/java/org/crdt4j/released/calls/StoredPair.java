// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.released.AnyRelease;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Storage;

/** Objects in two replicas with storages and random settings, which use each way to exchange changes. */
final class StoredPair implements Pair {
    /** Stands among the callbacks of the first step if the replicas have a time to live. */
    private static final String EXPIRES = "timeToLive";

    private static final List<String> PREFIXES = List.of("", CallsProgram.NAME, "other");
    private static final Limits SMALL =
            Limits.defaults().withMaxValueBytes(8_192).withMaxMessageBytes(32_768);
    private static final int MAX_ROUNDS = 1_000;

    private final VariedDice dice;
    private final Function<ReplicaObjects, Object> lookup;
    private final List<String> callbacks;
    private final Codec codec;
    private final List<Consumer<ReplicaBuilder>> settings = new ArrayList<>();
    private final List<Storage> storages = List.of(new InMemoryStorage(), new InMemoryStorage());
    private final List<List<byte[]>> pushes = List.of(new ArrayList<>(), new ArrayList<>());
    private final Replica[] replicas = new Replica[2];
    private final Object[] handles = new Object[2];
    private int newcomers;
    private int pushed;

    StoredPair(VariedDice dice, Function<ReplicaObjects, Object> lookup, List<String> callbacks) {
        this.dice = dice;
        this.lookup = lookup;
        this.callbacks = callbacks;
        codec = dice.oneIn(3) ? Bean.CODEC.with(SMALL) : Bean.CODEC;
        drawSettings();
        open(0);
        open(1);
    }

    private void drawSettings() {
        boolean expires = dice.oneIn(2);
        for (String prefix : PREFIXES) {
            Duration time = dice.limit();
            if (expires && !dice.oneIn(4)) {
                settings.add(builder -> builder.timeToLive(prefix, time));
                callbacks.add(EXPIRES);
            }
        }
        if (dice.oneIn(3)) {
            Duration time = dice.limit();
            settings.add(builder -> builder.forgetAfter(time));
        }
        if (dice.oneIn(3)) {
            settings.add(builder -> builder.recentEventBytes(0));
        }
    }

    private ReplicaBuilder builder(int side) {
        ReplicaBuilder builder = AnyRelease.withId(Replica.builder("r" + side), ReplicaId.of(side + 1L))
                .codec(codec)
                .random(new Random(side))
                .time(dice.clockOf(side))
                .ticker(dice::nanos);
        settings.forEach(setting -> setting.accept(builder));
        return builder;
    }

    private void open(int side) {
        Replica replica = builder(side)
                .storage(storages.get(side))
                .onLateChange(late -> callbacks.add(Shown.of(late)))
                .open();
        replicas[side] = replica;
        handles[side] = lookup.apply(replica);
        replica.onPush(message -> {
            pushes.get(side).add(message);
            pushed++;
        });
        for (int left = dice.hasListeners() ? dice.below(4) : 0; left > 0; left--) {
            String prefix = dice.oneOf(PREFIXES);
            replica.onChange(prefix, change -> callbacks.add("prefix" + Shown.of(List.of(prefix, change))));
        }
    }

    @Override
    public Object object(int side) {
        return handles[side];
    }

    @Override
    public Object version(int side) {
        return replicas[side].version();
    }

    @Override
    public int pushed() {
        return pushed;
    }

    @Override
    public void mergeInto(int side) {
        List<byte[]> waiting = pushes.get(1 - side);
        if (dice.oneIn(3)) {
            while (!waiting.isEmpty()) {
                replicas[side].receive(waiting.remove(dice.oneIn(4) ? dice.below(waiting.size()) : 0));
            }
        } else {
            waiting.clear();
            copy(replicas[1 - side], replicas[side]);
        }
    }

    private void copy(Replica sender, Replica receiver) {
        switch (dice.below(3)) {
            case 0 -> sender.deltasSince(receiver.version()).forEach(receiver::receive);
            case 1 -> receiver.receiveAll(sender.deltasSince(receiver.version()));
            default -> {
                List<byte[]> questions = List.of(receiver.digest());
                for (int round = 0; !questions.isEmpty(); round++) {
                    if (round == MAX_ROUNDS) {
                        throw new AssertionError("The replicas do not stop answering each other.");
                    }
                    questions = replies(receiver, replies(sender, questions));
                }
            }
        }
    }

    private static List<byte[]> replies(Replica replica, List<byte[]> messages) {
        List<byte[]> replies = new ArrayList<>();
        messages.forEach(message -> replica.receive(message).replies().forEachRemaining(replies::add));
        return replies;
    }

    @Override
    public void together(int side, Consumer<Object> calls) {
        replicas[side].update(transaction -> calls.accept(lookup.apply(transaction)));
    }

    @Override
    public List<?> maintain(int side) {
        Replica replica = replicas[side];
        String task = dice.oneOf(List.of(
                "expire", "expire", "compact", "checkpoint", "reopen", "watermark", "other object", "first copy"));
        switch (task) {
            case "expire" -> replica.expire();
            case "compact" -> {
                replica.compact();
                replica.compact(List.of(replicas[1 - side].version()));
            }
            case "checkpoint" -> replica.checkpoint();
            case "reopen" -> {
                replica.close();
                open(side);
            }
            case "watermark" -> replica.compaction().watermark(CallsProgram.NAME, dice.time());
            case "other object" -> replica.counter("other").increment();
            default -> {
                return List.of(task, copyOf(side));
            }
        }
        return List.of(task, contentOf(replicas[side]));
    }

    @Override
    public String copyOf(int side) {
        Replica replica = replicas[side];
        try (Replica newcomer = builder(2 + newcomers++).open()) {
            Object _ = lookup.apply(newcomer); // this makes the type known
            if (dice.oneIn(8)) {
                export(replica, newcomer);
            } else {
                copy(replica, newcomer);
            }
            return contentOf(newcomer) + " at " + newcomer.version();
        }
    }

    private void export(Replica sender, Replica receiver) {
        try {
            Path file = Files.createTempFile("calls", ".export");
            try {
                sender.exportTo(file);
                callbacks.add("refusals " + receiver.importFrom(file).size());
            } finally {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new AssertionError("The export has no temporary file.", failure);
        }
    }

    private static String contentOf(Replica replica) {
        return Shown.of(replica.names("").map(name -> Map.entry(name, replica.plainValue(name))));
    }

    @Override
    public void close() {
        Stream.of(replicas).forEach(Replica::close);
    }
}
