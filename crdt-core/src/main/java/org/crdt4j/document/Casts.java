// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;

/** Casts the live object of a field to the type that belongs to its kind. */
final class Casts {

    private Casts() {}

    @SuppressWarnings("unchecked")
    static LastWriterWinsRegister<Object> register(Object live) {
        return (LastWriterWinsRegister<Object>) live;
    }

    @SuppressWarnings("unchecked")
    static MultiValueRegister<Object> multiValue(Object live) {
        return (MultiValueRegister<Object>) live;
    }

    static ResettableCounter counter(Object live) {
        return (ResettableCounter) live;
    }

    @SuppressWarnings("unchecked")
    static AddWinsSet<Object> set(Object live) {
        return (AddWinsSet<Object>) live;
    }

    static EnableWinsFlag flag(Object live) {
        return (EnableWinsFlag) live;
    }

    @SuppressWarnings("unchecked")
    static Sequence<Object> list(Object live) {
        return (Sequence<Object>) live;
    }

    static Text text(Object live) {
        return (Text) live;
    }

    @SuppressWarnings("unchecked")
    static MovableList<Object> movableList(Object live) {
        return (MovableList<Object>) live;
    }

    static RichText richText(Object live) {
        return (RichText) live;
    }

    static Document document(Object live) {
        return (Document) live;
    }
}
