// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Member;
import org.jspecify.annotations.Nullable;

/** The known replicas, each with a lower bound of what it has. They share a few versions, however many they are. Not thread-safe. */
final class Members {

    /* Each entry is true by itself, and stays true if its version is lowered. So replicas that reported at about the same time share the meet of their
     * versions. The spans of time are aligned and nested: an old version is never passed on to later reports, which would stop all progress. */

    private static final int FEW_VERSIONS = 8;
    private static final int MAX_GONE = 4_096;

    /* an entry's span is at most this part of its age */
    private static final int SPANS_PER_AGE = 4;

    private static final Comparator<Member> BY_ID = Comparator.comparing(Member::id);

    /* ascending */
    private List<Member> members = new ArrayList<>();

    /** Returns all, ascending by replica ID. The caller must not change the list. */
    List<Member> all() {
        return members;
    }

    @Nullable
    Member get(ReplicaId id) {
        int index = indexOf(id);
        return index < 0 ? null : members.get(index);
    }

    private int indexOf(ReplicaId id) {
        return Collections.binarySearch(members, Member.noticed(id, 0), BY_ID);
    }

    /** Adds or replaces an entry. */
    void put(Member member) {
        int index = indexOf(member.id());
        if (index < 0) {
            members.add(-1 - index, member);
        } else {
            members.set(index, member);
        }
    }

    /** Joins the entries of a peer, which are ascending. */
    void join(List<Member> theirs) {
        List<Member> joined = new ArrayList<>(Math.max(members.size(), theirs.size()));
        int at = 0;
        for (Member their : theirs) {
            while (at < members.size() && BY_ID.compare(members.get(at), their) < 0) {
                joined.add(members.get(at++));
            }
            boolean isKnown = at < members.size() && members.get(at).id().equals(their.id());
            joined.add(isKnown ? members.get(at++).join(their) : their);
        }
        joined.addAll(members.subList(at, members.size()));
        members = joined;
    }

    void removeIf(Predicate<Member> test) {
        members.removeIf(test);
    }

    /** Whether the entry at an index has a later incarnation, which has taken over its data. */
    boolean isSuperseded(int index) {
        return index + 1 < members.size()
                && members.get(index + 1).id().id() == members.get(index).id().id();
    }

    /** Forgets the half of the replicas that have been gone longest, if there are too many. */
    void limitGone() {
        if (members.size() <= MAX_GONE) {
            return;
        }
        List<Member> gone = members.stream()
                .filter(member -> member.presence() != Member.Presence.PRESENT)
                .toList();
        if (gone.size() > MAX_GONE) {
            Set<Member> oldest = Collections.newSetFromMap(new IdentityHashMap<>());
            gone.stream()
                    .sorted(Comparator.comparingLong(Member::silentSince))
                    .limit(MAX_GONE / 2)
                    .forEach(oldest::add);
            members.removeIf(oldest::contains);
        }
    }

    /** Lets the entries of each span of time share one version. A span is no shorter than the given one. */
    void condense(long now, long shortest) {
        if (versions().size() <= FEW_VERSIONS) {
            return;
        }
        Map<Span, Set<VersionVector>> spans = new HashMap<>();
        for (Member member : members) {
            spans.computeIfAbsent(Span.of(member, now, shortest), span -> byIdentity())
                    .add(member.has());
        }
        Map<Span, VersionVector> shared = new HashMap<>();
        Map<VersionVector, VersionVector> distinct = new HashMap<>();
        spans.forEach((span, versions) -> shared.put(
                span,
                distinct.computeIfAbsent(
                        versions.stream().reduce(VersionVector::meet).orElseThrow(), same -> same)));
        members.replaceAll(member -> member.having(shared.getOrDefault(Span.of(member, now, shortest), member.has())));
    }

    /* An entry without events would lower the others to nothing, so it has a span of its own. */
    private record Span(long length, long number) {

        static Span of(Member member, long now, long shortest) {
            long time = member.reported() == 0 ? member.silentSince() : member.reported();
            long length = Long.highestOneBit(Math.max(shortest, (now - time) / SPANS_PER_AGE));
            return member.has().isEmpty() ? new Span(0, 0) : new Span(length, time / length);
        }
    }

    /** Returns the versions that are kept. */
    Set<VersionVector> versions() {
        Set<VersionVector> versions = byIdentity();
        members.forEach(member -> versions.add(member.has()));
        return versions;
    }

    static Set<VersionVector> byIdentity() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }
}
