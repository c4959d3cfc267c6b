// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.document.Document;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.simulation.Place.Site;

/** Where a type can be in a space: alone, or inside maps. */
final class Sites {

    private Sites() {}

    /** Returns objects that are used through their handles. Each key has an object. */
    static <H> Site<H> handles(String name, BiFunction<ReplicaObjects, String, H> handle) {
        return new Site<>() {
            @Override
            public String object(String key) {
                return name + "/" + key;
            }

            @Override
            public void update(ReplicaObjects objects, String key, Consumer<H> change) {
                change.accept(handle.apply(objects, object(key)));
            }

            @Override
            public Object read(ReplicaObjects objects, String key, Function<H, Object> query) {
                return query.apply(handle.apply(objects, object(key)));
            }
        };
    }

    /** Returns a type as the value of a {@code mapOf}, and as the value of a map inside one. */
    static <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> List<Site<T>> nested(
            String name, CausalType<T, S, C> type) {
        var outer = inMap(name + " in two maps", ObservedRemoveMap.<String, T, S, C>of(type));
        Site<T> deep = new Site<>() {
            @Override
            public String object(String key) {
                return outer.object(key);
            }

            @Override
            public void update(ReplicaObjects objects, String key, Consumer<T> change) {
                outer.update(objects, "outer", map -> map.update(key, change));
            }

            @Override
            public Object read(ReplicaObjects objects, String key, Function<T, Object> query) {
                return outer.read(objects, "outer", map -> map.read(key, query).orElse(""));
            }
        };
        return List.of(inMap(name + " in a map", type), deep);
    }

    static <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> Site<T> inMap(String name, CausalType<T, S, C> type) {
        return new Site<>() {
            @Override
            public String object(String key) {
                return name + "/";
            }

            @Override
            public void update(ReplicaObjects objects, String key, Consumer<T> change) {
                objects.<String, T, S, C>mapOf(object(key), type).update(key, change);
            }

            @Override
            public Object read(ReplicaObjects objects, String key, Function<T, Object> query) {
                return objects.<String, T, S, C>mapOf(object(key), type)
                        .read(key, query)
                        .orElse("");
            }
        };
    }

    /** Returns one document, whatever the key. */
    static Site<Document> document(String name) {
        return new Site<>() {
            @Override
            public String object(String key) {
                return name + "/";
            }

            @Override
            public void update(ReplicaObjects objects, String key, Consumer<Document> change) {
                objects.document(object(key)).update(change);
            }

            @Override
            public Object read(ReplicaObjects objects, String key, Function<Document, Object> query) {
                return objects.document(object(key)).read(query);
            }
        };
    }
}
