// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.documents;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import org.crdt4j.benchmarks.text.Recording;
import org.crdt4j.codec.Codec;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Text;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeOperation;

/** The jobs with this library. {@code rivals.js} has the same jobs for Loro and Yjs. Each one checks its result. */
final class OurDocuments {
    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    /** How many of the last edits the author of the late edit has not seen. */
    private static final int BEHIND = 1_000;

    /** A text, and the insertion of one character by a replica that was behind. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record SavedText(byte[] state, byte[] lateEdit) {}

    private OurDocuments() {}

    /* The time is that of the whole process, as in Node.js, so it includes the garbage collector. */
    static Work timed(Runnable job) {
        return time -> {
            long start = SYSTEM.getProcessCpuTime();
            long taken;
            int count = 0;
            do {
                job.run();
                count++;
                taken = SYSTEM.getProcessCpuTime() - start;
            } while (taken < time.toNanos());
            return taken / count;
        };
    }

    static void replay(Recording session) {
        Text text = new Text();
        session.patches().forEach(patch -> patch.applyTo(text));
        session.check(text.value());
    }

    static void replayAsEvents(Recording session) {
        try (Replica replica = Replica.builder("writer").open()) {
            ReplicatedText text = replica.text("text");
            session.patches().forEach(patch -> patch.applyTo(text));
            session.check(text.toString());
        }
    }

    static SavedText save(Recording session) {
        Text text = new Text();
        List<Recording.Patch> patches = session.patches();
        int forkAt = patches.size() - BEHIND;
        patches.subList(0, forkAt).forEach(patch -> patch.applyTo(text));
        byte[] lateEdit = Codec.standard().encode(Text.type(), text.fork().insert(0, "x"));
        patches.subList(forkAt, patches.size()).forEach(patch -> patch.applyTo(text));
        return new SavedText(Codec.standard().encode(Text.type(), text.state()), lateEdit);
    }

    static void loadAndMerge(SavedText saved, Recording session) {
        Text text = new Text();
        text.join(Codec.standard().decode(Text.type(), saved.state()));
        text.join(Codec.standard().decode(Text.type(), saved.lateEdit()));
        if (text.value().length() != session.end().length() + 1) {
            throw new IllegalStateException("the late edit is not in the text");
        }
    }

    static void load(SavedText saved, Recording session) {
        Text text = new Text();
        text.join(Codec.standard().decode(Text.type(), saved.state()));
        session.check(text.value());
        text.insert(session.end().length() / 2, "x");
    }

    static byte[] saveTree(TreeMoves moves) {
        OpReplica<MovableTree<Integer, String>, TreeOperation<Integer, String>> replica =
                new OpReplica<>(MovableTree.<Integer, String>type());
        replica.update(tree -> tree.addTop(0));
        moves.added().forEach(add -> replica.update(tree -> tree.add(add.node(), add.parent())));
        moves.moved().forEach(move -> replica.update(tree -> tree.move(move.node(), move.parent())));
        replica.takeUnsent();
        moves.end().forEach(place -> check(replica.object(), place));
        return replica.snapshot();
    }

    static void loadTree(byte[] saved, TreeMoves moves) {
        OpReplica<MovableTree<Integer, String>, TreeOperation<Integer, String>> replica =
                OpReplica.restore(MovableTree.<Integer, String>type(), saved);
        TreeMoves.Place last = moves.moved().get(moves.moved().size() - 1);
        check(replica.object(), last);
        replica.update(tree -> tree.moveToTop(last.node()));
    }

    private static void check(MovableTree<Integer, String> tree, TreeMoves.Place place) {
        if (!tree.parent(place.node()).equals(Optional.of(place.parent()))) {
            throw new IllegalStateException("the moves do not lead to " + place);
        }
    }
}
