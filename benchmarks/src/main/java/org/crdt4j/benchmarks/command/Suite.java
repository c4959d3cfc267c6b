// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Page;
import org.crdt4j.benchmarks.report.Run;

/**
 * Some pages, and the parts that measure their figures.
 *
 * @param command how a user starts it
 * @param folder the folder of the stored runs, from the root of the repository
 * @param pages the generated files
 * @param parts all parts
 */
public record Suite(String command, String folder, List<Page> pages, List<Part> parts) {

    /** Returns the stored runs of the pages by the names of their parts. */
    public Map<String, Run> runs(Path repository) throws IOException {
        Map<String, Run> runs = new LinkedHashMap<>();
        for (Part part : published()) {
            if (Files.exists(file(repository, part))) {
                runs.put(part.name(), Run.read(file(repository, part)));
            }
        }
        return runs;
    }

    /** Returns the new content of each page that differs from the stored runs. */
    public Map<Path, String> stalePages(Path repository) throws IOException {
        Map<String, Run> runs = runs(repository);
        Map<Path, String> stale = new LinkedHashMap<>();
        for (Page page : pages) {
            Path file = repository.resolve(page.file());
            String content = page.content(repository, runs);
            if (!Files.exists(file) || !Files.readString(file).equals(content)) {
                stale.put(file, content);
            }
        }
        return stale;
    }

    /** Returns the cells of the pages that no part measures, or more than one. */
    public List<Cell> cellsWithoutOnePart() {
        return pages.stream()
                .flatMap(page -> page.template().cells().stream())
                .filter(cell -> published().stream()
                                .filter(part -> part.cells().contains(cell))
                                .count()
                        != 1)
                .toList();
    }

    /** Returns the part of a name, if there is one. */
    public Optional<Part> part(String name) {
        return parts.stream().filter(part -> part.name().equals(name)).findFirst();
    }

    /* The check measures some cells of the pages too, but too briefly to show them. */
    List<Part> published() {
        return parts.stream().filter(part -> !part.name().equals(Check.NAME)).toList();
    }

    Path file(Path repository, Part part) {
        return repository.resolve(folder).resolve(part.name() + ".json");
    }
}
