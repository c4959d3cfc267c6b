// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.replica.Replica;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A text that is too long for one row reaches a new replica in pieces. */
@Tag("slow")
final class FirstCopyOfTextTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final String PHRASE = "zwölf Boxkämpfer ";

    private static void type(int phrases, BiConsumer<Integer, String> insert) {
        Random random = new Random(1);
        for (int typed = 0; typed < phrases; typed++) {
            insert.accept(random.nextInt(typed * PHRASE.length() + 1), PHRASE);
        }
    }

    private static long allocatedBy(Runnable work) {
        work.run();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        work.run();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    @Tag("long")
    void firstCopy_allocatesAboutAsMuchAsSavingAndLoading(int phrases) {
        Text plain = new Text();
        type(phrases, plain::insert);
        String expected = plain.value();
        Codec codec = Codec.standard();
        long floor = allocatedBy(() -> assertEquals(
                expected, codec.load(Text.type(), codec.save(plain)).value()));
        try (Replica sender = Replica.builder("sender").open()) {
            type(phrases, sender.text("text")::insert);

            long copy = allocatedBy(() -> {
                try (Replica receiver = Replica.builder("receiver").open()) {
                    sender.deltasSince(receiver.version()).forEach(receiver::receive);
                    assertEquals(expected, receiver.text("text").toString());
                }
            });

            assertTrue(copy < 3 * floor, copy + " bytes against " + floor);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void piecesUnderSmallLimits_giveTheWholeContent_inAnyOrder(boolean isShuffled) {
        for (Limits limits : List.of(
                Limits.defaults().withMaxMessageBytes(8_192), Limits.defaults().withMaxItems(900))) {
            Codec codec = Codec.standard().with(limits);
            try (Replica sender = Replica.builder("sender").codec(codec).open();
                    Replica receiver = Replica.builder("receiver").codec(codec).open()) {
                type(1_200, sender.text("text")::insert);
                sender.text("text").delete(500, 900);
                type(1_200, sender.richText("rich")::insert);
                type(
                        1_200,
                        (at, phrase) -> sender.document("document")
                                .update(root -> root.at("body").updateText(text -> text.insert(at, phrase))));
                IntStream.range(0, 20).forEach(index -> sender.list("list").add(PHRASE.repeat(40) + index));
                List<byte[]> messages = new ArrayList<>(sender.deltasSince(receiver.version()));
                if (isShuffled) {
                    messages.addAll(List.copyOf(messages));
                    Collections.shuffle(messages, new Random(1));
                }

                messages.forEach(receiver::receive);
                receiver.text("text").insert(700, "an answer");
                receiver.deltasSince(sender.version()).forEach(sender::receive);

                assertEquals(
                        sender.text("text").toString(), receiver.text("text").toString());
                assertEquals(
                        sender.richText("rich").toString(),
                        receiver.richText("rich").toString());
                assertEquals(
                        sender.document("document").snapshot(),
                        receiver.document("document").snapshot());
                assertEquals(
                        sender.list("list").snapshot(), receiver.list("list").snapshot());
            }
        }
    }
}
