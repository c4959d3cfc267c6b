// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;

/** Calls only what was released, so it runs on the classes of any version. */
public final class WorkerProgram implements AnyWorker {
    private final List<byte[]> pushed = new ArrayList<>();
    private final Map<String, Object> mirrors = new TreeMap<>();
    private final Map<String, Supplier<String>> heard = new TreeMap<>();
    private Subjects subjects = new Subjects(List.of());
    private Replica replica = EveryType.replica("closed").open();

    @Override
    public void open(int number, List<String> workloads) {
        subjects = new Subjects(workloads);
        replica = AnyRelease.withId(subjects.register(EveryType.replica("replica " + number)), new ReplicaId(number, 0))
                .open();
        replica.onPush(pushed::add);
        subjects.values(replica); // opening an object makes its type known
        for (Workload workload : subjects.workloads()) {
            for (Subject subject : workload.subjects()) {
                List<Object> changes = new ArrayList<>();
                if (workload.hasCanonicalChanges()) {
                    heard.put(subject.name(), () -> {
                        String effect = Subjects.text(workload.effectOf(subject.name(), changes));
                        changes.clear();
                        return effect;
                    });
                }
                replica.onChange(subject.name(), event -> changes.add(event.change()));
                subject.mirror().ifPresent(listener -> mirrors.put(subject.name(), listener.apply(replica)));
            }
        }
    }

    @Override
    public void fill() {
        subjects.fill(replica);
    }

    @Override
    public void change(long seed, int changes) {
        Random random = new Random(seed);
        for (int change = 0; change < changes; change++) {
            subjects.change(replica, replica::update, random);
        }
    }

    @Override
    public void change(long seed, String object) {
        subjects.all().stream()
                .filter(subject -> subject.name().equals(object))
                .findFirst()
                .orElseThrow()
                .change()
                .accept(replica, new Random(seed));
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
    public List<byte[]> pushes() {
        List<byte[]> taken = List.copyOf(pushed);
        pushed.clear();
        return taken;
    }

    @Override
    public String version() {
        return replica.version().toText();
    }

    @Override
    public List<byte[]> deltasSince(String version) {
        return replica.deltasSince(VersionVector.parse(version));
    }

    @Override
    public boolean compact() {
        return replica.compact(List.of(replica.version()));
    }

    @Override
    public byte[] audit() {
        return replica.parts().audit().orElseThrow();
    }

    @Override
    public Map<String, String> values() {
        Map<String, String> values = subjects.values(replica);
        mirrors.forEach((name, mirror) -> {
            String built = Subjects.text(mirror);
            if (!built.equals(values.get(name))) {
                throw new AssertionError("the listener of " + name + " at " + replica.name() + " has " + built
                        + ", but the value is " + values.get(name));
            }
        });
        return values;
    }

    @Override
    public Map<String, String> states() {
        Map<String, String> states = new TreeMap<>();
        for (Subject subject : subjects.all()) {
            subject.state()
                    .ifPresent(
                            state -> states.put(subject.name(), HexFormat.of().formatHex(state.apply(replica))));
        }
        return states;
    }

    @Override
    public Map<String, String> heard() {
        Map<String, String> texts = new TreeMap<>();
        heard.forEach((name, effect) -> texts.put(name, effect.get()));
        return texts;
    }
}
