// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.replica.HandleInternals;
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
            HandleInternals.writeAny(first.document("record"), start);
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
                .parts()
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochSecond(id))
                .codec(codec)
                .open();
    }

    static void exchange(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }

    private static <T> void update(Replica replica, Class<T> type, Object wanted) {
        HandleInternals.updateAny(replica.document("record"), type, any -> type.cast(wanted));
    }

    private @Nullable Object find(Replica replica) {
        return Shape.contentOf(replica.document("record")
                .read((Document document) -> DocumentInternals.findAny(document, start.getClass())));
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
        Object record;
        try {
            record = replica.document("record")
                    .read((Document document) -> DocumentInternals.readAny(document, start.getClass()));
        } catch (IllegalStateException refusal) {
            throw refused(refusal.getMessage() + " (" + refusal.getCause() + ")");
        }
        Object found = Shape.contentOf(record);
        /* What a removal leaves beside an edit of the removed part is hidden unless it is a whole record. */
        Map<?, String> hidden = replica.document("record").hiddenParts(start.getClass());
        if (!hidden.isEmpty() && (areIndependent || edits.stream().noneMatch(RecordEdit::isRemoval))) {
            throw refused(hidden);
        }
        if (!areIndependent
                && (edits.get(0).removesRecordOf(edits.get(1)) || edits.get(1).removesRecordOf(edits.get(0)))) {
            List<Object> alone = edits.stream()
                    .flatMap(edit -> inTurn(List.of(edit)).stream())
                    .toList();
            if (!alone.contains(found) && !hasWholeRemainder(record)) {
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

    /* Returns whether a merged record differs from that of the remover only in the removed part, and has lost no register there. */
    private boolean hasWholeRemainder(Object merged) {
        int remover = edits.get(0).removesRecordOf(edits.get(1)) ? 0 : 1;
        List<RecordEdit> removal = List.of(edits.get(remover));
        return new RecordCase(merged, removal).inTurn(removal).equals(inTurn(removal))
                && hasRegistersOf(merged, edits.get(1 - remover).applyTo(start));
    }

    private static boolean hasRegistersOf(@Nullable Object left, @Nullable Object written) {
        if (left instanceof Optional<?> rest && written instanceof Optional<?> whole) {
            return hasRegistersOf(rest.orElse(null), whole.orElse(null));
        } else if (written == null || !RecordType.describes(written.getClass())) {
            return Objects.equals(Shape.contentOf(left), Shape.contentOf(written));
        }
        return left == null
                || (left.getClass() == written.getClass()
                        && RecordType.of(written.getClass()).parts().stream()
                                .allMatch(part -> hasRegistersOf(part, part.valueIn(left), part.valueIn(written))));
    }

    private static boolean hasRegistersOf(RecordPart part, @Nullable Object left, @Nullable Object written) {
        MergeAs declared = part.annotation(MergeAs.class);
        if (part.annotation(MergeByKey.class) != null || part.annotation(MergeById.class) != null) {
            return recordsIn(left).allMatch(rest -> recordsIn(written).anyMatch(whole -> hasRegistersOf(rest, whole)));
        }
        boolean hasNoRegister = declared == null
                ? written instanceof Set
                : !EnumSet.of(Kind.REGISTER, Kind.MULTI_VALUE, Kind.DOCUMENT).contains(declared.value());
        return hasNoRegister || hasRegistersOf(left, written);
    }

    private static Stream<Object> recordsIn(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return recordsIn(map.values());
        } else if (value instanceof Collection<?> all) {
            return all.stream().flatMap(RecordCase::recordsIn);
        }
        return value != null && RecordType.describes(value.getClass()) ? Stream.of(value) : Stream.empty();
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
