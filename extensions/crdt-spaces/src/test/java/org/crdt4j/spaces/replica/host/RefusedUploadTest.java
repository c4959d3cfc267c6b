// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.Tally;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.Document;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.RandomEdits;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An upload that is refused leaves no trace, and one that is accepted harms no other writer. */
class RefusedUploadTest {

    private static final ReplicaId VICTIM = ReplicaId.of(2);
    private static final ReplicaId SENDER = ReplicaId.of(3);
    private static final Codec CODEC = Codec.standard();

    private final Replica server =
            Replica.builder("server").parts().id(ReplicaId.of(1)).open();
    private final Replica victim = Replica.builder("victim").parts().id(VICTIM).open();
    private final Replica sender = Replica.builder("sender").parts().id(SENDER).open();
    private final List<byte[]> sent = new ArrayList<>();
    private final List<Object> heard = new ArrayList<>();

    @BeforeEach
    void victimHasWritten_andTheUploadBeginsWell() {
        victim.text("text").append("abc");
        victim.<String>set("set").add("x");
        victim.pnCounter("pn").increment();
        victim.deltasSince(VersionVector.empty()).forEach(server::receive);
        victim.deltasSince(VersionVector.empty()).forEach(sender::receive);
        server.onChange("", heard::add);
        sender.onPush(sent::add);
        sender.<String>set("fine").add("fine");
    }

    private void assertRefused(Class<? extends CrdtException> kind, String words) {
        VersionVector version = server.version();
        int objects = server.parts().state().objects().size();
        String message = assertThrows(
                        kind, () -> ReplicaHost.of(server).serving().receiveWhole(sent, SENDER::equals))
                .getMessage();
        assertTrue(message.contains(words), message);
        assertEquals(List.of(), heard);
        assertEquals(version, server.version());
        assertEquals(objects, server.parts().state().objects().size());
        assertTrue(server.parts().state().history().early().isEmpty());
        assertTrue(server.parts().state().isSettled());
    }

    private static <D extends Delta<D>> Message.Row row(String name, CrdtType<?, D, ?> type, D delta) {
        return Message.Row.ofDelta(name, type, CODEC.encode(type.format(), delta));
    }

    private void forge(Message message) {
        sent.add(CODEC.encode(MessageFormat.INSTANCE, message));
    }

    private void forge(Message.Row row) {
        forge(new Message.Push(SENDER, 2, 2, 0, row));
    }

    /* the sender knows events of the victim that the server lacks */
    private void senderLearnsMore() {
        victim.deltasSince(sender.version()).forEach(sender::receive);
    }

    @Test
    void goodUpload_isAppliedOnce() {
        assertEquals(
                1,
                ReplicaHost.of(server)
                        .serving()
                        .receiveWhole(sent, SENDER::equals)
                        .size());
        assertEquals(List.of(), ReplicaHost.of(server).serving().receiveWhole(sent, SENDER::equals));
        assertEquals(1, heard.size());
    }

    @Test
    void eventOfAnotherClient() {
        victim.onPush(sent::add);
        victim.counter("n").increment();
        assertRefused(DuplicateReplicaException.class, "may not write as");
    }

    @Test
    void eventOfTheServer_evenIfAllArePermitted() {
        forge(new Message.Push(
                server.id(),
                1,
                1,
                0,
                row("pn", PnCounter.type(), PnCounter.type().bottom())));
        assertThrows(
                DuplicateReplicaException.class,
                () -> ReplicaHost.of(server).serving().receiveWhole(sent, any -> true));
    }

    @Test
    void gap() {
        sender.counter("a").increment();
        sender.counter("b").increment();
        sent.remove(1);
        assertRefused(CorruptDataException.class, "needs event 2");
    }

    @Test
    void handover() {
        sender.parts().succession().handOver(server.id());
        assertRefused(CorruptDataException.class, "object of the library");
    }

    @Test
    void retirement_rowsAndDigests() {
        sender.retire(VICTIM);
        assertRefused(CorruptDataException.class, "other messages");
        sent.clear();
        sender.messagesSince(VersionVector.empty()).forEachRemaining(sent::add);
        assertRefused(CorruptDataException.class, "other messages");
    }

    @Test
    void piece() {
        Message.Row row = row("pn", PnCounter.type(), PnCounter.type().bottom());
        forge(new Message.Piece(new Message.AnswerId(SENDER, 1), 0, VersionVector.empty(), row));
        assertRefused(CorruptDataException.class, "other messages");
    }

    @Test
    void removalOfFutureEvents() {
        victim.<String>set("set").add("y");
        senderLearnsMore();
        sender.<String>set("set").remove("y");
        assertRefused(CorruptDataException.class, "needs event");
    }

    @Test
    void removalOfAnEventOfAnotherObject() {
        var type = AddWinsSet.<String>type();
        long ofTheCounter = victim.version().get(VICTIM);
        forge(row("set", type, new Causal<>(type.bottomStore(), CausalContext.of(VICTIM, ofTheCounter))));
        assertRefused(DuplicateReplicaException.class, "may not write as");
    }

    @Test
    void removalOfFutureText() {
        victim.text("text").append("d");
        senderLearnsMore();
        sender.text("text").delete(3, 4);
        assertRefused(DuplicateReplicaException.class, "may not write as");
    }

    @Test
    void removalOfFutureText_nested() {
        victim.object("doc", Document.type()).update(doc -> doc.at("a", "b").updateText(text -> text.append("d")));
        senderLearnsMore();
        sender.object("doc", Document.type()).update(doc -> doc.at("a", "b").updateText(Text::clear));
        assertRefused(DuplicateReplicaException.class, "may not write as");
    }

    @Test
    void countOfAnotherWriter() {
        forge(row("pn", PnCounter.type(), new PnCounter.Tallies(Tally.of(VICTIM, 1_000), Tally.empty())));
        assertRefused(DuplicateReplicaException.class, "may not write as");
    }

    @Test
    void rightsOfAnotherWriter() {
        victim.boundedCounter("stock").increment(5);
        forge(row(
                "stock",
                BoundedCounter.type(),
                victim.object("stock", BoundedCounter.type()).read(Crdt::state)));
        assertRefused(DuplicateReplicaException.class, "may not write as");
    }

    @Test
    void operationsOfAnotherWriter_andOnesThatWouldWait() {
        var type = OperationObject.of(OpAddWinsSet.<String>type());
        victim.object("ops", type).update(object -> object.update(set -> set.add("a")));
        senderLearnsMore();
        sender.object("ops", type).update(object -> object.update(set -> set.remove("a")));
        assertRefused(CorruptDataException.class, "needs operations");

        sent.remove(1);
        forge(row("ops", type, victim.object("ops", type).read(Crdt::state)));
        assertRefused(DuplicateReplicaException.class, "may not write as");
    }

    @Test
    void oneNumberForTwoObjects() {
        var none = PnCounter.type().bottom();
        forge(new Message.AtomicPush(
                SENDER,
                2,
                3,
                List.of(
                        new Message.Part(0, 3, row("a", PnCounter.type(), none)),
                        new Message.Part(0, 3, row("b", PnCounter.type(), none)))));
        assertRefused(CorruptDataException.class, "two objects");
    }

    @Test
    void unknownType() {
        forge(new Message.Row("new", "no-such-type", VersionVector.empty(), CausalContext.empty(), new byte[] {1}));
        assertRefused(IncompatibleTypeException.class, "no-such-type");
    }

    @Test
    void compressedContent() {
        sender.text("text").append("a".repeat(100_000));
        Message push = CODEC.decode(MessageFormat.INSTANCE, sent.remove(1));
        sent.add(CODEC.compressed().encode(MessageFormat.INSTANCE, push));
        assertRefused(CorruptDataException.class, "compressed");
    }

    @Test
    void damagedUploads_areAppliedWholeOrNotAtAll_andTheLogReplays() {
        Random random = new Random(1);
        RandomEdits.make(sender, random, 30);
        List<byte[]> start = server.deltasSince(VersionVector.empty());
        int accepted = 0;
        for (int attempt = 0; attempt < Scale.of(800); attempt++) {
            Replica target = Replica.builder("target").open();
            ReplicaHost.of(target).log().replay(start);
            target.onChange("", heard::add);
            heard.clear();
            List<byte[]> damaged = new ArrayList<>(sent);
            int index = random.nextInt(sent.size());
            damaged.set(index, sent.get(index).clone());
            damaged.get(index)[random.nextInt(sent.get(index).length)] += (byte) (1 << random.nextInt(8));
            List<byte[]> log = new ArrayList<>(start);
            try {
                log.addAll(ReplicaHost.of(target).serving().receiveWhole(damaged, SENDER::equals));
                accepted++;
            } catch (CrdtException refusal) {
                assertEquals(List.of(), heard, "attempt " + attempt);
            }
            Replica reader = Replica.builder("reader").open();
            ReplicaHost.of(reader).log().replay(log);
            assertEquals(target.version(), reader.version(), "attempt " + attempt);
            assertTrue(target.parts().state().isSettled(), "attempt " + attempt);
            assertTrue(target.parts().state().history().early().isEmpty());
        }
        assertTrue(accepted > 0);
    }
}
