// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.sequence.CommonParts;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/**
 * Decides which elements of a sequence stay when it gets other content. The surest evidence comes first, and each later kind is only used
 * between the pairs found so far: the same ID, the same words, the same content, and at last similar shared types.
 */
final class Pairing {

    private static final int NONE = -1;

    /* so many characters at either end identify a paragraph that was edited */
    private static final int END = 12;

    private final Row present;
    private final Row wanted;
    private final Fingerprints fingerprints;
    private final int[] partners;

    /* the elements between two pairs */
    private record Gap(int from, int to, int wantedFrom, int wantedTo) {}

    private Pairing(Row present, Row wanted, Fingerprints fingerprints) {
        this.present = present;
        this.wanted = wanted;
        this.fingerprints = fingerprints;
        this.partners = new int[wanted.size()];
        Arrays.fill(partners, NONE);
    }

    /**
     * Returns for each wanted element the index of the present one that stays for it, or -1. The indexes ascend. Paired values are equal,
     * and paired shared types have one kind and name.
     *
     * @param isEdited whether a shared type can stay for one with another ID and other content
     */
    static int[] of(Row present, Row wanted, Fingerprints fingerprints, boolean isEdited) {
        Pairing pairing = new Pairing(present, wanted, fingerprints);
        if (pairing.isAllEqual()) {
            return IntStream.range(0, wanted.size()).toArray();
        }
        pairing.byIds();
        pairing.gaps().forEach(pairing::byWords);
        pairing.by(fingerprints::of);
        if (isEdited) {
            pairing.byLikeness(text -> text.substring(0, Math.min(END, text.length())));
            pairing.byLikeness(text -> text.substring(Math.max(0, text.length() - END)));
            pairing.byLikeness(text -> "");
        }
        pairing.keepCharactersWhole();
        return pairing.partners;
    }

    private boolean isAllEqual() {
        return present.text.equals(wanted.text)
                && IntStream.range(0, wanted.size())
                        .allMatch(at -> canStay(at, at)
                                && (wanted.isText(at)
                                        || fingerprints.of(present.content(at))
                                                == fingerprints.of(wanted.content(at))));
    }

    private boolean canStay(int index, int at) {
        if (present.isText(index) || wanted.isText(at)) {
            return present.isText(index) && wanted.isText(at) && present.text.charAt(index) == wanted.text.charAt(at);
        }
        return canStay(present.content(index), wanted.content(at));
    }

    /** Returns whether a stored value can stay for another: it is equal, or a shared type of the same kind and name. */
    static boolean canStay(@Nullable Object present, @Nullable Object wanted) {
        if (present instanceof Branch one && wanted instanceof Branch other) {
            return one.kind == other.kind && Objects.equals(one.name, other.name);
        }
        return Values.same(present, wanted);
    }

    private void pair(int index, int at) {
        if (canStay(index, at)) {
            partners[at] = index;
        }
    }

    private void byIds() {
        if (present.size() == 0) {
            return;
        }
        Store store = present.item(0).parent().store;
        IdentityHashMap<Item, Integer> starts = new IdentityHashMap<>();
        for (int index = 0; index < present.size(); index += present.item(index).length) {
            starts.put(present.item(index), index);
        }
        int last = NONE;
        for (int at = 0; at < wanted.size(); at++) {
            ClientItems client = store.clients.get(wanted.item(at).client.id);
            int clock = wanted.item(at).clock + wanted.offset(at);
            if (client != null && clock < client.end()) {
                Item item = client.at(clock);
                Integer start = starts.get(item);
                if (start != null && start + clock - item.clock > last) {
                    last = start + clock - item.clock;
                    pair(last, at);
                }
            }
        }
    }

    private List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        int from = 0;
        int wantedFrom = 0;
        for (int at = 0; at <= partners.length; at++) {
            int index = at == partners.length ? present.size() : partners[at];
            if (index != NONE) {
                if (from < index && wantedFrom < at) {
                    gaps.add(new Gap(from, index, wantedFrom, at));
                }
                from = index + 1;
                wantedFrom = at + 1;
            }
        }
        return gaps;
    }

    private void byWords(Gap gap) {
        if (IntStream.range(gap.wantedFrom, gap.wantedTo).noneMatch(wanted::isText)) {
            return;
        }
        int[] common = CommonParts.ofTexts(
                present.text.substring(gap.from, gap.to), wanted.text.substring(gap.wantedFrom, gap.wantedTo));
        for (int i = 0; i < common.length; i++) {
            if (common[i] != NONE && wanted.isText(gap.wantedFrom + i)) {
                pair(gap.from + common[i], gap.wantedFrom + i);
            }
        }
    }

    private void byLikeness(Function<String, String> part) {
        by(content -> content instanceof Branch type
                ? Objects.hash(type.kind, type.name, part.apply(Fingerprints.words(type)))
                : fingerprints.of(content));
    }

    /* pairs the elements that are no characters and have equal keys */
    private void by(Function<@Nullable Object, Integer> key) {
        for (Gap gap : gaps()) {
            int[] indexes = others(present, gap.from, gap.to);
            int[] ats = others(wanted, gap.wantedFrom, gap.wantedTo);
            int[] common = CommonParts.ofLists(keys(present, indexes, key), keys(wanted, ats, key));
            for (int i = 0; i < common.length; i++) {
                if (common[i] != NONE) {
                    pair(indexes[common[i]], ats[i]);
                }
            }
        }
    }

    private static int[] others(Row row, int from, int to) {
        return IntStream.range(from, to).filter(index -> !row.isText(index)).toArray();
    }

    private static List<Integer> keys(Row row, int[] indexes, Function<@Nullable Object, Integer> key) {
        return Arrays.stream(indexes)
                .mapToObj(index -> key.apply(row.content(index)))
                .toList();
    }

    /* Half of a surrogate pair cannot stay alone. */
    private void keepCharactersWhole() {
        for (int at = 0; at < partners.length; at++) {
            boolean isWhole = at + 1 < partners.length
                    && Character.isSurrogatePair(wanted.text.charAt(at), wanted.text.charAt(at + 1))
                    && partners[at] != NONE
                    && partners[at + 1] == partners[at] + 1;
            if (isWhole) {
                at++;
            } else if (Character.isSurrogate(wanted.text.charAt(at))) {
                partners[at] = NONE;
            }
        }
    }
}
