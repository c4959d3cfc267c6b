// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A module of the library, as an application uses it. */
interface Part extends AutoCloseable {

    /** Adds an element, and returns the future that acknowledges it. */
    CompletableFuture<?> write(String element);

    Content content();

    /** Returns how often the application's listener has been called. */
    long heard();

    /** Returns the failures that the library reports, or an empty text. */
    String report();

    /** Returns the figures that an operator would see, for the message of a failed run. */
    String figures();

    /** Carries out a command that only this part knows. */
    default Object answer(String command) {
        throw new IllegalArgumentException("unknown command: " + command);
    }

    @Override
    void close();

    /** Opens the part that the first argument names. The others are those of its constructor. */
    static Part open(String name, List<String> arguments) {
        List<String> rest = arguments.subList(1, arguments.size());
        return switch (arguments.get(0)) {
            case "node" -> new NodePart(name, rest.get(0), Integer.parseInt(rest.get(1)), rest.get(2), rest.get(3));
            case "spaces" -> SpacesPart.server(name, rest.get(0));
            case "file" -> SpacesPart.onFile(name, Path.of(rest.get(0)));
            case "endpoint" -> new EndpointPart(name, rest.get(0), Integer.parseInt(rest.get(1)));
            case "device" -> SpacesPart.device(name, Path.of(rest.get(0)), Integer.parseInt(rest.get(1)));
            case "follower" -> new FollowerPart(name, rest.get(0), Boolean.parseBoolean(rest.get(1)));
            case "editors" -> new EditorsPart(name, rest.get(0), Integer.parseInt(rest.get(1)));
            case "pages" -> new PagesPart(Integer.parseInt(rest.get(0)));
            case "shards" -> new ShardsPart(rest.get(0), rest.get(1), rest.get(2));
            case "counting" -> new CountingPart(rest.get(0), rest.get(1), rest.get(2));
            case "starter" -> new StarterPart(name, rest.get(0), rest.get(1), rest.get(2));
            default -> throw new IllegalArgumentException("unknown part: " + arguments);
        };
    }
}
