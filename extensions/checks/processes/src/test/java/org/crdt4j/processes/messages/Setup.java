// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.messages;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The settings that all processes of a round share.
 *
 * @param folder for the files of clients, the access rules and the logs
 * @param hasRules whether the servers have upload rules
 * @param expires whether some objects have a time to live
 * @param forgets whether the spaces have {@code forgetAfter}
 */
public record Setup(
        long seed,
        Path folder,
        Duration lease,
        Duration unloadAfter,
        boolean keepsHistory,
        boolean usesPgBouncer,
        boolean reclaimsRights,
        boolean hasRules,
        boolean expires,
        boolean forgets) {

    /** Small enough that a test can exceed it, and large enough for all changes to one busy space, whose transactions so stay whole. */
    public static final int MAX_MESSAGE_BYTES = 512 << 10;

    public static Setup random(long seed, Path folder, RandomGenerator random) {
        return new Setup(
                seed,
                folder,
                Duration.ofSeconds(random.nextBoolean() ? 2 : 5),
                Duration.ofMillis(random.nextBoolean() ? 100 : 1_000),
                seed % 2 == 1,
                seed % 4 < 2,
                seed % 3 == 0,
                seed % 5 != 0,
                seed % 3 != 2,
                seed % 7 < 4);
    }

    public List<String> toArguments() {
        return Stream.<Object>of(
                        seed,
                        folder,
                        lease,
                        unloadAfter,
                        keepsHistory,
                        usesPgBouncer,
                        reclaimsRights,
                        hasRules,
                        expires,
                        forgets)
                .map(String::valueOf)
                .toList();
    }

    public static Setup parse(List<String> arguments) {
        return new Setup(
                Long.parseLong(arguments.get(0)),
                Path.of(arguments.get(1)),
                Duration.parse(arguments.get(2)),
                Duration.parse(arguments.get(3)),
                Boolean.parseBoolean(arguments.get(4)),
                Boolean.parseBoolean(arguments.get(5)),
                Boolean.parseBoolean(arguments.get(6)),
                Boolean.parseBoolean(arguments.get(7)),
                Boolean.parseBoolean(arguments.get(8)),
                Boolean.parseBoolean(arguments.get(9)));
    }
}
