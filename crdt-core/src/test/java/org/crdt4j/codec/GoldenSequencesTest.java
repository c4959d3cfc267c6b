// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.crdt4j.codec.GoldenBytesTest.assertGolden;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.api.Test;

/** Like {@link GoldenBytesTest}, for texts and lists. */
class GoldenSequencesTest {

    @Test
    void text() {
        assertGolden(Samples.TYPED, Text.type(), (text, replica) -> Samples.type(text));
    }

    private static ReplicaContext alice() {
        return ReplicaContext.of(new ReplicaId(0xA11CEL, 0), new HybridClock(() -> Instant.EPOCH));
    }

    private static <D extends Delta<D>> void assertWritten(String expected, CrdtType<?, D, ?> type, D delta) {
        assertEquals("01" + expected, HexFormat.of().formatHex(Codec.standard().encode(type.format(), delta)));
    }

    @Test
    void singleChanges() {
        Text text = Text.type().create(alice());
        assertWritten("0b0000000000000a11ce000283616263", Text.type(), text.append("abc"));
        assertWritten("020000000000000a11ce00088164", Text.type(), text.append("d"));
        assertWritten("050000000000000a11ce000a00058178", Text.type(), text.insert(1, "x"));
        assertWritten("010000000000000a11ce000c000501", Text.type(), text.delete(3, 5));
        Sequence<Object> list = Sequence.type().create(alice());
        assertWritten("030000000000000a11ce000201050e", Sequence.type(), list.add(7));
    }

    @Test
    void sequence() {
        assertGolden(Samples.ARRANGED, Sequence.<Object>type(), (list, replica) -> Samples.arrange(list));
    }

    /** The list of the next test with the positions that 0.2.0 chooses, which are in the same format. */
    @Test
    void movableListOfTheRelease_isReadAndWrittenUnchanged() {
        String stored =
                "018c6d6f7661626c652d6c69737402000000000000000b0b020100050100000000000a11ce0001000500060100088280"
                        + "c03e05020402010005000000060001000202816207010100070001000a0a816300030100090000000600010004000101"
                        + "080705020402010105000001060001010202816207010101070001010a0a816300030101090000010600010104008762"
                        + "30622e323a32876230622e323a31876230622e323a368761313163653a328761313163653a318761313163653a36";
        MovableList<Object> list = MovableList.type().create(alice());

        list.join(Codec.standard().decode(MovableList.type(), HexFormat.of().parseHex(stored)));

        assertEquals(List.of(1, "c", "b", 1, "c", "b"), list.value());
        assertEquals(stored, HexFormat.of().formatHex(Codec.standard().encode(MovableList.type(), list.state())));
    }

    @Test
    void movableList() {
        assertGolden(
                "02000000000000000b0b020100050100000000000a11ce0001000500060100088280c03e050204020100050000000600"
                        + "01000202816207010100070001000a0a8163000401000900000006000100048080808080808080280100000001010807"
                        + "05020402010105000001060001010202816207010101070001010a0a8163000401010900000106000101048080808080"
                        + "8080802801010000876230622e323a32876230622e323a31876230622e323a368761313163653a328761313163653a31"
                        + "8761313163653a36",
                MovableList.<Object>type(),
                (list, replica) -> {
                    list.addAll(0, List.of("a", 1, "gone"));
                    list.remove(2);
                    list.move(1, 0);
                    list.set(1, "b");
                    list.add(1, "c");
                });
    }

    @Test
    void richText() {
        assertGolden(
                "02000000000000000b0b0201000d0100000000000a11ce0001000d00020001020101020a0a0094612072656420646f6f7261"
                        + "2072656420646f6f7200080100168080c03e0184626f6c640102001301000a01000c0201846c696e6b018b7265642e657861"
                        + "6d706c65001102000401001002018473697a65010504001300010016020184626f6c64000013010002010116050184626f6c"
                        + "640102011301010a01010c0201846c696e6b018b7265642e6578616d706c65011102010401011002018473697a6501050401"
                        + "1300010116020184626f6c64000113010102886230622e323a3131886230622e323a3132886230622e323a3133886230622e"
                        + "323a31348861313163653a31318861313163653a31328861313163653a31338861313163653a3134",
                RichText.type(),
                (text, replica) -> {
                    text.append("a red door");
                    text.mark(0, 5, "bold", true);
                    text.markExactly(2, 5, "link", "red.example");
                    text.mark(2, 10, "size", 2);
                    text.unmark(3, 4, "bold");
                });
    }
}
