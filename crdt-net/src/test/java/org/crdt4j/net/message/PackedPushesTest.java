// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PackedPushesTest {
    private static final long SEED = Long.getLong("crdt4j.seed", 1);
    private static final HexFormat HEX = HexFormat.of();
    private static final ReplicaId SENDER = ReplicaId.of(0x1122_3344_5566_7788L);

    private final List<byte[]> pushes = new ArrayList<>();
    private final PushPacker packer = new PushPacker(SENDER);

    private Replica replica(ReplicaId id) {
        Replica replica = Replica.builder("replica").parts().id(id).open();
        replica.onPush(pushes::add);
        return replica;
    }

    private static List<String> unpacked(byte[] payload) throws RefusedException {
        return PushUnpacker.unpack(new LinkMessage.Pushes(payload), SENDER).stream()
                .map(push -> HEX.formatHex(push.body()))
                .toList();
    }

    private static RejectReason refusal(String hex) {
        return assertThrows(RefusedException.class, () -> unpacked(HEX.parseHex(hex)))
                .reason();
    }

    private byte[] packAll() {
        pushes.forEach(push -> assertTrue(packer.add(push)));
        pushes.clear();
        return packer.take().body();
    }

    @Test
    void format_isAsDocumented() throws RefusedException {
        String id = "1122334455667788";
        String other = "00000000000000ff";
        String counter = "92" + HEX.formatHex("resettable-counter".getBytes(StandardCharsets.US_ASCII));
        List<String> plain = List.of(
                "010500" + id + "00010000" + "8161" + counter + "00000a" + "aa" + id + "bb",
                "010500" + id + "00020001" + "8161" + counter + "000001" + "cc",
                "010500" + other + "03ac020207" + "8162" + "8174" + "000000");
        String packed = "70" + "8161" + "00" + "0102aabb" + "0001cc" + "3f" + other + "03ac0202a502" + "8162817400";
        plain.forEach(push -> pushes.add(HEX.parseHex(push)));
        assertEquals(packed, HEX.formatHex(packAll()));
        assertEquals(plain, unpacked(HEX.parseHex(packed)));
    }

    @Test
    void tagOfAReopenedStorage_isSentOnceAFrame() throws RefusedException {
        InMemoryStorage disk = new InMemoryStorage();
        Replica.builder("replica").parts().id(SENDER).storage(disk).open().close();
        List<Integer> lengths = new ArrayList<>();
        for (Storage storage : List.of(Storage.none(), disk)) {
            Replica replica = Replica.builder("replica")
                    .parts()
                    .id(SENDER)
                    .storage(storage)
                    .open();
            replica.counter("sold").increment();
            replica.onPush(pushes::add);
            IntStream.range(0, 10).forEach(sale -> replica.counter("sold").increment());
            List<String> plain = pushes.stream().map(HEX::formatHex).toList();
            byte[] packed = packAll();
            assertEquals(plain, unpacked(packed));
            lengths.add(packed.length);
        }
        assertEquals(lengths.get(0) + 5, lengths.get(1));
    }

    @Test
    void types_areThoseOfTheManual() throws Exception {
        String types = Packing.TYPES.stream()
                .map(type -> "`" + new String(type, 1, type.length - 1, StandardCharsets.US_ASCII) + "`")
                .collect(Collectors.joining(", "));
        assertTrue(Files.readString(Path.of("../docs/internals/wire-format.md")).contains(": " + types + "."), types);
    }

    @Test
    void pushesOfReplicas_areRestoredByteForByte() throws RefusedException {
        SplittableRandom random = new SplittableRandom(SEED);
        try (Replica own = replica(SENDER);
                Replica later = replica(SENDER.nextIncarnation());
                Replica other = replica(ReplicaId.of(0))) {
            for (int i = 0; i < Scale.of(1500); i++) {
                change(List.of(own, own, later, other).get(random.nextInt(4)), random);
            }
        }
        List<String> restored = new ArrayList<>();
        for (byte[] push : pushes) {
            assertTrue(packer.add(push), () -> HEX.formatHex(push) + ", seed " + SEED);
            if (packer.isFull() || random.nextInt(100) == 0) {
                restored.addAll(unpacked(packer.take().body()));
            }
        }
        restored.addAll(unpacked(packer.take().body()));
        assertEquals(pushes.stream().map(HEX::formatHex).toList(), restored, "seed " + SEED);
    }

    private static void change(Replica replica, SplittableRandom random) {
        String value = "x".repeat(random.nextInt(10) == 0 ? random.nextInt(3000) : 1) + random.nextInt(9);
        switch (random.nextInt(6)) {
            case 0 -> replica.counter("größe-" + random.nextInt(2)).increment();
            case 1 -> replica.set("n".repeat(127)).addAll(List.of(value, "other"));
            case 2 -> replica.map("map").put("key", value);
            case 3 -> replica.text("text").insert(0, value);
            case 4 -> replica.growOnlySet("seen").add(value);
            default -> replica.distinctCount("visitors").add(value);
        }
    }

    @Test
    void increment_isLessThanHalfAsLong() {
        try (Replica replica = replica(SENDER)) {
            replica.counter("updates").increment();
            assertEquals(66, pushes.get(0).length);
            assertEquals(25, packAll().length);
        }
    }

    private int lengthWith(String guess) {
        try (Replica replica = replica(SENDER)) {
            replica.set("tokens").add("the secret");
            replica.set("tokens").add(guess);
            return packAll().length;
        }
    }

    @Test
    void length_doesNotShowWhetherValuesAreSimilar() {
        assertEquals(lengthWith("some guess"), lengthWith("the secreT"));
    }

    @Test
    void otherMessages_areNotPacked() {
        try (Replica replica = replica(SENDER)) {
            pushes.add(replica.digest());
            replica.counter("n".repeat(128)).increment();
            replica.set("large").add("x".repeat(5000));
            pushes.add(new byte[0]);
            // A count that is not in its shortest form.
            pushes.add(HEX.parseHex("0105001122334455667788" + "0081000000" + "81618174000000"));
        }
        assertEquals(5, pushes.size());
        pushes.forEach(push -> assertFalse(packer.add(push), () -> HEX.formatHex(push)));
        assertTrue(packer.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b081610000", // a tag, and then no length
                "10816100", // no type
                "200000", // no name
                "3001610000", // a name that is no string
                "308561", // a name that ends too early
                "3081611d00", // no such type
                "30816100", // no length
                "3081610002aa", // a delta that ends too early
                "30816100ffffffffffffffff7f", // a huge delta
                "308161008000", // a count that is not in its shortest form
                "708161000201aa", // the origin beyond the delta
                "31112233", // an origin that ends too early
                "320081610000", // event 0
                "380081610000", // an event after itself
                "380281610000", // an event after a negative one
                "34ffffffffffffffff7f81610000", // events beyond the greatest number
                "308161000000", // a valid push, and half of another
            })
    void malformedFrame_isRefusedWhole(String hex) {
        assertEquals(RejectReason.MALFORMED, refusal(hex));
    }

    @Test
    void unpackedBytes_areBounded() throws RefusedException {
        String text = "ff" + "61".repeat(127);
        String largest = "33" + "11".repeat(8) + "ffffffffffffffff7f" + "ffffffffffffffff3f" + text + text + "00";
        List<String> most = unpacked(HEX.parseHex(largest + "400000".repeat(255)));
        assertEquals(256, most.size());
        assertTrue(most.stream().allMatch(push -> push.length() / 2 <= 320));
        assertEquals(RejectReason.OVERSIZE, refusal(largest + "400000".repeat(256)));
        assertEquals(RejectReason.OVERSIZE, refusal("30816100" + "808001" + "00".repeat(16 << 10)));
    }
}
