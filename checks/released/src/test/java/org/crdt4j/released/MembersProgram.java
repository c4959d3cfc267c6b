// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CrdtException;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.set.AddWinsSet;

/** Stores and sends a record that has several shapes. It calls only the API of 1.4.0. */
public final class MembersProgram implements AnyMembers {
    record First(String name, String phone) {}

    record Renamed(String name, String mobile) {}

    record Declared(String person, String mobile) {}

    record Swapped(String phone, String name) {}

    private static Record member(String shape) {
        return switch (shape) {
            case "first" -> new First("Ann", "555");
            case "renamed" -> new Renamed("Ann", "555");
            case "declared" -> new Declared("Ann", "555");
            default -> new Swapped("555", "Ann");
        };
    }

    private static Codec codec(String shape) {
        if (shape.equals("declared")) {
            ClassHistory history = ClassHistory.start("name", "phone")
                    .inDocuments()
                    .renamed("name", "person")
                    .renamed("phone", "mobile");
            return Codec.builder().register(Declared.class, 100, history).build();
        }
        return Codec.builder().register(member(shape).getClass(), 100).build();
    }

    @Override
    public List<byte[]> write(String shape) {
        AddWinsSet<Object> set = new AddWinsSet<>();
        set.add(member(shape));
        var operations = new OpReplica<>(OpAddWinsSet.type(), codec(shape));
        operations.update(it -> it.add(member(shape)));
        List<byte[]> all = new ArrayList<>(List.of(codec(shape).save(set), operations.snapshot()));
        try (Replica replica = Replica.builder("writer").codec(codec(shape)).open()) {
            replica.set("members").add(member(shape));
            all.addAll(replica.deltasSince(VersionVector.empty()));
        }
        return all;
    }

    @Override
    public String load(String shape, byte[] saved) {
        return shown(() -> codec(shape).load(AddWinsSet.type(), saved).value());
    }

    @Override
    public String restore(String shape, byte[] snapshot) {
        return shown(() -> OpReplica.restore(OpAddWinsSet.type(), codec(shape), snapshot)
                .object()
                .value());
    }

    @Override
    public String receive(String shape, List<byte[]> messages) {
        try (Replica replica = Replica.builder("reader").codec(codec(shape)).open()) {
            messages.forEach(replica::receive);
            return replica.set("members").snapshot().toString();
        }
    }

    @Override
    public String open(String shape, Path directory) {
        return shown(() -> {
            try (Replica replica = Replica.builder("stored")
                    .codec(codec(shape))
                    .storage(DurableStorage.open(directory))
                    .open()) {
                if (replica.names().isEmpty()) {
                    replica.set("members").add(member(shape));
                }
                return replica.set("members").snapshot();
            }
        });
    }

    private static String shown(Supplier<Object> read) {
        try {
            return read.get().toString();
        } catch (CrdtException refusal) {
            return refusal.getClass().getSimpleName();
        }
    }
}
