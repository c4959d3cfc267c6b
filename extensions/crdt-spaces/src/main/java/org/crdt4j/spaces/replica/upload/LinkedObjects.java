// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.crdt4j.replica.store.ObjectNames;

/** Finds the smallest sets of objects that divide no transaction. Not thread-safe. */
public final class LinkedObjects {

    private final Map<String, String> parents = new HashMap<>();

    /** Takes the names of the objects of each transaction. The objects of the library link nothing. */
    public LinkedObjects(List<List<String>> transactions) {
        for (List<String> all : transactions) {
            List<String> names = all.stream()
                    .filter(name -> !ObjectNames.isInternal(name) && !name.equals(EmptyEvents.OBJECT))
                    .toList();
            names.forEach(name -> parents.put(leaderOf(name), leaderOf(names.get(0))));
        }
    }

    /** Returns a name that is the same for all objects of a set. */
    String leaderOf(String name) {
        String at = name;
        for (String parent = parents.getOrDefault(at, at); !parent.equals(at); parent = parents.getOrDefault(at, at)) {
            String grandparent = parents.getOrDefault(parent, parent);
            parents.put(at, grandparent);
            at = grandparent;
        }
        return at;
    }

    /** Returns the sets that have several objects. */
    public List<List<String>> sets() {
        return new TreeSet<>(parents.keySet())
                .stream().collect(Collectors.groupingBy(this::leaderOf)).values().stream()
                        .filter(names -> names.size() > 1)
                        .toList();
    }
}
