// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.Document;
import org.crdt4j.document.Place;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.replica.ReplicaObjects;

/**
 * Where an object lives in a replica: alone, in a map or in a document. A law that is written against this holds wherever the object is.
 * Objects are told apart by a key, which is the name of the object, its key in the map, or the name of its field.
 *
 * @param <T> what a change is given: the live object, its place in a document, or its handle
 */
interface Placement<T> {

    /** {@return the placement in words, such as "in a mapOf"} */
    String name();

    /** {@return the type of the replica's object, which is that of the container if there is one} */
    CrdtType<?, ?, ?> type();

    /** {@return the name of the replica's object that has the object with this key} */
    String objectOf(String key);

    /** {@return whether all keys share one container} */
    default boolean isNested() {
        return objectOf("one").equals(objectOf("other"));
    }

    /** Changes the object through a replica or a transaction. */
    void update(ReplicaObjects objects, String key, Consumer<? super T> change);

    /** Reads the object. */
    void read(ReplicaObjects objects, String key, Consumer<? super T> query);

    static <T extends Crdt<D, C>, D extends Delta<D>, C> Placement<T> alone(CrdtType<T, D, C> type) {
        return new Alone<>(type);
    }

    static <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> Placement<T> inMapOf(CausalType<T, S, C> type) {
        return new InMapOf<>(type);
    }

    /** A field two levels deep, reached through its place. */
    static Placement<Place> inDocument() {
        return new InDocument();
    }

    /** A text or a list in a document, which lends the live field only to an update: reads are updates that change nothing. */
    static <T> Placement<T> inDocument(BiConsumer<Place, Consumer<T>> field) {
        return new InField<>(inDocument(), field);
    }

    /** An object alone, reached through a handle. */
    static <H> Placement<H> handle(String name, CrdtType<?, ?, ?> type, BiFunction<ReplicaObjects, String, H> handle) {
        return new ThroughHandle<>(name, type, handle);
    }

    record Alone<T extends Crdt<D, C>, D extends Delta<D>, C>(CrdtType<T, D, C> type) implements Placement<T> {
        @Override
        public String name() {
            return "alone";
        }

        @Override
        public String objectOf(String key) {
            return key;
        }

        @Override
        public void update(ReplicaObjects objects, String key, Consumer<? super T> change) {
            objects.object(key, type).update(change);
        }

        @Override
        public void read(ReplicaObjects objects, String key, Consumer<? super T> query) {
            objects.object(key, type).read(asFunction(query));
        }
    }

    record InMapOf<T extends CausalCrdt<S, C>, S extends DotStore<S>, C>(CausalType<T, S, C> child)
            implements Placement<T> {
        @Override
        public String name() {
            return "in a mapOf";
        }

        @Override
        public CrdtType<?, ?, ?> type() {
            return ObservedRemoveMap.of(child);
        }

        @Override
        public String objectOf(String key) {
            return "map";
        }

        @Override
        public void update(ReplicaObjects objects, String key, Consumer<? super T> change) {
            objects.mapOf(objectOf(key), child).update(key, change);
        }

        @Override
        public void read(ReplicaObjects objects, String key, Consumer<? super T> query) {
            objects.mapOf(objectOf(key), child).read(key, asFunction(query));
        }
    }

    record InDocument() implements Placement<Place> {
        @Override
        public String name() {
            return "in a document";
        }

        @Override
        public CrdtType<?, ?, ?> type() {
            return Document.type();
        }

        @Override
        public String objectOf(String key) {
            return "document";
        }

        @Override
        public void update(ReplicaObjects objects, String key, Consumer<? super Place> change) {
            objects.document(objectOf(key)).update(document -> change.accept(document.at("part", key)));
        }

        @Override
        public void read(ReplicaObjects objects, String key, Consumer<? super Place> query) {
            Consumer<Document> atPlace = document -> query.accept(document.at("part", key));
            objects.document(objectOf(key)).read(asFunction(atPlace));
        }
    }

    record InField<T>(Placement<Place> place, BiConsumer<Place, Consumer<T>> field) implements Placement<T> {
        @Override
        public String name() {
            return place.name();
        }

        @Override
        public CrdtType<?, ?, ?> type() {
            return place.type();
        }

        @Override
        public String objectOf(String key) {
            return place.objectOf(key);
        }

        @Override
        public void update(ReplicaObjects objects, String key, Consumer<? super T> change) {
            place.update(objects, key, at -> field.accept(at, change::accept));
        }

        @Override
        public void read(ReplicaObjects objects, String key, Consumer<? super T> query) {
            update(objects, key, query);
        }
    }

    record ThroughHandle<H>(String name, CrdtType<?, ?, ?> type, BiFunction<ReplicaObjects, String, H> handle)
            implements Placement<H> {
        @Override
        public String objectOf(String key) {
            return key;
        }

        @Override
        public void update(ReplicaObjects objects, String key, Consumer<? super H> change) {
            change.accept(handle.apply(objects, key));
        }

        @Override
        public void read(ReplicaObjects objects, String key, Consumer<? super H> query) {
            update(objects, key, query);
        }
    }

    private static <T> Function<T, Boolean> asFunction(Consumer<? super T> query) {
        return object -> {
            query.accept(object);
            return true;
        };
    }
}
