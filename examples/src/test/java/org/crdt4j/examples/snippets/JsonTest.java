// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

final class JsonTest {
    private final Replica replica = Replica.builder("dublin").open();

    record Answer(VersionVector version, ReadToken token) {}

    @Test
    void documentsGoThroughJson() throws Exception {
        ObjectMapper json = new ObjectMapper();
        Map<String, Object> posted =
                json.readValue("{\"name\":\"Ann\",\"address\":{\"city\":\"Cork\"}}", new TypeReference<>() {});
        replica.document("user/ann").write(posted);
        replica.counter("user/visits").increment();

        for (String name : replica.names("user/").toList()) {
            System.out.println(json.writeValueAsString(replica.plainValue(name).orElse(null)));
        }
        // {"address":{"city":"Cork"},"name":"Ann"}
        // 1
        assertEquals(
                "{\"address\":{\"city\":\"Cork\"},\"name\":\"Ann\"}",
                json.writeValueAsString(replica.plainValue("user/ann").orElseThrow()));
        assertEquals(1L, replica.plainValue("user/visits").orElseThrow());
    }

    @Test
    void versionsAndTokensAreTheirText() throws Exception {
        replica.counter("visits").increment();
        Answer answer = new Answer(replica.version(), replica.readToken());
        ObjectMapper json = new ObjectMapper();

        assertEquals("\"" + replica.id() + "=1\"", json.writeValueAsString(answer.version()));
        assertEquals(answer, json.readValue(json.writeValueAsString(answer), Answer.class));
    }
}
