// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;

/** Edits a record through its class, by path and in JSON. No edit changes the name. */
public final class BoatProgram implements AnyBoat {

    record Boat(
            @Nullable String name,
            @Nullable String port,
            @Nullable String flag,
            Set<String> crew,
            @MergeAs(Kind.COUNTER) int trips) {}

    private Replica replica = Replica.builder("boat").open();

    private ReplicatedDocument document() {
        return replica.document("boat");
    }

    @Override
    public void open(int id) {
        replica.close();
        replica = AnyRelease.withId(Replica.builder("boat-" + id), ReplicaId.of(id))
                .time(() -> Instant.ofEpochSecond(1))
                .open();
    }

    @Override
    public void create() {
        document().write(new Boat("Gull", "Cork", null, Set.of(), 0));
    }

    @Override
    public void edit(int edit, int number) {
        String text = "text" + number;
        ReplicatedDocument document = document();
        document.find(Boat.class).ifPresent(it -> {
            switch (edit) {
                case 0 -> document.write(new Boat(it.name, text, it.flag, it.crew, it.trips));
                case 1 -> document.write(new Boat(it.name, null, text, it.crew, it.trips));
                case 2 -> document.write(new Boat(it.name, it.port, null, Set.of(text), it.trips));
                case 3 -> document.write(new Boat(it.name, it.port, it.flag, it.crew, number));
                case 4 -> document.update(fields -> fields.at("port").assign(text));
                case 5 -> document.update(fields -> fields.at("port").remove());
                case 6 -> document.update(fields -> fields.at("crew").add(text));
                case 7 -> document.update(fields -> fields.at("trips").increment(1));
                default -> {
                    Map<String, Object> json = new HashMap<>(document.toMap());
                    json.put("flag", text);
                    document.write(json);
                }
            }
        });
    }

    @Override
    public void delete() {
        document().delete();
    }

    @Override
    public List<byte[]> messages() {
        return replica.deltasSince(VersionVector.empty());
    }

    @Override
    public void receive(List<byte[]> messages) {
        messages.forEach(replica::receive);
    }

    @Override
    public List<String> shown() {
        String record = document()
                .find(Boat.class)
                .map(it -> new Boat(it.name, it.port, it.flag, new TreeSet<>(it.crew), it.trips).toString())
                .orElse("absent");
        boolean exists = document().exists();
        Map<?, ?> fields = document().snapshot();
        return List.of(
                record,
                "exists: " + exists,
                document().toMap().toString(),
                new TreeSet<>(fields.entrySet().stream()
                                .map(field -> field.getKey() + "="
                                        + (field.getValue() instanceof Set<?> set
                                                ? new TreeSet<>(set)
                                                : field.getValue()))
                                .toList())
                        .toString());
    }
}
