// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a Markdown page that the checks need.
 *
 * @param name its path from the top of the repository, with slashes
 * @param blocks its fenced blocks
 * @param strayMarkers the snippet markers that are not followed by a fenced block
 * @param links the targets of its links, except those in code
 * @param anchors the anchors of its headings
 */
record MarkdownPage(
        String name, List<Block> blocks, List<String> strayMarkers, List<String> links, Set<String> anchors) {

    static final String OLDER_RELEASES = "checks/released/older-releases.md";

    private static final Pattern FENCE = Pattern.compile("\\s*(`{3,}|~{3,})\\s*(\\w*).*");
    private static final Pattern MARKER = Pattern.compile("\\s*<!-- snippet: (\\S+) -->\\s*");
    private static final Pattern HEADING = Pattern.compile("#{1,6} +(.+?)\\s*#*");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)[^)]*\\)|^\\s*\\[[^\\]]+\\]:\\s*(\\S+)");
    private static final Pattern CODE = Pattern.compile("`[^`]*`");

    /**
     * A fenced block.
     *
     * @param line its first line, from 1
     * @param language the language after the fence
     * @param snippet the name in the marker before it, null if there is none
     * @param lines the lines between the fences
     */
    record Block(int line, String language, @Nullable String snippet, List<String> lines) {

        boolean isJava() {
            return language.equalsIgnoreCase("java");
        }

        String firstLine() {
            return lines.isEmpty() ? "" : lines.get(0).strip();
        }
    }

    /** Returns all pages of a repository for users: those in its root, in its modules, below the two folders docs, and that on older releases. */
    static List<MarkdownPage> all(Path repository) throws IOException {
        List<MarkdownPage> pages = new ArrayList<>();
        Path extensions = repository.resolve("extensions/docs");
        try (Stream<Path> upper = Files.walk(repository, 2);
                Stream<Path> docs = Files.walk(repository.resolve("docs"));
                Stream<Path> ofExtensions = Files.exists(extensions) ? Files.walk(extensions) : Stream.empty()) {
            for (Path file : Stream.of(
                            upper,
                            docs,
                            ofExtensions,
                            Stream.of(repository.resolve(OLDER_RELEASES)).filter(Files::exists))
                    .flatMap(files -> files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .distinct()
                    .sorted()
                    .toList()) {
                String name = repository.relativize(file).toString().replace('\\', '/');
                pages.add(parse(name, Files.readAllLines(file)));
            }
        }
        return pages;
    }

    /** Parses the Javadoc of a package like a page; its code is between {@code <pre>} and {@code </pre>}. */
    static MarkdownPage javadoc(String name, List<String> lines) {
        return parse(
                name,
                lines.stream()
                        .map(line -> line.replaceFirst("^ \\* ?", ""))
                        .map(line -> line.equals("<pre>{@code") ? "```java" : line.equals("}</pre>") ? "```" : line)
                        .toList());
    }

    static MarkdownPage parse(String name, List<String> lines) {
        return new Parser().parse(name, lines);
    }

    private static final class Parser {

        private final List<Block> blocks = new ArrayList<>();
        private final List<String> strayMarkers = new ArrayList<>();
        private final List<String> links = new ArrayList<>();
        private final Set<String> anchors = new HashSet<>();
        private @Nullable String marker;

        MarkdownPage parse(String name, List<String> lines) {
            for (int index = 0; index < lines.size(); index++) {
                Matcher fence = FENCE.matcher(lines.get(index));
                if (fence.matches()) {
                    index = block(lines, index, fence.group(1), fence.group(2));
                } else {
                    text(lines.get(index));
                }
            }
            dropMarker();
            return new MarkdownPage(name, blocks, strayMarkers, links, anchors);
        }

        /* Returns the index of the closing fence, or of the last line: an unclosed block ends with the page, as in common renderers. */
        private int block(List<String> lines, int first, String fence, String language) {
            List<String> inside = new ArrayList<>();
            int index = first + 1;
            while (index < lines.size() && !closes(lines.get(index).strip(), fence)) {
                inside.add(lines.get(index));
                index++;
            }
            blocks.add(new Block(first + 1, language, marker, List.copyOf(inside)));
            marker = null;
            return index;
        }

        private static boolean closes(String line, String fence) {
            return line.startsWith(fence) && line.chars().allMatch(character -> character == fence.charAt(0));
        }

        private void text(String line) {
            Matcher found = MARKER.matcher(line);
            if (found.matches()) {
                dropMarker();
                marker = found.group(1);
            } else if (!line.isBlank()) {
                dropMarker();
            }
            Matcher heading = HEADING.matcher(line);
            if (heading.matches()) {
                anchors.add(anchor(heading.group(1)));
            }
            Matcher link = LINK.matcher(CODE.matcher(line).replaceAll("code"));
            while (link.find()) {
                links.add(link.group(1) != null ? link.group(1) : link.group(2));
            }
        }

        private void dropMarker() {
            if (marker != null) {
                strayMarkers.add(marker);
                marker = null;
            }
        }

        /* Returns the anchor as common hosts create it. */
        private static String anchor(String heading) {
            return heading.toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
        }
    }
}
