// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Cursor;

/** Programs with texts and lists. */
public final class TextStories implements Stories {
    private static final Duration A_WHILE = Duration.ofMinutes(15);

    private final VirtualCluster cluster = new VirtualCluster();
    private final Replica ann = cluster.open(1);
    private final Replica bob = cluster.open(2);
    private final Replica cyd = cluster.open(3);

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        return Map.of(
                "undo after other deletions", this::undoAfterOtherDeletions,
                "stored cursor in deleted text", this::storedCursorInDeletedText,
                "late insertion into deleted text", this::lateInsertionIntoDeletedText,
                "late mark", this::lateMark,
                "move beside a removal", this::moveBesideARemoval,
                "random texts and lists", () -> RandomStory.play(SequenceWorkload.class, Duration.ofMinutes(1)),
                "random texts and lists, 40 days away",
                        () -> RandomStory.play(SequenceWorkload.class, Duration.ofDays(40)));
    }

    /** Types dots at the end, each with a correction. */
    static void typeWithErrors(ReplicatedText text) {
        for (int error = 0; error < 400; error++) {
            text.append(".x");
            text.delete(text.length() - 1, text.length());
        }
    }

    static String withoutDots(ReplicatedText text) {
        return text.toString().replace(".", "");
    }

    /** Deletes a word with one handle, and the text around it with another one. */
    static void deleteAWordAndItsSurroundings(ReplicatedText mine, ReplicatedText other) {
        other.append("Buy: today");
        other.insert(5, "red APPLES too ");
        mine.delete(9, 16);
        other.delete(5, 13);
        other.insert(0, "Shopping list, ");
    }

    private String undoAfterOtherDeletions() {
        ReplicatedText mine = ann.text("list");
        deleteAWordAndItsSurroundings(mine, ann.text("list"));
        cluster.pass(A_WHILE, ann, bob);
        typeWithErrors(ann.text("list"));
        cluster.pass(A_WHILE, ann, bob);
        mine.undo();
        return withoutDots(mine);
    }

    private String storedCursorInDeletedText() {
        ann.text("list").append("Buy: today");
        ann.text("list").insert(5, "red apples too ");
        String bookmark = ann.text("list").cursor(12).toString();
        ann.text("list").delete(5, 20);
        ann.text("list").insert(0, "Shopping list, ");
        cluster.pass(A_WHILE, ann, bob);
        typeWithErrors(ann.text("list"));
        cluster.pass(A_WHILE, ann, bob);
        return String.valueOf(bob.text("list").indexOf(Cursor.parse(bookmark)));
    }

    private String lateInsertionIntoDeletedText() {
        cyd.text("route").append("Via: home");
        cyd.text("route").insert(5, "aaa bbb ccc ");
        cluster.pass(A_WHILE, ann, bob, cyd);
        cyd.text("route").insert(13, "Oslo ");
        ann.text("route").insert(9, "Bern ");
        ann.text("route").delete(14, 22);
        ann.text("route").delete(5, 9);
        cluster.pass(Duration.ofDays(10), ann, bob);
        typeWithErrors(ann.text("route"));
        cluster.pass(Duration.ofHours(1), ann, bob);
        cluster.pass(A_WHILE, ann, bob, cyd);
        return withoutDots(bob.text("route"));
    }

    private String lateMark() {
        cyd.richText("page").append("our shop");
        cyd.richText("page").markExactly(4, 8, "colour", "red");
        cluster.pass(A_WHILE, ann, bob, cyd);
        cyd.richText("page").markExactly(4, 8, "colour", "blue");
        cluster.tick();
        ann.richText("page").unmark(0, 8, "colour");
        cluster.pass(Duration.ofDays(10), ann, bob);
        cluster.pass(A_WHILE, ann, bob, cyd);
        return Subjects.text(bob.richText("page").marksAt(5));
    }

    private String moveBesideARemoval() {
        ann.movableList("songs").addAll(List.of("one", "two", "three", "four"));
        cluster.pass(A_WHILE, ann, bob, cyd);
        cyd.movableList("songs").move(0, 2);
        cyd.movableList("songs").add(2, "five");
        ann.movableList("songs").remove(2);
        cluster.pass(Duration.ofDays(10), ann, bob);
        cluster.pass(A_WHILE, ann, bob, cyd);
        return Subjects.text(bob.movableList("songs").snapshot());
    }
}
