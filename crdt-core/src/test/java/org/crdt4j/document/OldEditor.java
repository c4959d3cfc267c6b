// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;

/** A program for release 0.5.0, which gets some changes, does one thing with a record, and returns all its changes. */
public final class OldEditor implements BiFunction<List<byte[]>, String, List<byte[]>> {

    record Club(@Nullable String name, Set<String> members) {}

    record NamedClub(String name, Set<String> members) {
        NamedClub {
            Objects.requireNonNull(name);
        }
    }

    record League(
            @Nullable String sponsor,
            @MergeByKey(MapKind.COUNTERS) Map<String, Integer> wins) {}

    @Override
    public List<byte[]> apply(List<byte[]> changes, String action) {
        try (Replica old = Replica.builder("old").open()) {
            changes.forEach(old::receive);
            ReplicatedDocument club = old.document("shared");
            switch (action) {
                case "create" -> club.write(new Club("Chess", Set.of()));
                case "win" -> club.update(League.class, it -> new League(it.sponsor(), Map.of("Ann", 1, "Eve", 2)));
                case "list" -> old.document("answer").write(Map.of("seen", old.names() + " " + club.snapshot()));
                case "delete" -> club.delete();
                case "clear the name" -> club.update(Club.class, it -> new Club(null, it.members()));
                default ->
                    old.document("answer")
                            .write(Map.of("found", club.find(NamedClub.class).isPresent()));
            }
            return old.deltasSince(VersionVector.empty());
        }
    }
}
