// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.store;

import static org.crdt4j.testkit.store.Trial.bytes;
import static org.crdt4j.testkit.store.Trial.text;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Mark;

/** The laws of marks. */
final class MarkRules {
    private MarkRules() {}

    static void addTo(Map<String, StoreLaws.Rule> rules) {
        rules.put("MarksAreWrittenOnCondition", MarkRules::marksAreWrittenOnCondition);
        rules.put("MarksGoWithTheirSpace", MarkRules::marksGoWithTheirSpace);
        rules.put("MarksAreListed", MarkRules::marksAreListed);
        rules.put("NoMarkIsOverwrittenUnseen", MarkRules::noMarkIsOverwrittenUnseen);
    }

    @SuppressWarnings("NullAway") // does not see in the class file of the store that values may be null
    private static void marksAreWrittenOnCondition(Trial t) {
        Map<String, byte[]> both = Map.of("a", bytes("1"), "b", new byte[0]);
        t.holds("a missing mark has no value", !t.store.mark("s", 0, "a", new byte[0], both));
        t.holds("another generation is refused", !t.store.mark("s", 1, "a", null, both));
        t.holds("a first write", t.store.mark("s", 0, "a", null, both));
        t.holds("a second first write", !t.store.mark("s", 0, "a", null, Map.of("c", bytes("?"))));
        t.holds("an empty mark is a mark", !t.store.mark("s", 0, "b", null, Map.of("c", bytes("?"))));
        t.holds("another value", !t.store.mark("s", 0, "a", bytes("2"), Map.of("c", bytes("?"))));
        t.equal("all or nothing is written", List.of("s a=1", "s b="), words(t.store.marks("s", "", "", 9)));
        Map<String, byte[]> writes = new HashMap<>();
        writes.put("a", bytes("2"));
        writes.put("b", null);
        t.holds("the expected value", t.store.mark("s", 0, "a", bytes("1"), writes));
        t.equal("a mark is replaced", "2", text(t.store.mark("s", "a")));
        t.holds("null deletes", t.store.mark("s", "b") == null);
        t.equal("marks leave the head alone", Head.NONE, t.store.read("s", 0).head());
        t.equal("marks make no space", List.of(), t.store.list("", "", 9));
        t.equal("marks are not in the feed", List.of(), t.store.feed(0, 9));
    }

    private static void marksGoWithTheirSpace(Trial t) throws FencedException {
        for (String value : List.of("1", "2")) {
            t.lease().append(List.of(new Append("s", 0, List.of(), Map.of("cursor", bytes(value)))));
            t.equal("an append sets marks", value, text(t.store.mark("s", "cursor")));
        }
        t.store.snapshot("s", t.write("s", "a"), bytes("A"));
        t.equal("a snapshot keeps them", "2", text(t.store.mark("s", "cursor")));
        t.store.delete("s");
        t.lease().append(List.of(new Append("s", 0, List.of(), Map.of("cursor", bytes("stale")))));
        t.holds("an old generation is refused", !t.store.mark("s", 0, "a", null, Map.of("a", bytes("stale"))));
        t.equal("a deletion takes them", List.of(), words(t.store.marks("s", "", "", 9)));
        t.holds("the new generation has its own", t.store.mark("s", 1, "a", null, Map.of("a", bytes("new"))));
    }

    private static void marksAreListed(Trial t) {
        for (String space : List.of("b", "a", "B")) {
            for (String name : List.of("v/2", "v/1", "v%", "V", "w")) {
                t.store.mark(space, 0, name, null, Map.of(name, bytes("x")));
            }
        }
        t.equal("by prefix", List.of("a v/1=x", "a v/2=x"), words(t.store.marks("a", "v/", "", 9)));
        t.equal("without wildcards", List.of("a v%=x"), words(t.store.marks("a", "v%", "", 9)));
        t.equal("in pages", List.of("a v%=x", "a v/1=x"), words(t.store.marks("a", "", "V", 2)));
        t.equal("by name", List.of("B w=x", "a w=x"), words(t.store.marksNamed("w", "", 2)));
        t.equal("by name, in pages", List.of("b w=x"), words(t.store.marksNamed("w", "a", 2)));
    }

    private static void noMarkIsOverwrittenUnseen(Trial t) throws Exception {
        Trial.Action count = () -> {
            for (int done = 0; done < 10; ) {
                byte[] seen = t.store.mark("s", "count");
                byte[] next = new byte[seen == null ? 1 : seen.length + 1];
                done += t.store.mark("s", 0, "count", seen, Map.of("count", next)) ? 1 : 0;
            }
        };
        t.together(Collections.nCopies(3, count), () -> {});
        t.equal("each success counts", 30, text(t.store.mark("s", "count")).length());
    }

    private static List<String> words(List<Mark> marks) {
        return marks.stream()
                .map(mark -> mark.space() + " " + mark.name() + "=" + text(mark.value()))
                .toList();
    }
}
