// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeChange;
import org.crdt4j.tree.TreeOperation;

/** Calls only what 0.8.0 has, so it also runs on the classes of that release. */
public final class TreeProgram implements AnyTree {

    private final List<byte[]> pushed = new ArrayList<>();
    private InMemoryStorage storage;
    Replica replica;

    @Override
    public void open(int number, List<byte[]> stored) {
        storage = new InMemoryStorage();
        if (!stored.isEmpty() && stored.get(0).length > 0) {
            storage.replaceBy(stored.get(0));
        }
        stored.stream().skip(1).forEach(storage::append);
        replica = Replica.builder("replica " + number)
                .id(ReplicaId.of(number))
                .time(() -> Instant.ofEpochMilli(1_000))
                .storage(storage)
                .open();
        replica.onPush(pushed::add);
    }

    @Override
    public List<byte[]> close() {
        replica.close();
        List<byte[]> stored = new ArrayList<>(List.of(storage.loadSnapshot().orElse(new byte[0])));
        stored.addAll(storage.loadRecords());
        return stored;
    }

    ReplicatedOperations<MovableTree<String, String>, TreeOperation<String, String>, TreeChange<String, String>>
            handle() {
        return replica.operations("tree", MovableTree.<String, String>type());
    }

    @Override
    public byte[] digest() {
        return replica.digest();
    }

    @Override
    public List<byte[]> receive(byte[] message) {
        List<byte[]> replies = new ArrayList<>();
        replica.receive(message).replies().forEachRemaining(replies::add);
        return replies;
    }

    @Override
    public List<byte[]> edit(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 40; step++) {
            String id = seed + "-" + random.nextInt(12);
            String parent = seed + "-" + random.nextInt(12);
            handle().update(tree -> {
                boolean fits = tree.contains(parent) && !tree.path(parent).contains(id);
                if (!tree.contains(id) && !tree.isRemoved(id)) {
                    return fits ? tree.add(id, parent, "new") : tree.addTop(id);
                } else if (fits || tree.isRemoved(id)) {
                    return fits ? tree.move(id, parent) : tree.moveToTop(id);
                }
                return random.nextInt(3) == 0 ? tree.remove(id) : tree.rename(id, parent);
            });
        }
        return takePushes();
    }

    List<byte[]> takePushes() {
        List<byte[]> taken = List.copyOf(pushed);
        pushed.clear();
        return taken;
    }

    @Override
    public void compact() {
        replica.compact(List.of(replica.version()));
        if (handle().read(MovableTree::logSize) > 0) {
            throw new IllegalStateException("the log was not dropped");
        }
        replica.checkpoint();
    }

    @Override
    public byte[] state() {
        return Codec.standard()
                .encode(MovableTree.<String, String>type().stateFormat(), handle().read(MovableTree::state));
    }

    @Override
    public String tree() {
        return handle().value().toString();
    }

    @Override
    public long count() {
        return replica.counter("count").value();
    }
}
