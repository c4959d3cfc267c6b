// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Random edits of all kinds, through the public API. */
final class RandomEdits {

    static final List<String> WORDS =
            List.of("a", "bc", "Dublin", " ", "\n", "\u00e4\u00f6", "\ud83d\ude00", "x\ud83d\udc4dy", "the quick fox");
    private static final List<String> NAMES = List.of("bold", "em", "link", "size");

    private final YDocument document;
    private final RandomGenerator random;

    private RandomEdits(YDocument document, RandomGenerator random) {
        this.document = document;
        this.random = random;
    }

    /** Makes one to three edits in one transaction. */
    static void make(YDocument document, RandomGenerator random) {
        RandomEdits edits = new RandomEdits(document, random);
        document.update(() -> {
            for (int left = random.nextInt(3); left >= 0; left--) {
                edits.one();
            }
        });
    }

    private static void collect(Branch branch, List<Branch> all) {
        all.add(branch);
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.kind == Item.TYPE && !item.deleted) {
                collect(item.branch(), all);
            }
        }
        branch.map.values().stream()
                .filter(item -> item.kind == Item.TYPE && !item.deleted)
                .forEach(item -> collect(item.branch(), all));
    }

    private void one() {
        List<Branch> all = new ArrayList<>();
        document.store.roots.values().forEach(root -> collect(root, all));
        YType type = YType.of(all.get(random.nextInt(random.nextInt(3) == 0 ? Math.min(5, all.size()) : all.size())));
        if (type instanceof YMap map) {
            edit(map);
        } else if (type instanceof YText text) {
            edit(text);
        } else if (type instanceof YArray array) {
            edit(array);
        } else {
            edit((YXmlFragment) type);
        }
    }

    private String word() {
        return WORDS.get(random.nextInt(WORDS.size()));
    }

    private Object value() {
        return switch (random.nextInt(11)) {
            case 0 -> null;
            case 1 -> random.nextBoolean();
            case 2 -> random.nextInt(1000) - 500;
            case 3 -> random.nextInt(1000) / 8.0;
            case 4 -> random.nextDouble() * 1e9;
            case 5 -> List.of(1, "two", List.of());
            case 6 -> Map.of("k", random.nextInt(5));
            case 7 -> new byte[] {1, (byte) random.nextInt()};
            case 8 -> BigInteger.valueOf(random.nextLong());
            case 9 -> (long) random.nextInt() << 8;
            default -> word();
        };
    }

    private void edit(YMap map) {
        String key = "k" + random.nextInt(4);
        switch (random.nextInt(9)) {
            case 0, 1 -> map.remove(key);
            case 2 -> map.putText(key);
            case 3 -> map.putArray(key);
            case 4 -> map.putMap(key);
            default -> map.put(key, value());
        }
    }

    /* Moves an index out of a surrogate pair. */
    private static int whole(YText text, int index) {
        String all = Plain.text(text.branch);
        return index < all.length() && Character.isLowSurrogate(all.charAt(index)) ? index - 1 : index;
    }

    private void edit(YText text) {
        int at = whole(text, random.nextInt(text.length() + 1));
        int some = whole(text, Math.min(text.length(), at + 1 + random.nextInt(6))) - at;
        Map<String, Object> attributes = new HashMap<>();
        Object[] values = {true, null, "v", random.nextInt(3)};
        attributes.put(NAMES.get(random.nextInt(4)), values[random.nextInt(4)]);
        switch (random.nextInt("p".equals(text.branch.name) ? 5 : 9)) {
            case 0, 1, 2 -> text.insert(at, word());
            case 3, 4 -> text.delete(at, some);
            case 5, 6 -> text.format(at, some, attributes);
            case 7 -> text.insert(at, word(), attributes);
            default -> text.insertEmbed(at, Map.of("image", word()), attributes);
        }
    }

    private void edit(YArray array) {
        int at = random.nextInt(array.size() + 1);
        switch (random.nextInt(9)) {
            case 0, 1, 2 -> array.delete(at, Math.min(array.size() - at, 1 + random.nextInt(4)));
            case 3 -> array.insertText(at);
            case 4 -> array.insertArray(at);
            case 5 -> array.insertMap(at);
            default -> array.insertAll(at, Arrays.asList(value(), value()).subList(0, 1 + random.nextInt(2)));
        }
    }

    private void edit(YXmlFragment page) {
        int at = random.nextInt(page.size() + 1);
        if (page instanceof YXmlElement element && random.nextInt(4) == 0) {
            if (random.nextInt(4) == 0) {
                element.removeAttribute("k" + random.nextInt(4));
            } else {
                element.setAttribute("k" + random.nextInt(4), word());
            }
        } else if (random.nextInt(3) == 0) {
            page.delete(at, Math.min(page.size() - at, 1 + random.nextInt(4)));
        } else if (random.nextBoolean()) {
            page.insertText(at);
        } else {
            page.insertElement(at, random.nextBoolean() ? "p" : "h1");
        }
    }
}
