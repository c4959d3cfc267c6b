// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.replica.Subscription;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.crdt4j.yjs.YType;
import org.crdt4j.yjs.YXmlFragment;

/** Java code that edits a page while users type: it replaces {@code ->} with an arrow. */
final class Arrows {

    private static final String TYPED = "->";
    private static final String ARROW = "\u2192";

    private Arrows() {}

    /** Watches a page. Only one node may do this: two could replace the same characters at the same time, which would leave two arrows. */
    static Subscription drawIn(ReplicatedYDocument page) {
        return page.onChange(change -> {
            if (page.read(document -> texts(document).stream().anyMatch(text -> find(text) >= 0))) {
                page.update(document -> texts(document).forEach(Arrows::draw));
            }
        });
    }

    private static void draw(YText text) {
        for (int at = find(text); at >= 0; at = find(text)) {
            text.delete(at, TYPED.length());
            text.insert(at, ARROW);
        }
    }

    /* An image or another object in a text counts as one character. */
    private static int find(YText text) {
        StringBuilder letters = new StringBuilder();
        text.runs().forEach(run -> letters.append(run.content() instanceof String part ? part : " "));
        return letters.indexOf(TYPED);
    }

    private static List<YText> texts(YDocument document) {
        List<YText> texts = new ArrayList<>();
        collect(document.xml("prosemirror"), texts);
        return texts;
    }

    private static void collect(YXmlFragment parent, List<YText> texts) {
        for (YType child : parent.children()) {
            if (child instanceof YText text) {
                texts.add(text);
            } else if (child instanceof YXmlFragment element) {
                collect(element, texts);
            }
        }
    }
}
