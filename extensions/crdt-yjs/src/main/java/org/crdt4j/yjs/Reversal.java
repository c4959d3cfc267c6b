// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reverses earlier edits, whatever has happened since: deletes what they wrote, and writes what they deleted again in its place. */
final class Reversal {

    private final Store store;
    private final RestoredElements copies;
    private final List<RestoredElements.Copy> made;

    /* where to write: after an item, or at the beginning */
    private record Place(Branch branch, @Nullable Item left) {}

    /** Creates a reversal that adds its copies to the known ones, and to a list. */
    Reversal(Store store, RestoredElements copies, List<RestoredElements.Copy> made) {
        this.made = made;
        this.store = store;
        this.copies = copies;
    }

    void reverse(History.Step step) {
        Set<Item> types = new LinkedHashSet<>();
        step.inserted().forEach((client, ranges) -> {
            for (int r = 0; r < ranges.size(); r++) {
                copies.follow(
                        new RestoredElements.Part(client, ranges.clock(r), ranges.end(r)), part -> delete(part, types));
            }
        });
        types.forEach(type -> deleteIfEmpty(type, types));
        for (Removed removed : step.deleted()) {
            Place place = placeOf(removed);
            if (place != null) {
                write(removed, place);
            }
        }
    }

    /* Shared types are only collected, since others may have written into them. */
    private void delete(RestoredElements.Part part, Set<Item> types) {
        ClientItems client = part.client();
        for (int clock = part.clock(); clock < part.end(); ) {
            Item item = client.at(clock);
            int end = Math.min(part.end(), item.end());
            if (item.kind == Item.TYPE) {
                types.add(item);
            } else {
                store.delete(client, clock, end);
            }
            clock = end;
        }
    }

    /* What is left in a shared type was written by others, and keeps it and the types around it. */
    private void deleteIfEmpty(Item type, Set<Item> written) {
        for (Item item = type; item != null && written.contains(item) && isEmpty(item); item = item.parent().item) {
            store.delete(item.client, item.clock, item.end());
        }
    }

    private static boolean isEmpty(Item type) {
        return !type.deleted && type.branch().isEmpty();
    }

    private @Nullable Place placeOf(Removed removed) {
        RestoredElements.Part part = removed.part();
        Item self = store.endingAt(part.client(), part.end() - 1);
        if (self.kind != Item.GONE && !self.parent().isDeleted()) {
            return new Place(self.parent(), self);
        }
        if (removed.above() == null) {
            return null;
        }
        Branch[] branch = {null};
        copies.follow(removed.above(), above -> {
            Item item = above.client().at(above.clock());
            if (item.kind == Item.TYPE && !item.deleted) {
                branch[0] = item.branch();
            }
        });
        return branch[0] == null ? null : new Place(branch[0], leftOf(removed, branch[0]));
    }

    private @Nullable Item leftOf(Removed removed, Branch branch) {
        Item[] left = {null};
        if (removed.left() != null) {
            copies.follow(removed.left(), part -> {
                if (part.client().at(part.clock()).parent == branch) {
                    left[0] = store.endingAt(part.client(), part.end() - 1);
                }
            });
        }
        return left[0];
    }

    private @Nullable Item write(Removed removed, Place place) {
        Branch branch = place.branch;
        Editing editing = new Editing(branch);
        Object content = contentOf(removed);
        RestoredElements.Part part = removed.part();
        ClientItems self = store.self();
        int clock = self.end();
        Item written = place.left;
        if (removed.key() == null) {
            written = editing.insertAfter(place.left, removed.kind(), part.end() - part.clock(), content);
        } else if (isFree(branch, removed.key())) {
            editing.set(removed.key(), removed.kind(), content);
        } else {
            return written;
        }
        RestoredElements.Copy copy = new RestoredElements.Copy(part, self, clock);
        copies.add(copy);
        made.add(copy);
        if (content instanceof Branch inside) {
            Item last = null;
            for (Removed child : removed.inside()) {
                last = write(child, new Place(inside, last));
            }
        }
        return written;
    }

    /* others may have set the key since */
    private static boolean isFree(Branch branch, String key) {
        Item latest = branch.map.get(key);
        return latest == null || latest.deleted;
    }

    private @Nullable Object contentOf(Removed removed) {
        if (removed.content() instanceof Branch branch) {
            return new Branch(store, branch.kind, branch.name);
        }
        return removed.content() instanceof List<?> values ? new ArrayList<>(values) : removed.content();
    }
}
