// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pictures in {@code docs/pictures} match the current types. {@code -Dpictures=draw} regenerates them. */
@Tag("slow")
class StoryPicturesTest {

    private static final Path DOCS =
            Path.of("..", "..", "docs").toAbsolutePath().normalize();
    private static final Path PICTURES = DOCS.resolve("pictures");
    private static final String HOW = "regenerate it: mvn test -pl tools/crdt-inspector -am -Dpictures=draw"
            + " -Dtest=StoryPicturesTest -Dsurefire.failIfNoSpecifiedTests=false";

    static List<Toy> toys() {
        return Toys.ALL;
    }

    @ParameterizedTest
    @MethodSource("toys")
    void picture_showsWhatTheTypeDecides(Toy toy) throws IOException {
        ObjectNode script = JsonNodeFactory.instance.objectNode().put("type", toy.id());
        toy.story().forEach(script.putArray("steps")::add);
        String drawn = StoryPicture.draw(toy, Playground.play(script));
        Path file = PICTURES.resolve(toy.id() + ".svg");
        if ("draw".equals(System.getProperty("pictures"))) {
            Files.createDirectories(PICTURES);
            Files.writeString(file, drawn);
        }
        assertTrue(Files.exists(file), () -> "no " + file + "; " + HOW);
        assertEquals(Files.readString(file), drawn, () -> file + " is outdated; " + HOW);
    }

    @Test
    void everyType_isOnAPageOfTheTypes_andNothingElse() throws IOException {
        Set<String> types = Toys.ALL.stream().map(Toy::id).collect(Collectors.toSet());
        StringBuilder pages = new StringBuilder();
        try (Stream<Path> files = Files.list(DOCS.resolve("types"))) {
            for (Path file : files.toList()) {
                pages.append(Files.readString(file));
            }
        }
        Set<String> shown = Pattern.compile("\\([.][.]/pictures/([a-z-]+)[.]svg\\)")
                .matcher(pages)
                .results()
                .map(picture -> picture.group(1))
                .collect(Collectors.toSet());
        assertEquals(types, shown);
    }
}
