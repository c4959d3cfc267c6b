// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.MergeAs;
import org.crdt4j.internal.RecordType;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/**
 * A record that two replicas have, and up to one concurrent edit of each.
 *
 * @param start the record
 * @param edits the edits
 */
record RecordCase(Object start, List<RecordEdit> edits) {

    /** Returns the first law that does not hold. A case whose edits do not fit its record breaks none. */
    Optional<LawViolation> violation(Codec codec) {
        List<Object> edited;
        try {
            edited = edits.stream().map(edit -> edit.applyTo(start)).toList();
        } catch (RecordEdit.Unfit unfit) {
            return Optional.empty();
        }
        try (Replica first = open(1, codec);
                Replica second = open(2, codec)) {
            List<Replica> replicas = List.of(first, second);
            first.document("record").writeAny(start);
            exchange(first, second);
            replicas.forEach(replica -> checkRead(replica, start));
            for (int index = 0; index < edited.size(); index++) {
                Object wanted = edited.get(index);
                update(replicas.get(index), wanted.getClass(), wanted);
                checkRead(replicas.get(index), wanted);
            }
            exchange(first, second);
            replicas.forEach(this::checkMerge);
            return Optional.empty();
        } catch (LawViolation violation) {
            return Optional.of(violation);
        } catch (RuntimeException failure) {
            return Optional.of(LawViolation.thrown(failure));
        }
    }

    private static Replica open(int id, Codec codec) {
        return Replica.builder("replica-" + id)
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochSecond(id))
                .codec(codec)
                .open();
    }

    private static void exchange(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }

    private static <T> void update(Replica replica, Class<T> type, Object wanted) {
        replica.document("record").updateAny(type, any -> type.cast(wanted));
    }

    private @Nullable Object find(Replica replica) {
        return Shape.contentOf(
                replica.document("record").read((Document document) -> document.findAny(start.getClass())));
    }

    private void checkRead(Replica replica, Object written) {
        Object found = find(replica);
        if (!Objects.equals(Shape.contentOf(written), found)) {
            throw new LawViolation(
                    "ReadsAsWritten", "a record comes back as it was written", Shape.textOf(written), found);
        }
        long values = RecordType.of(written.getClass()).parts().stream()
                .filter(part -> part.type().isPrimitive() && part.annotation(MergeAs.class) == null)
                .count();
        Map<String, Object> stored = replica.document("record").toMap();
        if (stored.size() < values) {
            throw new LawViolation(
                    "ReadsAsWritten", "a zero and a false are stored like any other value", found, stored);
        }
    }

    private void checkMerge(Replica replica) {
        boolean areIndependent = edits.size() < 2 || edits.get(0).isIndependentOf(edits.get(1));
        Object found;
        try {
            found = Shape.contentOf(
                    replica.document("record").read((Document document) -> document.readAny(start.getClass())));
        } catch (IllegalStateException refusal) {
            throw refused(refusal.getMessage() + " (" + refusal.getCause() + ")");
        }
        /* What a removal leaves beside an edit of the removed part is hidden, so that the removal wins. */
        Map<?, String> hidden = replica.document("record").hiddenParts(start.getClass());
        if (!hidden.isEmpty() && (areIndependent || edits.stream().noneMatch(RecordEdit::isRemoval))) {
            throw refused(hidden);
        }
        if (!areIndependent
                && (edits.get(0).removesRecordOf(edits.get(1)) || edits.get(1).removesRecordOf(edits.get(0)))) {
            List<Object> alone = edits.stream()
                    .flatMap(edit -> inTurn(List.of(edit)).stream())
                    .toList();
            if (!alone.contains(found)) {
                throw new LawViolation(
                        "WholeOrAbsent", "a record that is removed beside an edit is whole or absent", alone, found);
            }
        }
        if (areIndependent) {
            if (!replica.document("record").exists()) {
                throw new LawViolation("KeepsBothEdits", "concurrent edits do not delete the document", found, null);
            }
            List<RecordEdit> reversed = new ArrayList<>(edits);
            Collections.reverse(reversed);
            List<Object> expected = new ArrayList<>();
            inTurn(edits).ifPresent(expected::add);
            inTurn(reversed).ifPresent(expected::add);
            if (!expected.isEmpty() && !expected.contains(found)) {
                throw new LawViolation(
                        "KeepsBothEdits",
                        "concurrent edits of different fields both take effect; declare how each list and map merges",
                        expected.get(0),
                        found);
            }
        }
    }

    private static LawViolation refused(Object reason) {
        return new LawViolation(
                "AcceptsMerges", "the constructors accept what concurrent edits lead to", "a record", reason);
    }

    private Optional<Object> inTurn(List<RecordEdit> order) {
        Object record = start;
        try {
            for (RecordEdit edit : order) {
                record = edit.applyTo(record);
            }
        } catch (RecordEdit.Unfit unfit) {
            return Optional.empty();
        }
        return Optional.ofNullable(Shape.contentOf(record));
    }

    List<String> transcript() {
        List<String> lines = new ArrayList<>(List.of("both replicas have " + Shape.textOf(start)));
        for (RecordEdit edit : edits) {
            lines.add("at replica " + lines.size() + ", " + edit.text().substring(1));
        }
        return lines;
    }
}
