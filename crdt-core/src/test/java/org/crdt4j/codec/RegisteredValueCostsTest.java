// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.Set;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.junit.jupiter.api.Test;

/** What the description of classes adds to a save, and the copy of a bean to a read. */
final class RegisteredValueCostsTest {

    record Profile(String name, String city, long visits) {}

    static final class Bean {
        int age;
    }

    private final Codec codec = Codec.builder()
            .register(Profile.class, 100)
            .register(Bean.class, 101)
            .build();

    @Test
    void saveOfASmallRecord_allocatesLittleBesideItsBytes() {
        LastWriterWinsRegister<Profile> register = new LastWriterWinsRegister<>();
        register.assign(new Profile("Ann", "Cork", 1));
        Allocation.assertAtMost(900, () -> codec.save(register), "a save");
    }

    @Test
    void readOfABean_allocatesLittleBesideItsCopy() {
        try (Replica replica = Replica.builder("a").codec(codec).open()) {
            ReplicatedMap<String, Bean> beans = replica.map("beans");
            beans.put("ann", new Bean());
            Allocation.assertAtMost(320, () -> beans.get("ann"), "a read");
        }
    }

    @Test
    void usedIds_areEqualInAnyOrder() {
        assertEquals(usedIds(7, 300, 100), usedIds(100, 7, 7, 300, 100));
        assertEquals(usedIds(7, 300, 100).hashCode(), usedIds(300, 100, 7).hashCode());
        assertNotEquals(usedIds(7, 300), usedIds(7, 100));
        assertEquals(Set.of(7, 100, 300), usedIds(300, 7, 100, 7).toSet());
    }

    private static UsedIds usedIds(Integer... ids) {
        UsedIds used = new UsedIds();
        List.of(ids).forEach(used::add);
        return used;
    }
}
