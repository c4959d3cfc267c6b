// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The endpoints are never open by default. */
final class EndpointsTest {

    static class Database {

        @Bean
        Store store() {
            return new MemoryStore();
        }
    }

    static class Editing {

        @Bean
        EditorAccess nobody() {
            return request -> YGrant.none();
        }

        @Bean
        ReplicaCustomizer alsoByTheApplication() {
            return replica -> replica.type(ReplicatedYDocument.type());
        }
    }

    @Test
    void pathWithoutAccess_endsTheStart() {
        Map.of(
                        "crdt4j.spaces.endpoint.path=/spaces",
                        "SpaceAccess bean",
                        "crdt4j.editors.path=/documents",
                        "EditorAccess bean")
                .forEach((property, hint) -> {
                    RuntimeException refusal = assertThrows(
                            RuntimeException.class,
                            () -> Application.start(Database.class, "crdt4j.spaces.enabled=true", property));
                    assertTrue(refusal.getMessage().contains(hint), refusal::getMessage);
                });
    }

    @Test
    void deletedContent_isKeptOnRequest() {
        try (ConfigurableApplicationContext application = Application.start(
                Editing.class, "crdt4j.editors.path=/documents", "crdt4j.editors.keep-deleted=true")) {
            ReplicatedYDocument notes = application.getBean(YEditors.class).document("notes");
            notes.update(document -> document.text("notes").insert(0, "a draft"));
            notes.update(document -> document.text("notes").delete(0, 7));
            byte[] state = notes.read(YDocument::encode);
            assertTrue(new String(state, StandardCharsets.ISO_8859_1).contains("a draft"));
        }
    }

    @Test
    void withoutSpaces_documentsAreInTheReplica() {
        try (ConfigurableApplicationContext application =
                Application.start(Editing.class, "crdt4j.editors.path=/documents")) {
            application
                    .getBean(YEditors.class)
                    .document("notes")
                    .update(document -> document.text("notes").insert(0, "Hello"));
            assertEquals(Set.of("doc/notes"), application.getBean(Replica.class).names());
        }
    }
}
