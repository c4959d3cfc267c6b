// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.error.LimitExceededException;
import org.jspecify.annotations.Nullable;

/** Determines the changes of a transaction for listeners, while the deleted content is still available. */
final class Differences {

    /* For more items than this, one walk through their sequence is quicker than looking up each index. */
    private static final int FEW_ITEMS = 256;

    private final Transaction transaction;
    private final Map<Branch, Touched> touched = new LinkedHashMap<>();

    /* the changes in one shared type */
    private static final class Touched {
        final List<Item> items = new ArrayList<>();
        final Set<String> keys = new TreeSet<>();
        boolean isText;
        boolean hasMarks;
    }

    /* an item of a sequence and its index */
    private record Placed(Item item, int index) {}

    private Differences(Transaction transaction) {
        this.transaction = transaction;
    }

    /** Returns the changes; null if they come from a peer and exceed the {@link ReportSize}. */
    static @Nullable List<YTypeChange> of(Store store) {
        if (store.transaction.isRemote) {
            store.reportSize.begin();
        }
        try {
            return of(store.transaction);
        } catch (ReportSize.Exceeded tooLarge) {
            return null;
        } finally {
            store.reportSize.end();
        }
    }

    private static List<YTypeChange> of(Transaction transaction) {
        Differences differences = new Differences(transaction);
        differences.collect();
        List<YTypeChange> changes = new ArrayList<>();
        differences.touched.forEach((branch, parts) -> {
            if (branch.item == null || (old(branch.item) > 0 && !branch.item.deleted)) {
                YTypeChange change = differences.changeOf(branch, parts);
                if (!change.isEmpty()) {
                    changes.add(change);
                }
            }
        });
        return changes;
    }

    private void collect() {
        for (ClientItems client : transaction.changed) {
            int i = client.before < client.end() ? client.indexOf(client.before) : client.size();
            while (i < client.size()) {
                touch(client.get(i++));
            }
        }
        transaction.deleted.forEach((client, ranges) -> {
            for (int r = 0; r < ranges.size(); r++) {
                int i = client.indexOf(ranges.clock(r));
                while (i < client.size() && client.get(i).clock < ranges.end(r)) {
                    Item item = client.get(i++);
                    if (item.end() <= client.start()) {
                        touch(item);
                    }
                }
            }
        });
    }

    private void touch(Item item) {
        if (item.parent == null) {
            return;
        }
        Touched parts = touched.computeIfAbsent(item.parent, key -> new Touched());
        if (item.key != null) {
            parts.keys.add(item.key);
            return;
        }
        parts.items.add(item);
        parts.isText |= item.isOfText();
        parts.hasMarks |= item.kind == Item.FORMAT;
    }

    /* the number of an item's elements that existed before */
    private static int old(Item item) {
        return Math.min(Math.max(item.client.start() - item.clock, 0), item.length);
    }

    private YTypeChange changeOf(Branch branch, Touched parts) {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        Set<String> removed = new TreeSet<>();
        for (String key : parts.keys) {
            Item latest = branch.map.get(key);
            if (latest != null && !latest.deleted) {
                if (old(latest) == 0) { // otherwise a concurrent write has lost against it
                    entries.put(key, plain(latest.lastValue()));
                }
            } else if (wasThere(latest)) {
                removed.add(key);
            }
        }
        TextDifference text = new TextDifference(branch.store.reportSize);
        ListDifference list = new ListDifference();
        if (!branch.isText() && (!parts.isText || branch.kind == Branch.ARRAY)) {
            findInList(branch, parts, list);
        } else if (parts.hasMarks) {
            walkText(branch, text);
        } else {
            findInText(branch, parts, text);
        }
        return new YTypeChange(pathOf(branch), text.change(), list.splices, entries, removed);
    }

    private boolean wasThere(@Nullable Item latest) {
        for (Item item = latest; item != null; item = item.left) {
            if (transaction.hasTaken(item)) {
                return true;
            }
        }
        return false;
    }

    /* a change must not fail because a peer nests types too deeply */
    private static @Nullable Object plain(@Nullable Object content) {
        try {
            return content instanceof Branch inside ? Plain.of(inside) : Plain.ofValue(content);
        } catch (LimitExceededException tooDeep) {
            return null;
        }
    }

    private static List<Object> pathOf(Branch branch) {
        List<Object> path = new ArrayList<>();
        Branch at = branch;
        while (at.item != null) {
            Branch parent = at.item.parent();
            branch.store.reportSize.add(ReportSize.REFERENCE);
            path.add(at.item.key != null ? at.item.key : parent.blocks().indexOf(at.item));
            at = parent;
        }
        path.add(at.name());
        Collections.reverse(path);
        return path;
    }

    /* the changed items, from left to right; of several items with the same index at most the last is visible */
    private static List<Placed> placed(Branch branch, Touched parts) {
        List<Placed> placed = new ArrayList<>(parts.items.size());
        if (parts.items.size() > FEW_ITEMS) {
            Set<Item> changed = Collections.newSetFromMap(new IdentityHashMap<>());
            changed.addAll(parts.items);
            int index = 0;
            for (Item item = branch.start; item != null; item = item.right) {
                if (item.isCountable() && changed.contains(item)) {
                    placed.add(new Placed(item, index));
                }
                index += item.visible();
            }
            return placed;
        }
        for (Item item : parts.items) {
            if (item.isCountable()) {
                placed.add(new Placed(item, branch.blocks().indexOf(item)));
            }
        }
        placed.sort(Comparator.comparingInt(Placed::index).thenComparing(each -> each.item.visible() > 0));
        return placed;
    }

    private void findInList(Branch branch, Touched parts, ListDifference difference) {
        for (Placed each : placed(branch, parts)) {
            Item item = each.item;
            int old = old(item);
            if (item.visible() > 0) {
                difference.index = each.index + old;
                List<? extends @Nullable Object> contents = Plain.contents(item);
                contents.subList(old, item.length).forEach(content -> difference.insert(plain(content)));
            } else if (transaction.hasTaken(item)) {
                difference.index = each.index;
                difference.remove(old);
            }
        }
        difference.flush();
    }

    private void findInText(Branch branch, Touched parts, TextDifference difference) {
        for (Placed each : placed(branch, parts)) {
            Item item = each.item;
            int old = old(item);
            if (item.visible() > 0) {
                difference.index = each.index + old;
                if (branch.hasMarks) {
                    difference.now.clear();
                    difference.now.putAll(branch.blocks().attributesAfter(item));
                }
                difference.insert(textOf(item, old));
            } else if (transaction.hasTaken(item)) {
                difference.index = each.index;
                difference.remove(old);
            }
        }
        difference.flush();
    }

    private static CharSequence textOf(Item item, int from) {
        return item.kind == Item.TEXT
                ? item.text().subSequence(from, item.length)
                : String.valueOf(Plain.EMBEDDED).repeat(item.length - from);
    }

    /* a mark affects the text after it, so the whole text must be visited */
    private void walkText(Branch branch, TextDifference difference) {
        for (Item item = branch.start; item != null; item = item.right) {
            int old = old(item);
            if (item.kind == Item.FORMAT) {
                if (!item.deleted) {
                    Marks.set(difference.now, item.mark().name(), item.mark().value());
                }
                if ((old > 0 && !item.deleted) || transaction.hasTaken(item)) {
                    Marks.set(difference.before, item.mark().name(), item.mark().value());
                }
            } else if (item.visible() > 0) {
                difference.keep(old);
                if (old < item.length) {
                    difference.insert(textOf(item, old));
                }
            } else if (item.isCountable() && transaction.hasTaken(item)) {
                difference.remove(old);
            }
        }
        difference.flush();
    }
}
