// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.List;
import java.util.function.Function;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Page;

/**
 * Figures that are measured and stored together.
 *
 * @param name its name on the command line, and that of its file
 * @param minutes roughly how long it takes on two idle cores
 * @param cells the figures that it has to give
 * @param effort how long JMH measures a cell
 * @param probes the programs that measure the other cells
 * @param peers the other libraries in it
 */
public record Part(
        String name,
        int minutes,
        List<Cell> cells,
        Function<Cell, Effort> effort,
        List<Probe> probes,
        List<Peer> peers) {

    /** Returns a part with those cells of the pages whose measure matches a regular expression. */
    public static Part of(String name, int minutes, List<Page> pages, String measures) {
        List<Cell> cells = pages.stream()
                .flatMap(page -> page.template().cells().stream())
                .filter(cell -> cell.measure().matches(measures))
                .distinct()
                .toList();
        return new Part(name, minutes, cells, Effort.warmingUp(3), List.of(), List.of());
    }

    /** Returns this part with another effort. */
    public Part withEffort(Function<Cell, Effort> other) {
        return new Part(name, minutes, cells, other, probes, peers);
    }

    /** Returns this part with probes. */
    public Part withProbes(Probe... programs) {
        return new Part(name, minutes, cells, effort, List.of(programs), peers);
    }

    /** Returns this part with peers. */
    public Part withPeers(Peer... others) {
        return new Part(name, minutes, cells, effort, probes, List.of(others));
    }

    /** Returns a part in which JMH measures only these cells. */
    Part withCells(List<Cell> others) {
        return new Part(name, minutes, others, effort, List.of(), peers);
    }
}
