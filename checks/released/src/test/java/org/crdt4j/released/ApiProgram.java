// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Saves the API of the published modules on its class path, without what is {@code @InternalApi}. */
final class ApiProgram {

    private ApiProgram() {}

    /** Writes the folder {@code api/VERSION}. */
    static void record(Recorder recorder) throws IOException, InterruptedException {
        Path folder = recorder.target().resolve(ReleasedVersion.last().toString());
        long saved = recorder.run(ApiProgram.class, folder).lines().count();
        assertEquals(PublishedModule.all().size(), saved, "modules whose API is saved");
    }

    /** Takes the folder for the files, and prints the name of each module. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        for (PublishedModule module : PublishedModule.all()) {
            Files.write(folder.resolve(module.name() + ".jar"), PromisedApi.of(module.api()));
            System.out.println(module.name());
        }
    }
}
