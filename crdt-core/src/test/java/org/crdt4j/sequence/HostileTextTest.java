// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.error.CrdtException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Texts from outside that no replica has written are refused, or do no harm. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class HostileTextTest {

    private static final ReplicaId MALLORY = ReplicaId.of(0xBAD);
    private static final int MILLION = 1_000_000;
    private static final long FEW_BYTES = 1 << 20;

    private static Text text() {
        return new Text(ReplicaContext.of(ReplicaId.of(1), new HybridClock(() -> Instant.EPOCH)));
    }

    private static Span character(long number, Dot parent, boolean left) {
        return new Span(MALLORY, number, 1, parent, left, new char[] {'x'});
    }

    private static Text received(List<Span> spans) {
        CausalContext names =
                new CausalContext.Builder().add(MALLORY, 1, spans.size()).build();
        Elements elements = new Elements(Content.TEXT, spans, CausalContext.empty());
        Causal<SequenceStore> state = new Causal<>(SequenceStore.of(elements, Content.TEXT, false), names);
        byte[] message = Codec.standard().encode(Text.type(), state);
        Text text = text();
        text.append("here");
        text.join(Codec.standard().decode(Text.type(), message));
        return text;
    }

    @Test
    void charactersThatHangOnEachOtherInACircle_areNotShown() {
        Text text = received(List.of(
                character(1, new Dot(MALLORY, 3), false),
                character(2, new Dot(MALLORY, 1), true),
                character(3, new Dot(MALLORY, 2), false)));

        assertEquals("here", text.value());
        assertFalse(text.isComplete());
        text.insert(2, "!");
        assertEquals("he!re", text.value());
    }

    @Test
    @Tag("long")
    void aMillionSiblings_takeTheirPlacesAtOnce() {
        List<Span> spans = new ArrayList<>(List.of(character(1, null, false)));
        for (int number = 2; number <= MILLION; number++) {
            spans.add(character(number, new Dot(MALLORY, 1), number % 2 == 0));
        }
        assertEquals(MILLION + 4, received(spans).length());
    }

    @Test
    @Tag("long")
    void aChainOfAMillion_needsNoDeepStack() {
        List<Span> spans = new ArrayList<>(List.of(character(1, null, false)));
        for (int number = 2; number <= MILLION; number++) {
            spans.add(character(number, new Dot(MALLORY, number - 1L), true));
        }
        assertEquals(MILLION + 4, received(spans).length());
    }

    /* The first says that it inserts 2^31 - 1 characters, the second 2^40, the third removes 2^62. The rest are states: of a stretch of 2^31 - 1
     * characters, of 2^27 stretches, and of one that begins beyond the last name. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "faffffff1f 00 0000000000000bad 00 02 8178",
                "fdffffffff7f 00 0000000000000bad 00 02 8178",
                "01 00 0000000000000bad 00 02 00 02 ffffffffffffffff3f",
                "00 01 00 0000000000000bad 00 01 00 feffffff07 00 01 00 01 02 ffffffff07 00 8178",
                "00 01 00 0000000000000bad 00 01 00 00 00 01 00 80808040 02 01 00 8178",
                "00 01 00 0000000000000bad 00 01 00 ffffffffffffff7f 00 01 00 01 faffffffffffff3f 01 00 8178"
            })
    void absurdLengths_areRefusedBeforeTheyTakeMemory(String content) {
        byte[] bytes = HexFormat.of().parseHex("01" + "8474657874" + content.replace(" ", ""));
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThrows(CrdtException.class, () -> Codec.standard().decode(Text.type(), bytes));

        long before = thread.getCurrentThreadAllocatedBytes();
        assertThrows(CrdtException.class, () -> Codec.standard().decode(Text.type(), bytes));
        long taken = thread.getCurrentThreadAllocatedBytes() - before;

        assertTrue(taken < FEW_BYTES, taken + " bytes for a message of " + bytes.length);
    }
}
