// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.crdt4j.spaces.Space;

/** What users do with a space, and what they see of it. */
final class Edits {

    private Edits() {}

    static Model.View view(Space space) {
        return space.updateAndGet(all -> new Model.View(
                new TreeSet<>(all.<String>set("done").elements()),
                new TreeSet<>(all.<String>set("items").elements()),
                new TreeSet<>(all.<String, Integer>map("map").snapshot().keySet()),
                new TreeSet<>(all.<String>set("notes").elements()),
                all.text("text").toString(),
                all.counter("count").value(),
                all.set("pictures").size()));
    }

    /** Makes a random change in one transaction, and describes it in the edit. */
    static void make(Model.Edit edit, Space space, Model.View seen, boolean onlyAdds, SplittableRandom random) {
        int kind = onlyAdds ? 0 : random.nextInt(10);
        int place = random.nextInt(1 << 20);
        edit.amount = random.nextBoolean() ? random.nextLong(-1_000_000, 1_000_000) : 0;
        space.update(all -> {
            all.<String>set("done").add(edit.word);
            for (int picture = 0; picture < edit.pictures; picture++) {
                byte[] noise = new byte[2_000];
                new SplittableRandom(place + picture).nextBytes(noise);
                all.<String>set("pictures").add(edit.word + HexFormat.of().formatHex(noise));
            }
            if (edit.amount > 0) {
                all.counter("count").increment(edit.amount);
            } else if (edit.amount < 0) {
                all.counter("count").decrement(-edit.amount);
            }
            if (kind < 6) {
                edit.adds = true;
                all.<String>set("items").add(edit.word);
                all.<String, Integer>map("map").put(edit.word, place);
                all.<String>set("notes").add(edit.word);
                all.text("text")
                        .insert(
                                seen.text()
                                                .lastIndexOf(
                                                        '>',
                                                        place % (seen.text().length() + 1) - 1)
                                        + 1,
                                edit.word);
            } else if (kind < 8 && !seen.items().isEmpty()) {
                String word = List.copyOf(seen.items()).get(place % seen.items().size());
                edit.removed = Set.of(word);
                int from = seen.text().indexOf(word);
                all.<String>set("items").remove(word);
                all.map("map").remove(word);
                all.text("text").delete(from, from + word.length());
            } else if (kind == 8) {
                edit.removedNotes = seen.notes();
                all.set("notes").delete();
                all.map("map").delete();
            }
        });
    }
}
