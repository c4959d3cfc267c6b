// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** An immutable list in blocks. A copy with one other element shares all blocks but one. */
final class SharedList extends AbstractList<Object> implements RandomAccess, Serializable {

    private static final long serialVersionUID = 1;
    private static final int BLOCK = 256;

    @SuppressWarnings("serial") // like every list, it is serializable if its elements are
    private final Object[][] blocks;

    private final int size;

    private SharedList(Object[][] blocks, int size) {
        this.blocks = blocks;
        this.size = size;
    }

    static SharedList of(List<Object> elements) {
        int size = elements.size();
        Object[][] blocks = new Object[(size + BLOCK - 1) / BLOCK][];
        for (int block = 0; block < blocks.length; block++) {
            blocks[block] = elements.subList(block * BLOCK, Math.min(size, (block + 1) * BLOCK))
                    .toArray();
        }
        return new SharedList(blocks, size);
    }

    /** Returns a list that has another element at an index. */
    SharedList with(int index, Object element) {
        Object[][] copy = blocks.clone();
        Object[] block = copy[index / BLOCK].clone();
        block[index % BLOCK] = element;
        copy[index / BLOCK] = block;
        return new SharedList(copy, size);
    }

    @Override
    public Object get(int index) {
        if (index < 0 || index >= size) {
            throw new IndexOutOfBoundsException("index " + index + " in a list of " + size);
        }
        return blocks[index / BLOCK][index % BLOCK];
    }

    @Override
    public int size() {
        return size;
    }
}
