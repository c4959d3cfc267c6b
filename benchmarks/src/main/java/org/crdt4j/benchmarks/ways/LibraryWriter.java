// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.crdt4j.benchmarks.support.WorkingDirectory;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.jspecify.annotations.Nullable;

/** Writes to an object of the library. It calls only methods that the last release has too. */
public final class LibraryWriter implements Writer {

    /** The writes for which a node ticks ten times and makes one digest, as it does in a second. */
    static final int WRITES_IN_A_SECOND = 3_000;

    private final List<Replica> replicas = new ArrayList<>();
    private @Nullable WorkingDirectory directory;
    private IntConsumer preparation = writes -> {};
    private IntConsumer measured = writes -> {};
    private BooleanSupplier hadEffect = () -> true;
    private long outputs;
    private long writesOfNode;

    @Override
    public void open(String typeName, String wayName, int size) throws IOException {
        WrittenType type = WrittenType.named(typeName);
        Way way = Way.valueOf(wayName);
        Input input = new Input(size);
        if (way == Way.PLAIN) {
            Runnable write = type.plain().open(input);
            input.repeat(size, write);
            measured = writes -> input.repeat(writes, write);
            return;
        }
        Replica replica = open("writer", way == Way.STORAGE);
        Runnable write = type.handled().open(replica, input);
        input.repeat(size, write);
        Runnable inThatWay = switch (way) {
            case PLAIN, HANDLE, STORAGE, RECEIVER -> write;
            case LISTENER -> heard(replica, write);
            case SENDER -> sent(replica, write);
            case TRANSACTION ->
                sent(
                        replica,
                        () -> replica.update(
                                tx -> type.handled().open(tx, input).run()));
        };
        measured = writes -> input.repeat(writes, inThatWay);
        if (way == Way.RECEIVER) {
            Replica receiver = open("receiver", false);
            type.handled().open(receiver, input); // it has to know an operation-based type
            preparation = measured;
            measured = received(replica, receiver);
        }
    }

    private Replica open(String name, boolean isStored) throws IOException {
        ReplicaBuilder builder = Replica.builder(name);
        if (isStored) {
            directory = new WorkingDirectory("crdt-ways");
            builder.storage(DurableStorage.open(directory.path(), Durability.PROCESS_CRASH));
        }
        Replica replica = builder.open();
        replicas.add(replica);
        return replica;
    }

    private Runnable heard(Replica replica, Runnable write) {
        replica.onChange("", change -> outputs++);
        hadEffect = () -> outputs > 0;
        return write;
    }

    private Runnable sent(Replica replica, Runnable write) {
        replica.onPush(message -> outputs++);
        hadEffect = () -> outputs >= writesOfNode;
        return () -> {
            write.run();
            keepUp(replica);
        };
    }

    private IntConsumer received(Replica sender, Replica receiver) {
        sender.deltasSince(receiver.version()).forEach(receiver::receive);
        Deque<byte[]> messages = new ArrayDeque<>();
        sender.onPush(messages::add);
        hadEffect = () -> receiver.version().covers(sender.version());
        return writes -> {
            while (!messages.isEmpty()) {
                receiver.receive(messages.remove());
                keepUp(receiver);
            }
        };
    }

    private void keepUp(Replica replica) {
        writesOfNode++;
        if (writesOfNode % (WRITES_IN_A_SECOND / 10) == 0) {
            replica.parts().tick();
        }
        if (writesOfNode % WRITES_IN_A_SECOND == 0) {
            replica.digest();
        }
    }

    @Override
    public void prepare(int writes) {
        preparation.accept(writes);
    }

    @Override
    public void write(int writes) {
        measured.accept(writes);
    }

    @Override
    public void close() throws IOException {
        boolean isValid = hadEffect.getAsBoolean();
        replicas.forEach(Replica::close);
        if (directory != null) {
            directory.close();
        }
        if (!isValid) {
            throw new IllegalStateException("the writes have not reached the listener or the peer");
        }
    }
}
