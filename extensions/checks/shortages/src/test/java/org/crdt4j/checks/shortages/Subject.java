// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Function;

/** The modules whose heap and threads are taken away. */
enum Subject {
    NODE(folder -> new NodeScene(folder, false)),
    STORED_NODE(folder -> new NodeScene(folder, true)),
    SPACES(folder -> new SpacesScene("spaces", Servers.newSchema())),
    SQLITE_SPACES(folder -> new SpacesScene("file", folder.resolve("spaces.db").toString())),
    FOLLOWER(folder -> new FollowerScene()),
    DEVICE(folder -> new DeviceScene(folder, true)),
    DEVICE_SERVER(folder -> new DeviceScene(folder, false)),
    EDITORS(folder -> new EditorsScene()),
    SHARDS(folder -> new KafkaScene(false)),
    TOPIC_READER(folder -> new KafkaScene(true)),
    STARTER(folder -> new StarterScene());

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<Path, Scene> scenes;

    Subject(Function<Path, Scene> scenes) {
        this.scenes = scenes;
    }

    Scene newScene(Path folder) {
        return scenes.apply(folder);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
