// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Operations on sequential streams that desugaring does not supply. */
public final class Streams {

    private Streams() {}

    /** Returns the elements before the first one that fails a test. No later element is read. */
    public static <T> Stream<T> takeWhile(Stream<T> elements, Predicate<? super T> test) {
        return VirtualMachine.isAndroid() ? prefix(elements, test) : Jdk.takeWhile(elements, test);
    }

    static <T> Stream<T> prefix(Stream<T> elements, Predicate<? super T> test) {
        Spliterator<T> source = elements.spliterator();
        Spliterator<T> prefix = new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, Spliterator.ORDERED) {
            private boolean isOver;

            @Override
            public boolean tryAdvance(Consumer<? super T> action) {
                return !isOver && source.tryAdvance(element -> offer(element, action)) && !isOver;
            }

            private void offer(T element, Consumer<? super T> action) {
                isOver = !test.test(element);
                if (!isOver) {
                    action.accept(element);
                }
            }
        };
        return StreamSupport.stream(prefix, false);
    }
}
