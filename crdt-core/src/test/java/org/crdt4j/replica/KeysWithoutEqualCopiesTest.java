// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.document.Document;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.junit.jupiter.api.Test;

/** New keys that equal none of their copies are refused. Those that an earlier release has stored can be read, removed and repaired. */
class KeysWithoutEqualCopiesTest {

    @SuppressWarnings("ArrayRecordComponent") // the test is about records with arrays
    record Scan(String name, byte[] data) {}

    record Folder(String title, Set<Scan> scans) {}

    record Shelf(@MergeByKey Map<String, Set<Scan>> rows) {}

    private static final Codec CODEC = Codec.builder().register(Scan.class, 100).build();

    private final InMemoryStorage disk = new InMemoryStorage();
    private final Replica here = open("here", disk);
    private final Replica peer = open("peer", new InMemoryStorage());

    private static Replica open(String name, Storage storage) {
        return Replica.builder(name).codec(CODEC).storage(storage).open();
    }

    private static Scan scan(String name) {
        return new Scan(name, new byte[name.length() - 3]);
    }

    private static List<String> names(Collection<Scan> scans) {
        return scans.stream().map(Scan::name).sorted().toList();
    }

    private static Scan named(String name, Collection<Scan> scans) {
        return scans.stream().filter(it -> it.name.equals(name)).findAny().orElseThrow();
    }

    /* Makes the change without the checks of its values, as release 1.4.0 did. */
    private static void storeFolder(Replica replica, String... names) {
        Set<Scan> scans = Stream.of(names).map(KeysWithoutEqualCopiesTest::scan).collect(Collectors.toSet());
        replica.object("folder", Document.type()).apply(it -> it.write(new Folder("tax", scans)));
    }

    private static List<String> inFolder(Replica replica) {
        return names(replica.document("folder").read(Folder.class).scans);
    }

    @Test
    void newElementInADocument_isRefused() {
        Set<Scan> scans = Set.of(scan("bill"));
        for (Record record : List.of(new Folder("tax", scans), new Shelf(Map.of("top", scans)))) {
            for (Runnable write : List.<Runnable>of(
                    () -> here.document("d").write(record),
                    () -> here.update(tx -> tx.document("d").write(record)),
                    () -> here.mapOf("m", Document.type()).update("k", it -> it.write(record)))) {
                String message =
                        assertThrows(IllegalArgumentException.class, write::run).getMessage();
                assertTrue(message.contains("define equals and hashCode"), message);
            }
        }
        assertEquals(Set.of(), here.names());
    }

    @Test
    void storedElementsOfADocument_surviveOtherUpdates_andAreRemovedEverywhere() {
        storeFolder(here, "bill", "map", "visa");
        Talk.among(here, peer);

        peer.document("folder").updateOrCreate(Folder.class, it -> new Folder("old", it.scans));
        peer.document("folder")
                .write(new Folder("older", peer.document("folder").read(Folder.class).scans));
        peer.document("folder")
                .updateOrCreate(Folder.class, it -> new Folder(it.title, Set.of(named("bill", it.scans))));
        Talk.among(here, peer);

        assertEquals(List.of("bill"), inFolder(peer));
        assertEquals(List.of("bill"), inFolder(here));
        here.close();
        Replica restarted = open("here", disk);
        assertEquals(List.of("bill"), inFolder(restarted));
        assertEquals("older", restarted.document("folder").read(Folder.class).title);
    }

    @Test
    void storedKeysOfSetsAndMaps_areRemovedEverywhere() {
        for (Scan scan : List.of(scan("bill"), scan("map"))) {
            here.object("adds", AddWinsSet.<Scan>type()).apply(it -> it.add(scan));
            here.object("removes", RemoveWinsSet.<Scan>type()).apply(it -> it.add(scan));
            here.object("latest", LastWriterWinsSet.<Scan>type()).apply(it -> it.add(scan));
            here.object("map", LastWriterWinsMap.<Scan, Integer>type()).apply(it -> it.put(scan, 1));
            here.object("multi", MultiMap.<String, Scan>type()).apply(it -> it.put("k", scan));
        }
        Talk.among(here, peer);

        setsOf(here).forEach(set -> set.remove(named("map", set.snapshot())));
        here.map("map")
                .remove(named("map", here.<Scan, Integer>map("map").snapshot().keySet()));
        here.multiMap("multi")
                .remove("k", named("map", here.<String, Scan>multiMap("multi").get("k")));
        Talk.among(here, peer);
        here.close();

        for (Replica replica : List.of(peer, open("here", disk))) {
            setsOf(replica).forEach(set -> assertEquals(List.of("bill"), names(set.snapshot())));
            assertEquals(
                    List.of("bill"),
                    names(replica.<Scan, Integer>map("map").snapshot().keySet()));
            assertEquals(
                    List.of("bill"),
                    names(replica.<String, Scan>multiMap("multi").get("k")));
        }
    }

    private static List<ReplicatedSet<Scan>> setsOf(Replica replica) {
        return List.of(replica.set("adds"), replica.removeWinsSet("removes"), replica.lastWriterWinsSet("latest"));
    }

    /* This is the upgrade step for counts, which cannot merge when the class of their keys gets an equals. */
    @Test
    void storedCounts_areCopiedToKeysOfAnotherClass() {
        for (String name : List.of("bill", "bill", "map")) {
            here.object("views", CounterMap.<Scan>type()).apply(it -> it.increment(scan(name)));
        }
        here.checkpoint();
        here.close();

        Replica upgraded = open("here", disk);
        upgraded.update(tx -> {
            tx.<Scan>counterMap("views")
                    .forEach((scan, count) -> tx.counterMap("views-2").increment(scan.name, count.longValueExact()));
            tx.counterMap("views").delete();
        });
        Talk.among(upgraded, peer);

        assertEquals(
                Map.of("bill", BigInteger.TWO, "map", BigInteger.ONE),
                peer.counterMap("views-2").snapshot());
        assertEquals(Map.of(), peer.counterMap("views").snapshot());
    }

    /* Two replicas with one ID have the same first events, and then one that differs. */
    private static Replica twin(String last) {
        Replica twin = Replica.builder("twin").id(ReplicaId.of(7)).codec(CODEC).open();
        for (String name : List.of("bill", last)) {
            twin.object("folder", Document.type()).apply(it -> {
                it.at("scans").add(scan(name));
                it.at("cover").assignMultiValue(scan("bill"));
                it.at("title").assignMultiValue(name);
            });
        }
        return twin;
    }

    @Test
    void repair_keepsEachElementOnce() {
        Talk.among(twin("map"), here);
        Talk.among(twin("visa"), peer);
        for (int round = 0; round < 3; round++) {
            Talk.deliver(here, peer, here.parts().audit().orElseThrow());
            Talk.among(here, peer);
        }

        for (Replica replica : List.of(here, peer)) {
            ReplicatedDocument folder = replica.document("folder");
            assertEquals(
                    List.of("bill", "map", "visa"),
                    names(folder.read(it -> it.at("scans").<Scan>elements())));
            assertEquals(List.of("bill"), names(folder.read(it -> it.at("cover").<Scan>values())));
        }
    }
}
