// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;

/** Ann begins a space. She and Bob change it offline, restart and merge. Then the database goes back, and Bob alone fills it again. */
public record ClientStory(
        UnaryOperator<SpacesBuilder> settings, Consumer<Space> begin, Consumer<Space> ann, Consumer<Space> bob) {

    private static final String SPACE = "shared";

    /** Returns the content, after checking that it is the same everywhere. */
    public <R> R tell(Function<Space, R> content) {
        try (Devices devices = new Devices()) {
            Store database = new MemoryStore();
            Store anns = new MemoryStore();
            Store bobs = new MemoryStore();
            Devices.Server server = devices.server(database, settings, limits -> limits);
            Store empty = Devices.backup(database);
            offline(server, anns, begin);
            online(server, anns, content);
            online(server, bobs, content);
            Store begun = Devices.backup(database);
            offline(server, anns, ann);
            offline(server, bobs, bob);
            online(server, anns, content);
            R merged = online(server, bobs, content);
            assertEquals(merged, online(server, anns, content));
            assertEquals(merged, content.apply(server.space(SPACE)));

            for (Store backup : List.of(begun, empty)) {
                Devices.Server restored = devices.server(backup, settings, limits -> limits);
                assertEquals(merged, online(restored, bobs, content));
                assertEquals(merged, online(restored, new MemoryStore(), content));
            }
            return merged;
        }
    }

    private void offline(Devices.Server server, Store file, Consumer<Space> change) {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        try (Spaces spaces = open(cable, file)) {
            change.accept(spaces.space(SPACE));
        }
    }

    private <R> R online(Devices.Server server, Store file, Function<Space, R> content) {
        try (Spaces spaces = open(new Cable(server.endpoint()), file)) {
            done(spaces.space(SPACE).sync().synced());
            return content.apply(spaces.space(SPACE));
        }
    }

    private Spaces open(Cable cable, Store file) {
        return settings.apply(Spaces.builder("device").store(file).server(cable, () -> "user"))
                .open();
    }
}
