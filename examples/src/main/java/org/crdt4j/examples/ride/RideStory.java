// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.ride;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.crdt4j.examples.fleet.Fleet;
import org.crdt4j.examples.fleet.RunHistory;
import org.crdt4j.examples.fleet.Story;
import org.crdt4j.examples.page.PlaceMap;

/** Sets the clocks of the centres, and records what they show and how old it is. */
final class RideStory implements Story {

    /* The median of fewer vehicles is meaningless. At night there are few, and a slice is half an hour. */
    private static final int MIN = 10;

    private final RunHistory shown = new RunHistory();
    private final RunHistory ages = new RunHistory();
    private final Map<String, Map<VehicleMap.Outcome, Integer>> outcomes = new LinkedHashMap<>();
    private final List<Long> medians = new ArrayList<>();
    private final Map<String, List<PlaceMap.Place>> cutOff = new LinkedHashMap<>();
    private List<PlaceMap.Place> healed = List.of();

    @Override
    public void after(Fleet fleet, int delivered, long time) throws IOException {
        // A slice covers minutes of the recording and messages take less, so they must have arrived before the clock
        // advances.
        fleet.convergeWithinSides();
        fleet.askAll("clock", List.of(Long.toString(time)));
        fleet.askAll("shown", List.of()).forEach((centre, fields) -> {
            shown.note(centre, delivered, fields.get(0));
            if (Integer.parseInt(fields.get(0)) >= MIN) {
                ages.note(centre, delivered, fields.get(1));
                medians.add(Long.valueOf(fields.get(1)));
            }
        });
        if (!cutOff.isEmpty() && healed.isEmpty()) {
            healed = places(fleet.ask(fleet.labels().get(0), "map", List.of()));
        }
    }

    @Override
    public void beforeHealing(Fleet fleet) throws IOException {
        fleet.askAll("map", List.of()).forEach((centre, fields) -> cutOff.put(centre, places(fields)));
    }

    private static List<PlaceMap.Place> places(List<String> fields) {
        List<PlaceMap.Place> places = new ArrayList<>();
        for (int index = 0; index < fields.size(); index += 4) {
            places.add(new PlaceMap.Place(
                    fields.get(index),
                    Double.parseDouble(fields.get(index + 1)),
                    Double.parseDouble(fields.get(index + 2)),
                    Long.parseLong(fields.get(index + 3))));
        }
        return places;
    }

    @Override
    public void close(Fleet fleet) throws IOException {
        fleet.askAll("outcomes", List.of()).forEach((centre, fields) -> {
            Iterator<String> counts = fields.iterator();
            Map<VehicleMap.Outcome, Integer> numbers = new EnumMap<>(VehicleMap.Outcome.class);
            for (VehicleMap.Outcome outcome : VehicleMap.Outcome.values()) {
                numbers.put(outcome, Integer.valueOf(counts.next()));
            }
            outcomes.put(centre, numbers);
        });
    }

    /** Returns the number of vehicles that each centre showed, over the arrivals. */
    RunHistory shown() {
        return shown;
    }

    /** Returns the median age of the positions in seconds, over the arrivals. */
    RunHistory ages() {
        return ages;
    }

    /** Returns the typical age of a position on a map in seconds: the median over all centres and the whole run. */
    long typicalAge() {
        List<Long> sorted = medians.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(sorted.size() / 2);
    }

    /**
     * Returns the map of each centre just before the link is healed, and that of the first one just after it; empty if the link was not
     * cut.
     */
    List<PlaceMap> maps() {
        List<PlaceMap.Place> frame = Stream.concat(cutOff.values().stream().flatMap(List::stream), healed.stream())
                .toList();
        List<PlaceMap> maps = new ArrayList<>();
        cutOff.forEach((centre, places) ->
                maps.add(new PlaceMap(centre, places.size() + " vehicles, the link is cut", places, frame)));
        if (!cutOff.isEmpty()) {
            maps.add(new PlaceMap("all centres", healed.size() + " vehicles, just after it was healed", healed, frame));
        }
        return maps;
    }

    /** Returns how many positions were applied, equal or stale at each centre. */
    Map<String, Map<VehicleMap.Outcome, Integer>> outcomes() {
        return outcomes;
    }

    int count(VehicleMap.Outcome outcome) {
        return outcomes.values().stream()
                .mapToInt(counts -> counts.getOrDefault(outcome, 0))
                .sum();
    }
}
