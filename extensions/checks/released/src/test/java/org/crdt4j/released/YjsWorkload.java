// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YArray;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.crdt4j.yjs.YXmlFragment;

/** Yjs documents with a formatted text, a map, an array and XML. */
public final class YjsWorkload implements Workload {
    private static final String NAME = "yjs";

    @Override
    public void register(ReplicaBuilder replica) {
        replica.type(ReplicatedYDocument.type());
    }

    @Override
    public List<Subject> subjects() {
        return List.of(Subject.of(
                NAME,
                objects -> ReplicatedYDocument.of(objects, NAME).update(YjsWorkload::fill),
                (objects, random) -> ReplicatedYDocument.of(objects, NAME).update(document -> change(document, random)),
                objects -> ReplicatedYDocument.of(objects, NAME).read(YjsWorkload::read)));
    }

    static void fill(YDocument document) {
        document.text("text").insert(0, String.join(" ", Subject.keys()));
        document.array("array").insertAll(0, Subject.keys());
        Subject.keys().forEach(key -> document.map("map").put(key, "first"));
    }

    static void change(YDocument document, Random random) {
        YText text = document.text("text");
        YArray array = document.array("array");
        YXmlFragment xml = document.xml("xml");
        int start = random.nextBoolean() ? 0 : random.nextInt(text.length() - 8);
        String key = Subject.key(random);
        switch (random.nextInt(9)) {
            case 0 -> text.delete(start, 2);
            case 1 -> text.format(start, 8, Map.of("style", key));
            case 2 -> array.insert(random.nextInt(array.size()), key);
            case 3 -> array.delete(0, 1);
            case 4 -> document.map("map").putText(key).insert(0, "nested");
            case 5 -> document.map("map").remove(key);
            case 6 ->
                xml.insertElement(random.nextInt(xml.size() + 1), "p")
                        .insertText(0)
                        .insert(0, key);
            default -> text.insert(start, key);
        }
    }

    static Object read(YDocument document) {
        return List.of(
                document.text("text").runs(),
                document.array("array").value(),
                document.map("map").value(),
                document.xml("xml").value());
    }
}
